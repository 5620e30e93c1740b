import type { Micros } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';
import type { NarrationStop } from '../model/stop.ts';
import { episodeOfLastActionAt } from '../stops/narrator.ts';

/**
 * An anchor: a moment described by what has happened since the previous action, so that the same moment can be found in
 * another run.
 */
export interface PhaseAnchor {
  /** The names of the stops (moments at which Next pauses) that have passed: a phase's ID, or else the kind of stop. */
  readonly stops: readonly string[];
  /** True if the previous action has reached its ending, which is its final stop. */
  readonly isEnding: boolean;
  /** The time since the last stop. */
  readonly offsetMicros: Micros;
  /** The time since the previous action. */
  readonly delayMicros: Micros;
}

/** The time of an action, and the stops that follow it. */
interface Stretch {
  readonly fromMicros: Micros;
  readonly stops: readonly NarrationStop[];
}

/**
 * Returns the time and stops of the last action before a position. Finding the stops costs a lookahead simulation, so
 * pass false for `findsStops` to get none.
 */
export const spanOfLastActionAt = (run: Run, eventCount: number, findsStops = true): Stretch => {
  const fromMicros = run.interventions.findLast(({ index }) => index < eventCount)?.atMicros ?? 0;
  const stops = (findsStops && episodeOfLastActionAt(run, eventCount)?.stops) || [];
  return { fromMicros, stops: stops.filter(({ atMicros }) => atMicros > fromMicros) };
};

const nameOf = ({ kind, phase, type }: NarrationStop): string =>
  phase?.id ?? (type === 'retry' || type === 'recovery' ? type : kind);

/** Returns the anchor for a time, which describes it by the stops before it. */
export const timeToPhaseAnchor = (
  { fromMicros, stops }: Stretch,
  atMicros: Micros,
): PhaseAnchor => {
  const passed = stops.filter((stop) => stop.atMicros <= atMicros);
  return {
    stops: passed.filter(({ ending }) => !ending).map(nameOf),
    isEnding: passed.some(({ ending }) => ending),
    offsetMicros: atMicros - (passed.at(-1)?.atMicros ?? fromMicros),
    delayMicros: atMicros - fromMicros,
  };
};

/**
 * Finds the stop that matches the last of `names`. If that name occurs n times in `names`, it is the nth stop with that
 * name, or the latest if there are fewer.
 */
const findStop = (
  stops: readonly NarrationStop[],
  names: readonly string[],
): NarrationStop | undefined =>
  stops
    .filter((stop) => stop.type !== 'ending' && nameOf(stop) === names.at(-1))
    .slice(0, names.filter((name) => name === names.at(-1)).length)
    .at(-1);

/**
 * Finds an anchor's time in another run. If the anchor's phase does not occur there, the latest earlier phase is used
 * instead, and `isFound` is false.
 */
export const phaseAnchorToTime = (
  { fromMicros, stops }: Stretch,
  { delayMicros, isEnding, offsetMicros, stops: names }: PhaseAnchor,
): { readonly atMicros: Micros; readonly isFound: boolean } => {
  const ending = stops.findLast((stop) => stop.ending);
  if (ending === undefined) return { atMicros: fromMicros + delayMicros, isFound: true };
  if (isEnding)
    return {
      atMicros: Math.max(ending.atMicros, offsetMicros > 0 ? fromMicros + delayMicros : 0),
      isFound: true,
    };
  const matches = names.map((_, index) => findStop(stops, names.slice(0, index + 1)));
  const stop = matches.findLast(Boolean) ?? (names.length > 0 ? stops[0] : undefined);
  const stopMicros = stop?.atMicros ?? fromMicros;
  const next = stops.find(({ atMicros }) => atMicros > stopMicros);
  return {
    atMicros: Math.min(stopMicros + offsetMicros, (next?.atMicros ?? Number.POSITIVE_INFINITY) - 1),
    isFound: stop === matches.at(-1),
  };
};

/** Returns the servers that took the last step up to a time. */
export const serversOfLastStepAt = ({ stops }: Stretch, atMicros: Micros): readonly string[] => {
  const stop = stops.findLast((each) => each.atMicros <= atMicros);
  return stop?.phase?.step.nodes ?? [];
};
