import type { Micros } from '../../sim/data/time.ts';
import type { Scenario, Workload } from '../../sim/scenario/scenario.ts';

/**
 * Returns a workload that ends at a time, without anything that was planned for later. Returns null if it had not begun
 * by then.
 */
const endedAt = (workload: Workload, atMicros: Micros): Workload | null => {
  const { breaksMicros = [], fromMicros = 0, untilMicros = atMicros, ...rest } = workload;
  if (fromMicros > atMicros) return null;
  const earlier = breaksMicros.filter(([, end]) => end < atMicros);
  const breakStart = breaksMicros[earlier.length]?.[0] ?? Number.POSITIVE_INFINITY;
  return {
    ...rest,
    fromMicros,
    untilMicros: Math.min(untilMicros, atMicros, breakStart - 1),
    ...(earlier.length > 0 && { breaksMicros: earlier }),
  };
};

const resumedAfter = (ended: Workload, atMicros: Micros): Workload => {
  const { untilMicros = atMicros, ...rest } = ended;
  return untilMicros < atMicros
    ? { ...rest, breaksMicros: [...(rest.breaksMicros ?? []), [untilMicros + 1, atMicros]] }
    : rest;
};

/**
 * Returns the scenario with background traffic switched on after a time, or switched off if `traffic` is null. Every
 * request up to that time is unchanged. The traffic comes from the last of the scenario's original clients.
 */
export const withBackgroundTraffic = (
  scenario: Scenario,
  traffic: Workload | null,
  atMicros: Micros,
): Scenario => {
  const sender = scenario.clients.findLastIndex(({ byHand }) => !byHand);
  return {
    ...scenario,
    clients: scenario.clients.map(({ workload: before, ...client }, index) => {
      const ended = before === undefined ? null : endedAt(before, atMicros);
      if (traffic === null || index !== sender)
        return ended === null ? client : { ...client, workload: ended };
      const workload = ended
        ? resumedAfter(ended, atMicros)
        : { ...traffic, fromMicros: atMicros + 1 };
      return { ...client, workload };
    }),
  };
};
