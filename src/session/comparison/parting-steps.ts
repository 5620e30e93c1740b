import { partition } from 'es-toolkit/array';
import { isFreePlay } from '../../protocols/free-play.ts';
import { isChanged } from '../../sim/changes/changes.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';
import { firstDifference, visibleStateIn } from './first-difference.ts';
import { findFirstDifferingResults, listComparisonStops } from './run-stops.ts';
import {
  alignStops,
  type ComparedRunStop,
  type ComparisonStep,
  findDecidingComparisonStep,
  haveDifferentCaptions,
  mergeSortedTimes,
  NO_STOP_CAPTION,
  syncTimesPerRun,
} from './steps.ts';

/** Returns the time of the first event that differs between two runs, or null. */
export const findDivergenceMicros = (one: Run, other: Run): Micros | null => {
  const index = firstDifference(
    one.records,
    other.records,
    visibleStateIn(one, isChanged(one.scenario) || isChanged(other.scenario)),
    one.sharedAtLeast(other),
  );
  return index === null
    ? null
    : Math.min(...[one, other].flatMap((run) => run.events.atMicrosOf(index) ?? []));
};

/**
 * Returns, for each run, the times at which it waits for the others: its start, and then its actions. If the runs have
 * the same kinds of action, these are matched even if their times differ.
 */
const syncTimesOf = (runs: readonly Run[], partingMicros: Micros, last: ComparisonStep) => {
  const endMicros = Math.min(...last.map(({ atMicros }) => atMicros));
  const actions = runs.map(({ interventions }, side) =>
    interventions.filter(
      ({ atMicros }) =>
        atMicros > 0 && atMicros >= partingMicros && atMicros < (last[side]?.atMicros ?? 0),
    ),
  );
  const own = actions.map((each) => mergeSortedTimes([each.map(({ atMicros }) => atMicros)]));
  const kinds = actions.map((each) =>
    [
      ...new Map(each.map(({ atMicros, entry }) => [atMicros, entry.intervention.kind])).values(),
    ].join(),
  );
  const matched =
    new Set(kinds).size === 1 ? syncTimesPerRun(own) : own.map(() => mergeSortedTimes(own));
  // In free play, start at the first action. The cluster is already running by then, and how it started up is not what
  // is being compared.
  const skipsStart = runs.every(
    ({ interventions, scenario }, side) =>
      isFreePlay(scenario) &&
      interventions.length > 0 &&
      actions[side]?.length === interventions.length,
  );
  return matched.map((times) => [
    Math.max(0, Math.min(skipsStart ? (times[0] ?? 0) : partingMicros, endMicros) - 1),
    ...times,
  ]);
};

/**
 * Chooses the steps in which the runs differ, each once. If `hasFaults` is set, the fault that precedes them is
 * included too.
 */
const selectSteps = (
  rounds: readonly (readonly ComparisonStep[])[],
  hasFaults: boolean,
): readonly ComparisonStep[] =>
  rounds.flatMap((round, number) => {
    const isNews = (step: ComparisonStep, index: number): boolean =>
      step.some(
        (stop, side) =>
          stop !== round[index - 1]?.[side] &&
          step.some((_, other) => round.every((each) => each[other]?.text !== stop.text)),
      );
    const news = round.filter(isNews);
    const needsFault = hasFaults && (news.length > 0 || number === rounds.length - 1);
    return round.filter(
      (step, index) =>
        news.includes(step) || (needsFault && index === 0 && step[0]?.role === 'fault'),
    );
  });

/** The number of steps above which a comparison leaves out details. */
const MAX_STEPS = 12;

/** Returns true if the runs are in the same phase at this step, and differ only in their servers or values. */
const isDetail = (step: ComparisonStep): boolean =>
  step.every(({ key, role }) => role === 'phase' && key === step[0]?.key);

/**
 * A step that the comparison shows. A step with an author's caption (`isWritten`) and the key step, which leads to the
 * different results, are never left out.
 */
interface ShownStep {
  readonly stops: ComparisonStep;
  readonly isKey: boolean;
  readonly isWritten: boolean;
}

/**
 * Shortens a long comparison. It keeps each phase or violation only once, and then drops minor phases until the
 * comparison fits.
 */
const shorten = (shown: readonly ShownStep[]): readonly ShownStep[] => {
  // The start and the result are steps too.
  const spareCount = MAX_STEPS - 2;
  if (shown.length <= spareCount) return shown;
  const isRepeat = ({ key, role }: ComparedRunStop, side: number, index: number): boolean =>
    (role === 'phase' || role === 'violation') &&
    shown.some(({ isKey, stops }, other) => (isKey || other < index) && stops[side]?.key === key);
  const optional = shown.flatMap((step, index) => {
    const news = step.stops.flatMap((stop, side) =>
      stop === shown[index - 1]?.stops[side]
        ? []
        : { isMinor: stop.isMinor, isRepeat: isRepeat(stop, side, index) },
    );
    const isOptional =
      !step.isKey && !step.isWritten && news.every((each) => each.isMinor || each.isRepeat);
    return isOptional ? { step, isRepeat: news.some((each) => each.isRepeat) } : [];
  });
  const [repeats, minor] = partition(optional, (each) => each.isRepeat);
  const excess = Math.max(0, shown.length - repeats.length - spareCount);
  const dropped = [...repeats, ...minor.slice(0, excess)].map(({ step }) => step);
  return shown.filter((step) => !dropped.includes(step));
};

