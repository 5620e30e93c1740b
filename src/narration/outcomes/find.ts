import type { Micros } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';
import { hasHappened, type NarratedOutcome } from '../model/outcome.ts';
import { narratedOutcomesOf, outcomeLogOf, violationOutcomesOf } from './run-outcomes.ts';
import { describeStall } from './sentences.ts';

/** The Next button skips routine outcomes if one that is not routine follows within this time. */
const LOOKAHEAD_MICROS = 2_000_000;

/** Finds the next outcome up to `untilMicros`, preferring one that is not routine. Moves the run, and yields between events. */
export function* findNextOutcome(
  run: Run,
  untilMicros: Micros,
): Generator<void, NarratedOutcome | null> {
  const start = { eventCount: run.eventCount, nowMicros: run.nowMicros };
  const lookaheadMicros = Math.min(untilMicros, start.nowMicros + LOOKAHEAD_MICROS);
  const ahead = (outcomes: readonly NarratedOutcome[]): NarratedOutcome[] =>
    outcomes.slice(outcomes.findLastIndex((outcome) => hasHappened(outcome, start)) + 1);
  let routine: NarratedOutcome | undefined;
  for (let isAtEnd = false; ; ) {
    const violations = violationOutcomesOf(run).filter((each) => !hasHappened(each, start));
    const passed = [...ahead(outcomeLogOf(run).outcomes), ...violations]
      .filter((outcome) => hasHappened(outcome, run))
      .sort((one, other) => one.atMicros - other.atMicros);
    routine ??= passed[0];
    const main = passed.find(({ isRoutine }) => !isRoutine);
    if (main !== undefined) return main.atMicros <= lookaheadMicros ? main : (routine ?? main);
    if (isAtEnd || (routine !== undefined && run.nowMicros >= lookaheadMicros))
      return routine ?? null;
    const goal = run.nowMicros < lookaheadMicros ? lookaheadMicros : untilMicros;
    isAtEnd = run.advanceSome(goal, 1) && goal === untilMicros;
    yield;
  }
}

/** Returns the last outcome before the time shown, preferring one that is not routine. */
export const findPreviousOutcome = (run: Run): NarratedOutcome | null => {
  const earlier = narratedOutcomesOf(run).filter(({ atMicros }) => atMicros < run.nowMicros);
  const mainIndex = earlier.findLastIndex(({ isRoutine }) => !isRoutine);
  const isAtMain = narratedOutcomesOf(run).some(
    ({ atMicros, isRoutine }) => atMicros === run.nowMicros && !isRoutine,
  );
  // To retrace the Next button's path, go back to the first outcome from which Next would have skipped straight to this
  // one.
  const origin = earlier
    .slice(Math.max(mainIndex, 0))
    .find(({ atMicros }) => run.nowMicros - atMicros <= LOOKAHEAD_MICROS);
  return (isAtMain ? origin : undefined) ?? earlier.at(-1) ?? null;
};

/** Returns the message to show when the Next button has found no further outcome. */
export const explainNoOutcome = (run: Run, isEndOfRun: boolean): string => {
  const log = outcomeLogOf(run);
  const stall = log.world.isFaulty ? describeStall(log) : null;
  if (stall !== null) return `Nothing more can happen by itself. ${stall.text}`;
  return isEndOfRun
    ? 'Nothing more happens in this run.'
    : 'Nothing happens in the next minute. Try a write, a crash or a partition.';
};
