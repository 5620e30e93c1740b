import type { Phases } from '../../sim/protocol/phases.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { degradationIn } from '../../sim/scenario/degradation.ts';
import type { Forecast } from '../forecast/forecast.ts';
import type { RecordedNote } from '../forecast/notes.ts';
import type { Occurrence } from '../phases/occurrences.ts';
import { hasMishapStops } from './mishaps.ts';

/** Returns a test for the events in which a server changes its role, repeats a step, or takes another about the same subject. */
const createUndoTest = (
  { last, phase, subject }: Occurrence,
  { stops = {} }: Phases<never>,
  notes: readonly RecordedNote[],
): ((record: EventRecord) => boolean) => {
  // A step counts even if `when` gives it no stop, as when a node gets the payload that it was said to lack.
  const related = Object.entries(stops).flatMap(([id, other]) =>
    other.subject && other.subject === phase?.subject ? (other.notes ?? id) : [],
  );
  const isSequel = (note: RecordedNote): boolean =>
    note.id === last.id || (related.includes(note.id) && phase?.subject?.(note) === subject);
  const sequels = new Set(notes.filter(isSequel).map(({ record }) => record.index));
  return ({ after, before, index }) => sequels.has(index) || before?.value !== after?.value;
};

/**
 * In a placed cluster, a stop waits long for its messages to be on their way. It must still come before an event that
 * undoes its step, such as the timer that ends a critical section. Latencies are also so even that a message may undo
 * a timer's step in its own microsecond, and that then has no stop.
 */
export const withLongFlights = (
  one: Occurrence,
  phases: Phases<never>,
  { fromEvent, notes, records, untilMicros }: Forecast,
): Occurrence => {
  const { last, overtakenAtMicros = untilMicros } = one;
  const undoes = createUndoTest(one, phases, notes);
  const undoing = records
    .slice(last.record.index + 1 - fromEvent)
    .filter((each) => undoes(each) && one.notes.some(({ node }) => node === each.node));
  const change = undoing.find(
    ({ after, atMicros, before }) => atMicros > last.atMicros && before?.value !== after?.value,
  );
  const isUndoneAtOnce = undoing.some(
    (each) =>
      each.atMicros === last.atMicros &&
      each.kind === 'deliver' &&
      each.message.from !== each.node &&
      last.record.kind === 'timer',
  );
  return {
    ...one,
    overtakenAtMicros: Math.min(overtakenAtMicros, change?.atMicros ?? untilMicros),
    outdatedAtMicros: isUndoneAtOnce ? last.atMicros : undefined,
  };
};

/**
 * On a bad network, any message can undo a step, so its stop comes before the next one that its servers receive.
 * That is not always possible, because a slow link delivers its backlog at once: if n2 wins and hears of a higher leader
 * in the same microsecond, no moment shows n2 as the winner. So a step is outdated once a message makes one of its
 * servers change its role, repeat the step, or take another about the same subject.
 */
export const withLateMessages = (
  one: Occurrence,
  phases: Phases<never>,
  { notes, records, untilMicros }: Forecast,
): Occurrence => {
  const { last, overtakenAtMicros = untilMicros } = one;
  const undoes = createUndoTest(one, phases, notes);
  const deliveriesAfter = ({ node, record }: RecordedNote): readonly EventRecord[] =>
    records.filter(
      (each) =>
        each.index > record.index &&
        each.node === node &&
        each.kind === 'deliver' &&
        each.message.from !== node,
    );
  // A server may also undo the step before the others have taken it, and is then left out.
  const isUndoneEarly = (note: RecordedNote): boolean =>
    deliveriesAfter(note).some(
      (each) =>
        each.index < last.record.index &&
        undoes(each) &&
        one.notes.every(({ record }) => record !== each),
    );
  const [first = last, ...others] = one.notes.filter((note) => !isUndoneEarly(note));
  const deliveries = [first, ...others]
    .flatMap(deliveriesAfter)
    .filter(({ index }) => index > last.record.index)
    .sort((a, b) => a.index - b.index);
  // A timeout from before the step may still be running, and can end the role that the step gave.
  const timeout = records.find(
    ({ after, atMicros, before, kind, node }) =>
      kind === 'timer' &&
      atMicros > last.atMicros &&
      before?.value !== after?.value &&
      [first, ...others].some((note) => note.node === node),
  );
  return {
    ...one,
    notes: [first, ...others],
    overtakenAtMicros: Math.min(
      overtakenAtMicros,
      deliveries[0]?.atMicros ?? untilMicros,
      timeout?.atMicros ?? untilMicros,
    ),
    outdatedAtMicros: deliveries.find(undoes)?.atMicros,
  };
};

/** Whether a forecast follows a lossy or slow network. Other runs keep their stops, whose times are in released links. */
export const followsBadNetwork = (forecast: Forecast): boolean =>
  hasMishapStops(forecast) ||
  forecast.log.outcomes.some(({ action }) => action && degradationIn(action.intervention));
