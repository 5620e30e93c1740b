import type { Micros } from '../../sim/data/time.ts';
import { defaultLinkSettings, type Scenario } from '../../sim/scenario/scenario.ts';

/** Returns the longest usual message delay, which sets the pace of a run. */
export const usualMessageDelayOf = ({ network, regions }: Scenario): Micros => {
  const { latencyMicros } = { ...defaultLinkSettings, ...network };
  const ranges = [latencyMicros, ...(regions?.latencyMicros.flat() ?? [])];
  return Math.max(5_000, ...ranges.map(([, most]) => most));
};
