import { useSession } from '../../session/store.ts';
import { useIsNearQuestion } from '../../session/story/use-is-near-question.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { CHIP_TRAY_HEIGHT } from '../chips/chip-geometry.ts';
import { chipOutline } from '../chips/ValueChip.tsx';
import type { StageLayout } from '../layout/layout.ts';
import { rowTopOf } from '../layout/row-slots.ts';
import { placedVotesOf, type VoteTextLine } from './place-votes.ts';
import styles from './VoteMarks.module.css';

export interface VoteMarksProps {
  readonly id: NodeId;
  readonly layout: StageLayout;
}

const Line = ({ isCondensed, text, width, x, y }: VoteTextLine) => (
  <text x={x} y={y} textLength={isCondensed ? width : undefined} lengthAdjust="spacingAndGlyphs">
    {text}
  </text>
);

/**
 * Draws a candidate's count or a voter's vote in place of the server's role, and outlines the last log entry if a
 * refusal compared it.
 */
export const VoteMarks = ({ id, layout }: VoteMarksProps) => {
  const hidesReasons = useIsNearQuestion();
  const { entry, label } =
    useSession((state) => placedVotesOf(state, layout, hidesReasons).marks.get(id)) ?? {};
  return (
    <>
      {label && (
        <g
          className={styles['vote']}
          color={label.colour}
          data-vote={label.kind}
          data-tip={label.tip}
        >
          {label.lines.map((line) => (
            <Line key={line.y} {...line} />
          ))}
          {label.region && (
            <g className={styles['region']}>
              <Line {...label.region} />
            </g>
          )}
        </g>
      )}
      {entry && (
        <g
          className={styles['compared']}
          data-compared={entry.isOlder ? 'older' : 'newer'}
          data-tip={entry.tip}
        >
          {entry.chip && (
            <rect
              transform={`translate(${entry.chip.x} ${rowTopOf(layout, id) + CHIP_TRAY_HEIGHT / 2})`}
              {...chipOutline(entry.chip.width, 2.5)}
            />
          )}
          {entry.note && <Line {...entry.note} />}
        </g>
      )}
    </>
  );
};
