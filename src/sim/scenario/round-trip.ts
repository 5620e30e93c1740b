import type { Micros, MicrosRange } from '../data/time.ts';
import { degradationIn } from './degradation.ts';
import type { LinkSettings, ScriptEntry } from './intervention.ts';
import { latencyByRegion } from './regions.ts';
import { defaultDiskMicros, defaultLinkSettings, type Scenario } from './scenario.ts';

/** Returns whether links draw their latency from a distribution with a tail beyond the stated range. */
export const hasLatencyTail = ({ spread = 'even' }: Partial<LinkSettings> = {}): boolean =>
  spread !== 'even';

type Surroundings = Pick<Scenario, 'diskMicros' | 'diskSettings' | 'network' | 'nodes' | 'regions'>;

/** In a placed cluster, a region that holds only clients delays no message between servers. */
const linksBetweenServers = (
  { nodes, regions }: Surroundings,
  script: readonly ScriptEntry[],
): readonly MicrosRange[] => {
  if (!regions?.placed) return regions?.latencyMicros.flat() ?? [];
  const servers = [
    ...Array.from({ length: nodes }, (_, index) => `n${index + 1}`),
    ...script.flatMap(({ intervention: each }) => (each.kind === 'addNode' ? each.node : [])),
  ];
  return servers.flatMap((from) =>
    servers.map((to) => latencyByRegion(regions, from, to) ?? [0, 0]),
  );
};

/** Returns the most that a slow network adds to a message's delay at any time of a script. */
export const longestExtraDelayMicros = (script: readonly ScriptEntry[]): Micros =>
  script.reduce(
    (most, { intervention }) => Math.max(most, degradationIn(intervention)?.extraDelayMicros ?? 0),
    0,
  );

/**
 * Returns the longest time that two messages between servers and two disk writes take with the slowest settings of a
 * run. A latency tail, held messages or a timer fired early let a reply miss any timeout.
 */
export const slowestRoundTripMicros = (
  scenario: Surroundings,
  script: readonly ScriptEntry[],
): Micros => {
  const { diskMicros = defaultDiskMicros, diskSettings = {}, network } = scenario;
  if (hasLatencyTail(network)) return Number.POSITIVE_INFINITY;
  const links = [
    network?.latencyMicros ?? defaultLinkSettings.latencyMicros,
    ...linksBetweenServers(scenario, script),
  ];
  const disks = [
    diskMicros,
    ...Object.values(diskSettings).map(({ latencyMicros }) => latencyMicros),
  ];
  let linkMicros = links.reduce((most, range) => Math.max(most, range[1]), 0);
  let writeMicros = Math.max(...disks.map((range) => range?.[1] ?? 0));
  for (const { intervention } of script) {
    if (intervention.kind === 'hold' || intervention.kind === 'fireTimer')
      return Number.POSITIVE_INFINITY;
    if (intervention.kind === 'setLink' && hasLatencyTail(intervention.settings))
      return Number.POSITIVE_INFINITY;
    if (intervention.kind === 'setLink')
      linkMicros = Math.max(linkMicros, intervention.settings.latencyMicros?.[1] ?? 0);
    if (intervention.kind === 'setDisk')
      writeMicros = Math.max(writeMicros, intervention.settings.latencyMicros?.[1] ?? 0);
  }
  return 2 * (linkMicros + longestExtraDelayMicros(script) + writeMicros);
};
