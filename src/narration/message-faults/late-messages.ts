import type { Phases } from '../../sim/protocol/phases.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { degradationIn } from '../../sim/scenario/degradation.ts';
import type { Lookahead } from '../lookahead/lookahead.ts';
import type { RecordedNote } from '../lookahead/notes.ts';
import type { PhaseOccurrence } from '../phases/occurrences.ts';
import { hasMessageFaultStops } from './message-faults.ts';

/**
 * Returns a test for events that may undo a step: a server changes its role, repeats the step, or takes another step
 * about the same subject (ballot, entry or transaction).
 */
const createUndoTest = (
  { last, phase, subject }: PhaseOccurrence,
  { stops = {} }: Phases<never>,
  notes: readonly RecordedNote[],
): ((record: EventRecord) => boolean) => {
  // A step counts even if its phase's `when` gives it no stop, as when a node receives the payload that a caption said
  // it lacks.
  const related = Object.entries(stops).flatMap(([id, other]) =>
    other.subject && other.subject === phase?.subject ? (other.notes ?? id) : [],
  );
  const isFollowUp = (note: RecordedNote): boolean =>
    note.id === last.id || (related.includes(note.id) && phase?.subject?.(note) === subject);
  const followUps = new Set(notes.filter(isFollowUp).map(({ record }) => record.index));
  return ({ after, before, index }) => followUps.has(index) || before?.value !== after?.value;
};

/**
 * Limits how late a step's stop (the moment at which Next pauses) may come in a cluster with regions. A stop waits for
 * its messages to be visibly in flight, which takes long there, but must come before any event that undoes the step,
 * such as the timer that ends a critical section. Latencies are also so uniform that a message may undo a timer's step
 * in the same microsecond. That step then gets no stop.
 */
export const adjustStopsForLongLatency = (
  one: PhaseOccurrence,
  phases: Phases<never>,
  { fromEvent, notes, records, untilMicros }: Lookahead,
): PhaseOccurrence => {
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
 * Limits how late a step's stop may come on a lossy or slow network. There any message can undo a step, so the stop
 * comes before the next message that its servers receive. That is not always possible, because a slow link delivers its
 * backlog at once: if n2 wins and hears of a higher leader in the same microsecond, no moment shows n2 as the winner.
 * So a step is marked as outdated once a message makes one of its servers change its role, repeat the step, or take
 * another step about the same subject.
 */
export const adjustStopsForLateMessages = (
  one: PhaseOccurrence,
  phases: Phases<never>,
  { notes, records, untilMicros }: Lookahead,
): PhaseOccurrence => {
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

/**
 * Whether the network has been made lossy or slow before a lookahead. Only such runs get `adjustStopsForLateMessages`. Other runs
 * must keep their stops, whose times are in published share links.
 */
export const hasLossyOrSlowNetwork = (lookahead: Lookahead): boolean =>
  hasMessageFaultStops(lookahead) ||
  lookahead.log.outcomes.some(({ action }) => action && degradationIn(action.intervention));
