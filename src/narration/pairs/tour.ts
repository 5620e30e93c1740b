import type { SecondCluster } from '../../scenario/links/second-cluster-link.ts';
import { sameData } from '../../scenario/schema/same-data.ts';
import { type Micros, milliseconds } from '../../sim/data/time.ts';
import type { ScriptEntry } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { PREPARED_PAIR_CAPTIONS } from './written-stops.ts';

/** The hand-written captions of a prepared pair of clusters, up to the last action that its runs contain. */
export interface PreparedPairTour {
  readonly stops: readonly {
    readonly atMicros: Micros;
    readonly text: string;
    readonly side?: 0 | 1;
  }[];
  /** The repair that the user has yet to take at the last caption. Taking it adds the remaining captions. */
  readonly repair?: { readonly label: string; readonly entry: ScriptEntry };
  readonly conclusion: string;
}

const withEntries = (scenario: Scenario, entries: readonly ScriptEntry[]): Scenario => ({
  ...scenario,
  script: [...scenario.script, ...entries],
});

/** Returns a scenario without the fields that affect no event: the servers' positions and the run's length. */
const eventInputsOf = (scenario: Scenario): Scenario => ({
  ...scenario,
  positions: {},
  untilMicros: 0,
});

/**
 * Returns the tour of a prepared pair, or null if the user has changed either run in any way other than by the tour's
 * repair.
 */
export const preparedPairTourOf = (
  secondCluster: SecondCluster | undefined,
): PreparedPairTour | null => {
  if (!secondCluster?.prepared || !secondCluster.originals) return null;
  const { basis, originals, prepared, scenario } = secondCluster;
  const hasAdded = (...entries: readonly ScriptEntry[]): boolean =>
    sameData(
      [basis, scenario].map(eventInputsOf),
      originals.map((each) => eventInputsOf(withEntries(each, entries))),
    );
  const { conclusion, repair, stops: written } = PREPARED_PAIR_CAPTIONS[prepared.id];
  const stops = written.map(([atMillis, text, side]) => ({
    atMicros: milliseconds(atMillis),
    text,
    ...(side !== undefined && { side }),
  }));
  if (!repair) return hasAdded() ? { stops, conclusion } : null;
  const entry = { atMicros: milliseconds(repair.atMillis), intervention: repair.intervention };
  if (hasAdded())
    return {
      stops: stops.filter(({ atMicros }) => atMicros <= entry.atMicros),
      repair: { label: repair.label, entry },
      conclusion,
    };
  if (!hasAdded(entry)) return null;
  return {
    // Move the caption that asks about the repair one microsecond earlier, so that it still shows the fault.
    stops: stops.map((stop) =>
      stop.atMicros === entry.atMicros ? { ...stop, atMicros: stop.atMicros - 1 } : stop,
    ),
    conclusion,
  };
};

/** Adds the repair of a pair's tour to both scenarios, if it is still to be taken. */
export const withTourRepair = (secondCluster: SecondCluster): SecondCluster => {
  const entry = preparedPairTourOf(secondCluster)?.repair?.entry;
  return entry
    ? {
        ...secondCluster,
        basis: withEntries(secondCluster.basis, [entry]),
        scenario: withEntries(secondCluster.scenario, [entry]),
      }
    : secondCluster;
};

/** Returns whether a tour has reached its last caption, and so has shown everything that its conclusion claims. */
export const isTourFinished = (tour: PreparedPairTour | null, nowMicros: Micros): boolean =>
  tour !== null && !tour.repair && tour.stops.every(({ atMicros }) => atMicros <= nowMicros);

/**
 * Returns whether the stage should hide its tags and labels, because they would answer the tour's question. That is so
 * at, or while moving between, the captions that lead up to the question.
 */
export const isTourAskingQuestionAt = (
  secondCluster: SecondCluster | undefined,
  nowMicros: Micros,
  isMoving: boolean,
): boolean => {
  const asking =
    secondCluster?.prepared && PREPARED_PAIR_CAPTIONS[secondCluster.prepared.id].asking;
  if (!asking || nowMicros < milliseconds(asking[0]) || nowMicros > milliseconds(asking[1]))
    return false;
  return (
    preparedPairTourOf(secondCluster)?.stops.some(
      ({ atMicros }) => isMoving || atMicros === nowMicros,
    ) === true
  );
};

/** Returns the tour's latest stop, if its caption is mainly about one of the two clusters. */
export const findStopAboutOneCluster = (
  tour: PreparedPairTour | null,
  nowMicros: Micros,
): PreparedPairTour['stops'][number] | undefined => {
  const stop = tour?.stops.findLast(({ atMicros }) => atMicros <= nowMicros);
  return stop?.side === undefined ? undefined : stop;
};
