/* Links from earlier releases name a comparison's step by number. This file counts steps as those releases did. */

import { lostWritesOf } from '../../check/durability/run-lost-writes.ts';
import {
  episodeOfLastActionAt,
  isSteppedByPhase,
  loadNarrator,
  type NarrationStop,
  narratedOutcomesOf,
  violationOutcomesOf,
} from '../../narration/index.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';
import { comparisonSyncTimesOf } from './cluster-steps.ts';
import { alignStops, type ComparedRunStop, mergeSortedTimes, syncTimesPerRun } from './steps.ts';

/** In earlier releases, a summarised comparison had no stop between actions that were this close. */
const BRIEF_MICROS = 50_000;

/** Lists the phases after each action, without the retries and recoveries, which had no number. */
const listPhases = (run: Run): readonly NarrationStop[] =>
  [{ atMicros: 0, index: -1 }, ...run.interventions].flatMap((start, index, all) => {
    const nextMicros = all[index + 1]?.atMicros ?? Number.POSITIVE_INFINITY;
    if (nextMicros <= start.atMicros) return [];
    return (episodeOfLastActionAt(run, start.index + 1)?.stops ?? []).filter(
      ({ atMicros, recovery, retry }) => atMicros < nextMicros && !recovery && !retry,
    );
  });

const listOutcomes = (run: Run): readonly NarrationStop[] =>
  narratedOutcomesOf(run)
    .filter(({ type }) => type !== 'arrival')
    .filter(({ isRoutine }) => !isRoutine)
    .filter(({ kind }, index, all) => kind !== 'answered' || all[index - 1]?.kind !== 'committed');

const listCountedStops = (run: Run): readonly ComparedRunStop[] => {
  const actions = run.interventions.filter(({ selected }) => selected?.isDone !== false);
  const consequences = (
    isSteppedByPhase(run) ? [...listPhases(run), ...violationOutcomesOf(run)] : listOutcomes(run)
  ).filter(({ kind }) => !['fault', 'repair', 'request'].includes(kind));
  return mergeSortedTimes([[...actions, ...consequences].map(({ atMicros }) => atMicros)])
    .filter((atMicros) => atMicros <= run.nowMicros)
    .map((atMicros) => {
      const own = consequences.filter((each) => each.atMicros === atMicros);
      const kinds = actions.flatMap((each) =>
        each.atMicros === atMicros ? each.entry.intervention.kind : [],
      );
      const text = [...kinds, ...own.map((each) => each.text)].join();
      if (own.length === 0 && kinds.every((kind) => kind === 'operation'))
        return { atMicros, text, role: 'request' };
      const isViolation = kinds.length === 0 && own.every(({ kind }) => kind === 'violated');
      return { atMicros, text, role: isViolation ? 'violation' : 'phase' };
    });
};

/** Keeps the actions, and the last consequence of each. */
const summarise = (
  stops: readonly ComparedRunStop[],
  syncMicros: readonly Micros[],
): readonly ComparedRunStop[] =>
  stops.filter(({ atMicros, role }, index) => {
    const next = stops[index + 1];
    const fromMicros = syncMicros.findLast((each) => each <= atMicros) ?? 0;
    const toMicros = syncMicros.find((each) => each > atMicros) ?? Number.POSITIVE_INFINITY;
    const isLast = next === undefined || next.role === 'request' || next.atMicros >= toMicros;
    return (
      atMicros === fromMicros ||
      (isLast && role !== 'request' && toMicros - fromMicros > BRIEF_MICROS)
    );
  });

/**
 * Returns each cluster's time at the step with the given number, counting from 1, or at the last step if there are
 * fewer.
 * @param isSummary whether the story has a fault, and so went from each action straight to its result
 * @param busyMicros the link's time, if these are the comparison table's runs with a steady workload
 */
export const findNumberedStep = async (
  runs: readonly Run[],
  number: number,
  isSummary: boolean,
  busyMicros: Micros | null,
): Promise<readonly Micros[] | undefined> => {
  await Promise.all(runs.map(({ protocol }) => loadNarrator(protocol)));
  const own = runs.map(comparisonSyncTimesOf);
  const tracks = runs.map((run, side) => {
    const all = listCountedStops(run);
    if (busyMicros !== null)
      return {
        syncMicros: mergeSortedTimes([[0, busyMicros], ...own]),
        stops: [...all, { atMicros: busyMicros, text: '' }],
      };
    const syncMicros = syncTimesPerRun(own)[side] ?? [];
    const { verdict } = lostWritesOf(run);
    const loss =
      verdict.kind === 'violated' ? { atMicros: verdict.atMicros, text: verdict.sentence } : null;
    const stops = (isSummary ? summarise(all, syncMicros) : all)
      .filter(({ atMicros }) => atMicros !== loss?.atMicros)
      .concat(loss ?? [])
      .sort((one, other) => one.atMicros - other.atMicros);
    return { syncMicros, stops };
  });
  return alignStops(tracks)
    .flat()
    .slice(0, number)
    .at(-1)
    ?.map(({ atMicros }) => atMicros);
};
