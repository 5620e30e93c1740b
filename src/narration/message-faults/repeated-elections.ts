/**
 * On a lossy or slow network, one leader after another can be deposed. The captions after an action describe the first
 * election, and only count the rest.
 */

import { formatCount, formatDuration } from '../../kit/presentation/words.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Phase, Phases } from '../../sim/protocol/phases.ts';
import { degradationIn } from '../../sim/scenario/degradation.ts';
import type { Lookahead } from '../lookahead/lookahead.ts';
import type { RecordedNote } from '../lookahead/notes.ts';
import {
  MIN_STOP_GAP_MICROS,
  type NarrationStop,
  type StepsCaptionedByPlay,
  UNMARKED_STOP_DEFAULTS,
} from '../model/stop.ts';
import { mergeStopSubjects } from '../model/subjects.ts';
import { createNoteClassifier, type PhaseOccurrence } from '../phases/occurrences.ts';
import { hasMessageFaultStops, openUserRequestsOf } from './message-faults.ts';

const isWin = ({ effect }: RecordedNote): boolean => effect.outcome === 'elected';

/**
 * Returns the index of the event from which elections are only counted. Returns infinity if all of them are described.
 */
const findFoldEvent = (phases: Phases<never>, lookahead: Lookahead): number => {
  const { fromEvent, log, notes } = lookahead;
  const never = Number.POSITIVE_INFINITY;
  if (!hasMessageFaultStops(lookahead) || !log.protocol.needsLeader) return never;
  const wins = notes.filter(isWin).map(({ record }) => record.index);
  const degradedEvent =
    log.outcomes.findLast(({ action }) => action && degradationIn(action.intervention))?.event ?? 0;
  const replies = openUserRequestsOf(lookahead).map(
    ({ completedByEvent }) => completedByEvent ?? never,
  );
  // Suppose that the user has watched one election on this lossy network, and now sends a write. An election before its
  // reply is described, because it delays the write. Elections after the reply are only counted.
  const isKnown =
    replies.length > 0 && wins.some((event) => degradedEvent < event && event < fromEvent);
  const toldEvent = Math.min(
    wins.find((event) => event >= fromEvent) ?? never,
    isKnown ? Math.max(...replies) : never,
  );
  const classify = createNoteClassifier(phases);
  const next = notes.find(
    (note) =>
      note.record.index > toldEvent &&
      (isWin(note) ||
        note.effect.outcome === 'suspected' ||
        ['prelude', 'start'].includes(classify(note)?.phase?.election ?? '')),
  );
  return next?.record.index ?? never;
};

/** The steps after an action, with the repeated elections taken out to be counted. */
export interface StepsWithFoldedElections {
  readonly occurrences: readonly PhaseOccurrence[];
  /** The election wins that get no caption of their own. */
  readonly wins: readonly RecordedNote[];
  /**
   * The words before the count. They describe the first election, if that came too late in the lookahead to get its own
   * caption.
   */
  readonly lead: string;
  /** The notes of all phases, from the first election that is only counted onwards. */
  readonly steps: readonly { readonly note: RecordedNote; readonly phase: Phase<never> }[];
  /**
   * The earliest time for the ending (the last stop). If there is no request to wait for, the ending comes after some
   * of the `wins`.
   */
  readonly untilMicros: Micros;
}

