import { toSentence } from '../../kit/presentation/words.ts';
import {
  episodeOfLastActionAt,
  isNarratedAsWholeScript,
  type NarrationStop,
} from '../../narration/index.ts';
import { describeEvent, eventNarrationOf } from '../../narration/text.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';
import {
  type ComparedRunStop,
  type ComparisonStep,
  mergeSortedTimes,
  NO_STOP_CAPTION,
} from './steps.ts';

const MAX_SENTENCES = 3;

/**
 * Returns a caption for a run's latest narrated events in an interval, or else for the last message that it handled.
 */
export const describeEventsInInterval = (
  run: Run,
  afterMicros: Micros,
  atMicros: Micros,
): ComparedRunStop => {
  const { events, protocol, records } = run;
  const steps = [
    ...records.between(events.countUntil(afterMicros), events.countUntil(atMicros)),
  ].filter(
    (record) =>
      record.kind !== 'intervention' ||
      !['deliverNow', 'fireTimer', 'operation'].includes(record.entry.intervention.kind),
  );
  const narrated = steps.filter((record) => eventNarrationOf(protocol, record));
  const told =
    narrated.length > 0
      ? narrated.slice(-MAX_SENTENCES)
      : steps.filter(({ kind }) => kind === 'deliver').slice(-1);
  const sentences = told.map((record) => {
    const { text } = describeEvent(protocol, record);
    return toSentence(record.kind === 'intervention' ? text : `${record.node} ${text}`);
  });
  return { atMicros, text: sentences.join(' ') || NO_STOP_CAPTION };
};

/**
 * Returns the stops of a run's account, which is the narration of a whole scripted run of a changed algorithm. Empty
 * for any other run. The protocol's narrator must be loaded.
 */
export const wholeScriptStopsOf = (run: Run): readonly NarrationStop[] =>
  (isNarratedAsWholeScript(run) && episodeOfLastActionAt(run)?.stops) || [];

/**
 * Returns the steps that show runs together at the stops of their accounts, from where they diverge to the step `last`.
 * Such a stop covers several actions, so a run without a stop at that time gets a caption for the same interval.
 */
export const stepsFromWholeScriptStops = (
  runs: readonly Run[],
  accounts: readonly (readonly NarrationStop[])[],
  partingMicros: Micros,
  last: ComparisonStep,
): { readonly steps: readonly ComparisonStep[]; readonly difference: number } => {
  const stops = accounts.map((account) => account.filter(({ ending }) => !ending));
  const all = mergeSortedTimes(stops.map((own) => own.map(({ atMicros }) => atMicros)));
  const startMicros = all.findLast((atMicros) => atMicros < partingMicros) ?? 0;
  const times = all.filter((atMicros) => atMicros > startMicros);
  const start = runs.map(() => ({
    atMicros: startMicros,
    text: startMicros === 0 ? 'The run starts.' : 'Up to here, both runs are the same.',
  }));
  const steps = times.map((atMicros, index) =>
    runs.map((run, side): ComparedRunStop => {
      const ending = last[side];
      if (ending && ending.atMicros < atMicros) return ending;
      const own = stops[side]?.find((stop) => stop.atMicros === atMicros);
      return own
        ? { atMicros, text: own.text, subject: own.subject }
        : describeEventsInInterval(run, times[index - 1] ?? startMicros, atMicros);
    }),
  );
  return { steps: [start, ...steps, last], difference: 1 };
};
