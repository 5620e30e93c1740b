import { useSession } from '../../session/store.ts';
import { useIsNearQuestion } from '../../session/story/use-is-near-question.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { markedConflictsOf } from '../nodes/marked-replicas.ts';
import { stageViewModelOf } from '../use-stage.ts';
import styles from './Chips.module.css';
import { CHIP_TRAY_HEIGHT } from './chip-geometry.ts';
import { type ConflictMark, conflictMarks } from './conflict-marks.ts';
import type { ChipRowLayout } from './rows.ts';

/** The bar above a chip that another replica contradicts. */
export const ConflictBar = ({ x, width, tip }: ConflictMark) => (
  <rect
    className={styles['conflict']}
    x={x - width / 2}
    y={-CHIP_TRAY_HEIGHT / 2 - 2}
    width={width}
    height={3.5}
    rx={2}
    data-conflict=""
    data-tip={tip}
  />
);

/**
 * Draws a bar over each of a server's chips that conflicts with another replica's. It draws nothing near a question,
 * whose answer it could give away.
 */
export const ConflictBars = ({ id, row }: { readonly id: NodeId; readonly row: ChipRowLayout }) => {
  const conflicts = useSession((state) => {
    const view = stageViewModelOf(state);
    return state.run && view && markedConflictsOf(state.run, view);
  });
  if (useIsNearQuestion() || conflicts === null) return null;
  return conflictMarks(id, row, conflicts).map((mark) => <ConflictBar key={mark.x} {...mark} />);
};
