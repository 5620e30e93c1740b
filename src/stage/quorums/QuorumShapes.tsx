import { type Point, pathThrough } from '../layout/geometry.ts';
import { type HeadingCount, PIP, pipsWidth } from './heading-counts.ts';
import { centreOf, LINE_HEIGHT } from './place-label.ts';
import { BADGE_SIZE, type QuorumMarks, type QuorumShape } from './place-quorums.ts';
import styles from './QuorumShapes.module.css';
import { describeQuorum } from './quorum-picture.ts';

interface QuorumShapesProps {
  readonly shapes: readonly QuorumShape[];
  readonly isPlaying: boolean;
}

/** Draws each quorum as a tinted shape round its members, dashed until it is complete. */
export const QuorumShapes = ({ isPlaying, shapes }: QuorumShapesProps) => (
  <g className={styles['shapes']} data-growing={isPlaying}>
    {shapes
      .filter(({ picture }) => !picture.isChecklist)
      .toReversed()
      .map(({ outlines, picture }) => (
        <path
          key={picture.key}
          className={styles['shape']}
          style={{ color: picture.colour }}
          d={outlines.map((outline) => pathThrough(outline, true)).join('')}
          data-members={picture.members.join(' ')}
          data-counted-by={picture.node}
          data-complete={picture.isComplete}
          data-structure={picture.counts.length === 0 || undefined}
          data-earlier={picture.isEarlier}
        />
      ))}
  </g>
);

/** Draws the "in both" badge of a server that is in two intersecting quorums, centred on a point. */
export const SharedBadge = ({ x, y }: Point) => (
  <g className={styles['badge']} transform={`translate(${x} ${y})`}>
    <rect
      x={-BADGE_SIZE.width / 2}
      y={-BADGE_SIZE.height / 2}
      rx={BADGE_SIZE.height / 2}
      {...BADGE_SIZE}
    />
    <text y={4.5}>in both</text>
  </g>
);

const Count = ({ box, picture, pips, text, title }: HeadingCount) => (
  <g
    className={styles['count']}
    style={{ color: picture.colour }}
    transform={`translate(${box.left} ${centreOf(box).y})`}
    data-quorum={picture.node}
    data-tip={describeQuorum(picture)}
  >
    {pips.map((isCounted, index) => {
      const x = PIP.radius + 1 + index * PIP.pitch;
      return <circle key={x} cx={x} cy={1} r={PIP.radius} data-counted={isCounted} />;
    })}
    <text x={pipsWidth(pips)} y={6}>
      <tspan>{title}</tspan>
      {`: ${text}`}
    </text>
  </g>
);

/** Draws the quorums' counts and labels. */
export const QuorumLabels = ({ counts, labels }: Omit<QuorumMarks, 'badges'>) => (
  <>
    {counts.map((count) => (
      <Count key={count.picture.key} {...count} />
    ))}
    {labels.map(({ box, lines, picture, tie }) => (
      <g key={picture.key} className={styles['label']} style={{ color: picture.colour }}>
        {tie !== null && <path d={pathThrough(tie)} />}
        <g data-quorum={picture.node} data-tip={describeQuorum(picture)}>
          {lines.map(({ kind, text }, index) => {
            const y = box.top + (index + 1) * LINE_HEIGHT - 4;
            return (
              <text key={y} x={centreOf(box).x} y={y} data-line={kind}>
                {text}
              </text>
            );
          })}
        </g>
      </g>
    ))}
  </>
);

/** Draws an "in both" badge at each server that two intersecting quorums share. */
export const SharedBadges = ({ badges }: Pick<QuorumMarks, 'badges'>) =>
  badges.map(({ box, id }) => (
    <g key={id} data-in-both={id} data-tip={`${id} is a member of both quorums.`}>
      <SharedBadge {...centreOf(box)} />
    </g>
  ));
