import { difference } from 'es-toolkit/array';
import { formatDuration, formatList } from '../../../kit/presentation/words.ts';
import {
  copiesWrittenByRequest,
  isCopyFromRequest,
  storedCopiesOf,
} from '../../../narration/cluster.ts';
import type { EventRecord, InterventionRecord, NodeState } from '../../../sim/run/record.ts';
import type { Game } from '../game.ts';

const REPAIRS = ['heal', 'restart', 'resume'];

/** Whether an event ends a fault. */
export const isRepair = (record: EventRecord): record is InterventionRecord =>
  record.kind === 'intervention' && REPAIRS.includes(record.entry.intervention.kind);

/** A step in which a server received what it had missed, and why that defeated a move. */
interface LateMove {
  readonly catchUp: EventRecord;
  readonly reason: string;
}

/** Finds a timeout that the player fired too late after the last repair, because its server had caught up by then. */
export const findLateMove = ({ run, startEvent }: Game): LateMove | undefined => {
  const { operations, protocol } = run;
  const records = [...run.records.between(startEvent, run.eventCount)];
  const repair = records.findLast(isRepair);
  if (repair === undefined) return undefined;
  const writes = operations
    .filter(({ invokedByEvent }) => invokedByEvent < repair.index)
    .map((request) => ({ request, copies: copiesWrittenByRequest(protocol, request.operation) }));
  const heldIn = (state: NodeState | null) =>
    writes.filter(
      (write) =>
        state && storedCopiesOf(protocol, state).copies.some((it) => isCopyFromRequest(write, it)),
    );
  const gainedIn = ({ after, before }: EventRecord): readonly string[] =>
    difference(heldIn(after), heldIn(before)).flatMap(({ copies }) => copies.map((it) => it.label));
  const later = records.slice(records.indexOf(repair));
  for (const [position, move] of later.entries()) {
    if (move.kind !== 'timer' || !move.byHand) continue;
    const { node: server } = move;
    const catchUp = later
      .slice(0, position)
      .find((each) => each.kind === 'deliver' && each.node === server && gainedIn(each).length > 0);
    if (catchUp)
      return {
        catchUp,
        reason: `${server} already had ${formatList(gainedIn(catchUp))} when its timeout fired: it caught up ${formatDuration(catchUp.atMicros - repair.atMicros)} after the ${repair.entry.intervention.kind}.`,
      };
  }
  return undefined;
};
