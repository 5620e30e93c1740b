import type { Micros, MicrosRange } from '../../sim/data/time.ts';
import type { Regions } from '../../sim/scenario/scenario.ts';

const names = ['east', 'west', 'north', 'south', 'central'] as const;

/** The most regions that the settings offer. */
export const MAX_REGIONS = names.length;

/**
 * Divides servers into equal regions. `near` is the latency within a region; between regions it is
 * `far` plus up to 10%.
 */
export const divideIntoEqualRegions = (
  servers: number,
  count: number,
  near: MicrosRange,
  far: Micros,
): Regions => {
  const shown = names.slice(0, Math.min(count, servers));
  return {
    names: shown.map((name, place) => ({
      name,
      nodes: Array.from({ length: servers }, (_, server) => `n${server + 1}`).filter(
        (_, server) => Math.floor((server * shown.length) / servers) === place,
      ),
    })),
    latencyMicros: shown.map((_, from) =>
      shown.map((__, to): MicrosRange => (from === to ? near : [far, Math.round(far * 1.1)])),
    ),
  };
};
