import { isNotable } from '../../course/challenges/advance.ts';
import { captionOfStop, hasHappened, stopsAroundPosition } from '../../narration/index.ts';
import { describeEvent } from '../../narration/text.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import type { SessionState } from '../state.ts';
import { toSentence } from '../text/format.ts';

/** The number of events searched for the latest notable one. */
const EVENTS_LOOKED_BACK = 300;

const narrate = ({ protocol }: Run, record: EventRecord): string => {
  const subject = record.kind === 'intervention' || record.node === null ? '' : `${record.node} `;
  return toSentence(subject + describeEvent(protocol, record).text);
};

/**
 * Returns Play's caption, which stays long enough to be read. Returns null once the run has reached an ending, because
 * a challenge does not show endings until the attempt is over.
 */
export const playCaptionOf = ({ playCaption, run }: SessionState): string | null =>
  run && !stopsAroundPosition(run).some((stop) => stop.ending && hasHappened(stop, run))
    ? playCaption
    : null;

/**
 * Returns the caption for what has happened since an event: the latest stop or a later reply to a client, or else the
 * latest notable event. An ending says that nothing more will change, so it is left out until the attempt is over
 * (`isOver`).
 */
export const captionSince = (run: Run, fromEvent: number, isOver: boolean): string => {
  const stops = stopsAroundPosition(run)
    .flatMap((stop) => (stop.ending && !isOver ? (stop.lastStep ?? []) : stop))
    .filter((stop) => hasHappened(stop, run) && stop.event >= fromEvent);
  // Prefer a violation, which is the player's goal. The ending may describe only the request.
  const result =
    stops.findLast(({ kind }) => kind === 'violated') ?? stops.findLast(({ ending }) => ending);
  const stop =
    (isOver ? result : undefined) ?? stops.findLast(({ isRoutine }) => !isRoutine) ?? stops.at(-1);
  if (stop?.ending || stop?.kind === 'violated') return captionOfStop(stop, run);
  const first = Math.max(stop ? stop.event + 1 : fromEvent, run.eventCount - EVENTS_LOOKED_BACK);
  const records = [...run.records.between(Math.min(first, run.eventCount), run.eventCount)];
  const reply = records.findLast(({ index }) =>
    run.operations.some(({ completedByEvent }) => completedByEvent === index),
  );
  if (reply) return narrate(run, reply);
  if (stop) return captionOfStop(stop, run);
  const record = records.findLast((each) => each.kind !== 'diskDone' && isNotable(run, each));
  return record ? narrate(run, record) : 'Time passes, and nothing new happens.';
};