/** Removes the steps of every election but the first, and keeps the steps of the user's requests. */
export const foldRepeatedElections = (
  phases: Phases<never>,
  lookahead: Lookahead,
  all: readonly PhaseOccurrence[],
): StepsWithFoldedElections => {
  const foldEvent = findFoldEvent(phases, lookahead);
  const requests = openUserRequestsOf(lookahead);
  const occurrences = all.filter(
    ({ notes: [note], phase }) =>
      note.record.index < foldEvent ||
      (!phase?.election && !isWin(note) && requests.some(({ id }) => id === note.operation)),
  );
  const wins = lookahead.notes.filter((note) => isWin(note) && note.record.index >= foldEvent);
  const last = wins.findLast(({ atMicros }) => atMicros <= (all.at(-1)?.last.atMicros ?? 0));
  const first = lookahead.notes.find(
    (note) => isWin(note) && note.record.index >= lookahead.fromEvent,
  );
  const isUntold =
    first &&
    !wins.includes(first) &&
    occurrences.every(({ last }) => last.atMicros < first.atMicros);
  const classify = createNoteClassifier(phases);
  const steps = lookahead.notes.flatMap((note) => {
    const phase = note.record.index >= foldEvent && classify(note)?.phase;
    return phase ? { note, phase } : [];
  });
  return {
    occurrences,
    steps,
    wins,
    lead: isUntold
      ? `After ${formatDuration(first.atMicros - lookahead.fromMicros)}, a timeout expired and ${first.node} took over. Since then`
      : 'Meanwhile',
    untilMicros: last && requests.length === 0 ? last.atMicros + lookahead.log.delayMicros : 0,
  };
};

/**
 * Returns a clause that counts the uncaptioned changes of leader up to `last`. It calls them elections if some server
 * asked for votes, and otherwise failovers.
 */
const describeChanges = (
  { steps, wins }: StepsWithFoldedElections,
  last: RecordedNote,
  stops: readonly NarrationStop[],
): string => {
  const own = steps.filter(
    ({ note, phase }) => phase.formatRepeats && note.atMicros <= last.atMicros,
  );
  if (own[0]?.phase.formatRepeats) return own[0].phase.formatRepeats(own.length);
  const count = wins.indexOf(last) + 1;
  const more = stops.some(({ kind }) => kind === 'elected') ? 'more ' : '';
  const [verb, which] = count === 1 ? ['has', ''] : ['have', 'the last '];
  return steps.some(({ phase }) => phase.election === 'start')
    ? `${formatCount(count, `${more}election`)} ${verb} been won, ${which}by ${last.node}`
    : `${formatCount(count, `${more}failover`)} ${verb} taken place, ${which}to ${last.node}`;
};

/**
 * Returns a stop whose caption counts the uncaptioned elections before the ending. Its time is moved if another stop
 * has the same time.
 */
export const electionCountStop = (
  fold: StepsWithFoldedElections,
  stops: readonly NarrationStop[],
  endingMicros: Micros,
): NarrationStop | undefined => {
  const last = fold.wins.findLast(({ atMicros }) => atMicros < endingMicros - MIN_STOP_GAP_MICROS);
  if (last === undefined) return undefined;
  let { atMicros } = last;
  for (const stop of stops)
    if (Math.abs(stop.atMicros - atMicros) < MIN_STOP_GAP_MICROS)
      atMicros = stop.atMicros + MIN_STOP_GAP_MICROS;
  if (atMicros > endingMicros - MIN_STOP_GAP_MICROS) return undefined;
  const { node, record } = last;
  return {
    ...UNMARKED_STOP_DEFAULTS,
    type: 'outcome',
    atMicros,
    event: record.index,
    node,
    text: `${fold.lead}, ${describeChanges(fold, last, stops)}. A server cannot tell lost or late messages from a crash.`,
    subject: mergeStopSubjects({ nodes: [node] }),
  };
};

/** Makes Play show the `count` stop instead of the election wins that it counts. */
export const withElectionCount = (
  play: StepsCaptionedByPlay,
  { wins }: StepsWithFoldedElections,
  count: NarrationStop | undefined,
): StepsCaptionedByPlay =>
  count === undefined
    ? play
    : {
        ...play,
        steps: [...play.steps, { stop: count, text: count.text, role: 'decisive' }],
        covered: [
          ...play.covered,
          ...wins.flatMap(({ record: { index: event } }) =>
            event <= count.event ? ({ event, kind: 'elected' } as const) : [],
          ),
        ],
      };