/**
 * Maps steps to the author's captions that replace them in the first run. Each caption replaces the step that the runs
 * have reached at its time.
 */
const placeCaptions = (steps: readonly ComparisonStep[], captions: readonly ComparedRunStop[]) => {
  const startOf = (step: ComparisonStep, index: number): Micros =>
    Math.max(
      step[0]?.atMicros ?? 0,
      Math.min(
        ...step
          .filter((stop, side) => stop !== steps[index - 1]?.[side])
          .map(({ atMicros }) => atMicros),
      ),
    );
  const placed = new Map<ComparisonStep, ComparisonStep[]>();
  for (const { atMicros, subject, text } of captions) {
    const step = steps.findLast((each, index) => startOf(each, index) <= atMicros) ?? [];
    const others = step
      .slice(1)
      .map((stop) => (stop.role ? stop : { ...stop, text: NO_STOP_CAPTION }));
    placed.set(step, [...(placed.get(step) ?? []), [{ atMicros, subject, text }, ...others]]);
  }
  return placed;
};

/**
 * Returns the steps followed by `last`. Where a step would take a run back in time or past its last stop, that run
 * stays at its previous stop.
 */
const inOrder = (
  steps: readonly ComparisonStep[],
  last: ComparisonStep,
): readonly ComparisonStep[] => {
  const ordered: ComparisonStep[] = [];
  for (const step of steps)
    ordered.push(
      step.map((stop, side) => {
        const held = ordered.at(-1)?.[side] ?? stop;
        return stop.atMicros < held.atMicros || stop.atMicros > (last[side]?.atMicros ?? 0)
          ? held
          : stop;
      }),
    );
  return [...ordered, last];
};

/**
 * Returns the steps that show runs of one protocol together, from just before they diverge to the step `last`, skipping
 * what is the same in all. `captions` are an author's stops in the first run. `difference` in the result is the index
 * of the step that matters most.
 */
export const stepsFromDivergence = async (
  runs: readonly Run[],
  partingMicros: Micros,
  last: ComparisonStep,
  captions: readonly ComparedRunStop[] = [],
): Promise<{ readonly steps: readonly ComparisonStep[]; readonly difference: number | null }> => {
  const syncs = syncTimesOf(runs, partingMicros, last);
  const start = syncs.map(([atMicros = 0]) => {
    const text = atMicros === 0 ? 'The run starts.' : 'The cluster before the first action.';
    return {
      atMicros,
      text: atMicros < partingMicros ? 'Up to here, both runs are the same.' : text,
    };
  });
  const tracks = await Promise.all(
    runs.map(async (run, side) => {
      // Skip listing the stops of a run that ends where the runs diverge, because that would simulate ahead from every
      // action for nothing.
      const isOver =
        (last[side]?.atMicros ?? 0) === partingMicros &&
        partingMicros === (start[side]?.atMicros ?? 0) + 1;
      const stops = (isOver ? [] : await listComparisonStops(run, isFreePlay(run.scenario))).filter(
        ({ atMicros }) => atMicros < (last[side]?.atMicros ?? 0),
      );
      const lastActionMicros = run.interventions.at(-1)?.atMicros ?? 0;
      return {
        syncMicros: syncs[side] ?? [],
        stops: stops.filter(
          ({ atMicros, role }) => role !== 'ending' || atMicros < lastActionMicros,
        ),
      };
    }),
  );
  const rounds = alignStops(tracks);
  const written = captions.filter(
    ({ atMicros }) => atMicros > (start[0]?.atMicros ?? 0) && atMicros < (last[0]?.atMicros ?? 0),
  );
  const key = findDecidingComparisonStep(rounds, findFirstDifferingResults(runs));
  const differing = selectSteps(rounds, written.length === 0);
  const isLong = differing.length + written.length > MAX_STEPS;
  const selected = new Set([key, ...differing.filter((step) => !isLong || !isDetail(step))]);
  const placed = placeCaptions(rounds.flat(), written);
  const shown = shorten(
    rounds.flat().flatMap((step) =>
      (placed.get(step) ?? (selected.has(step) ? [step] : [])).map((stops) => ({
        stops,
        isKey: step === key,
        isWritten: placed.has(step),
      })),
    ),
  );
  const steps = inOrder([start, ...shown.map(({ stops }) => stops)], last);
  const keyIndex = shown.findIndex(({ isKey }) => isKey);
  if (keyIndex >= 0) return { steps, difference: keyIndex + 1 };
  return { steps, difference: haveDifferentCaptions(last) ? steps.length - 1 : null };
};
