import { formatDuration } from '../../kit/presentation/words.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import { isPlaced } from '../../sim/scenario/regions.ts';
import { defaultClientSettings, type Scenario } from '../../sim/scenario/scenario.ts';
import { clientSettingsOf } from '../../sim/world/nodes.ts';
import { NO_REGIONS_SETTING } from '../setup/change-placement.ts';
import { settingDifferencesOf } from '../setup/differences.ts';
import { validClusterSizesOf } from '../setup/modes.ts';
import {
  changeSetupKeepingLeaderRegion,
  leaderRegionOf,
  scenarioForRegionPlacement,
} from '../setup/place-scenario.ts';
import {
  areServersInMapRegions,
  findLeaderRegion,
  findPresetPlacement,
  regionPlacementOf,
  spreadNodesOverRegions,
  withServersInRegions,
} from '../setup/placement.ts';
import type { ScenarioChanges } from '../setup/rebase.ts';
import { parametersChange, scenarioWithoutActions } from '../setup/setup.ts';
import { isSetupScriptEntry } from '../setup/setup-entry.ts';
import { clientTimeoutScaleOf, timeoutScaleOf } from '../setup/timeouts.ts';
import {
  canMatchServersByName,
  type ProtocolWithScenario,
  rankServersByRole,
  type ServersRankedByRole,
} from './counterparts.ts';
import { defaultPairParametersOf } from './designs.ts';
import { allowedClientAttempts, secondClusterSetup } from './second-cluster.ts';

/*
 * Each protocol's free play has its own size, seed and client timeout. If a pair took them from its first cluster,
 * its results would depend on the order. So those that the user has not chosen are derived from both protocols.
 */

const PATIENCE_MICROS = defaultClientSettings.attempts * defaultClientSettings.timeoutMicros;
const MAX_USUAL_SERVERS = 5;
const USUAL_SEED = 42;
const MAX_SEEDS = 40;
/** If the leader is the same for this many seeds, it is taken not to depend on the seed. */
const MIN_SEEDS = 6;

const usualScenario = ({ protocol }: ProtocolWithScenario): Scenario =>
  freePlayOf(protocol).scenario;

const isUsual = (cluster: ProtocolWithScenario, field: keyof Scenario): boolean =>
  isSameValue(cluster.scenario[field], usualScenario(cluster)[field]);

const change = (
  { protocol, scenario }: ProtocolWithScenario,
  changes: ScenarioChanges,
): ProtocolWithScenario => ({
  protocol,
  scenario: changeSetupKeepingLeaderRegion(protocol, scenario, changes),
});

/** Whether the user has given particular servers a fault, a region or a disk, so that they must keep their roles. */
const namesServers = ({ diskSettings, disks, regions, script }: Scenario): boolean =>
  Boolean(diskSettings ?? disks ?? regions) ||
  script.some((entry) => entry.intervention.kind !== 'operation' && !isSetupScriptEntry(entry));

const findSize = (
  first: ProtocolWithScenario,
  second: ProtocolWithScenario,
  wanted: number,
): number => {
  const allowed = validClusterSizesOf(second.protocol, second.scenario);
  const [closest = first.scenario.nodes] = validClusterSizesOf(first.protocol, first.scenario)
    .filter((nodes) => allowed.includes(nodes))
    .sort((one, other) => Math.abs(one - wanted) - Math.abs(other - wanted));
  return closest;
};

const patienceOf = ({ protocol, scenario }: ProtocolWithScenario): number => {
  const { attempts, timeoutMicros } = clientSettingsOf(protocol, scenario);
  return attempts * timeoutMicros;
};

const sharePatience = (
  first: ProtocolWithScenario,
  second: ProtocolWithScenario,
): ScenarioChanges => {
  const { protocol, scenario } = first;
  const scale = isPlaced(scenario)
    ? clientTimeoutScaleOf(protocol, scenario, timeoutScaleOf(protocol, scenario))
    : 1;
  if (
    (scale === 1 && !isUsual(first, 'clientSettings')) ||
    [PATIENCE_MICROS, patienceOf(second)].includes(patienceOf(first) / scale)
  )
    return {};
  const timeoutMicros = (scale * PATIENCE_MICROS) / allowedClientAttempts(first);
  return { clientSettings: { ...first.scenario.clientSettings, timeoutMicros } };
};

const rankBoth = (
  first: ProtocolWithScenario,
  second: ProtocolWithScenario,
  seed: number,
): readonly [ServersRankedByRole, ServersRankedByRole] => {
  const seeded = change(first, { seed });
  return [
    rankServersByRole(seeded),
    rankServersByRole({ ...second, scenario: secondClusterSetup(seeded, second) }),
  ];
};

/** Returns a seed with which the same server leads in both clusters, if there is one. */
const findSeed = (first: ProtocolWithScenario, second: ProtocolWithScenario): number => {
  const preferred = isUsual(first, 'seed') ? USUAL_SEED : first.scenario.seed;
  if (preferred !== USUAL_SEED && canMatchServersByName(...rankBoth(first, second, preferred)))
    return preferred;
  const seen = new Set<string>();
  for (let index = 0; index < (seen.size > 1 ? MAX_SEEDS : MIN_SEEDS); index++) {
    const seed = index === 0 ? preferred : index;
    const [own, other] = rankBoth(first, second, seed).map(({ servers }) => servers[0]);
    if (own === other) return seed;
    seen.add(`${own} ${other}`);
  }
  return preferred;
};

/** Makes the first client prefer the leader, and the second client the server opposite the leader. */
const seatClients = (
  first: ProtocolWithScenario,
  second: ProtocolWithScenario,
): Scenario['clients'] => {
  const { clients, nodes, seed } = first.scenario;
  const [own, other] = rankBoth(first, second, seed);
  const { servers } =
    canMatchServersByName(own, other) && other.writers.length < own.writers.length ? other : own;
  return clients.map((client, index) => ({
    ...client,
    prefers: servers[index * Math.floor(nodes / 2)] ?? 'n1',
  }));
};

const adaptToSecondCluster = (
  first: ProtocolWithScenario,
  second: ProtocolWithScenario,
  keepsSize = false,
): Scenario => {
  const { protocol, scenario } = first;
  const isOtherProtocol = protocol.id !== second.protocol.id;
  const isFree = isOtherProtocol && !namesServers(scenario);
  const wanted =
    isFree && !keepsSize && isUsual(first, 'nodes')
      ? Math.min(MAX_USUAL_SERVERS, Math.max(scenario.nodes, usualScenario(second).nodes))
      : scenario.nodes;
  const sized = change(
    { protocol, scenario: scenarioWithoutActions(scenario) },
    {
      ...(isFree &&
        isUsual(first, 'parameters') &&
        parametersChange(protocol, scenario, defaultPairParametersOf(protocol.id))),
      ...(isOtherProtocol && sharePatience(first, second)),
      nodes: findSize(first, second, wanted),
    },
  );
  if (!isFree) return sized.scenario;
  const seeded = change(sized, { seed: findSeed(sized, second) });
  const isSeated = scenario.clients.length !== usualScenario(first).clients.length;
  return (isSeated ? seeded : change(seeded, { clients: seatClients(seeded, second) })).scenario;
};

/**
 * Returns the setup that a cluster takes when a second cluster is added for comparison. The result does not depend on
 * which came first, or on whether regions were chosen before or after.
 */
export const findSetupSharedByPair = (
  first: ProtocolWithScenario,
  second: ProtocolWithScenario,
): Scenario => {
  const { protocol, scenario } = first;
  if (!areServersInMapRegions(scenario) || protocol.id === second.protocol.id)
    return adaptToSecondCluster(first, second);
  const unplaced = change(first, { regions: NO_REGIONS_SETTING });
  if (namesServers(unplaced.scenario)) return adaptToSecondCluster(first, second);
  // A predefined placement fits any number of servers, but a custom one fits only its own.
  const ready = findPresetPlacement(scenario);
  const base = adaptToSecondCluster(unplaced, second, !ready);
  if (!ready && base.nodes !== scenario.nodes) return adaptToSecondCluster(first, second);
  const placement = ready
    ? { ...spreadNodesOverRegions(protocol, ready, base), ...withServersInRegions([], scenario) }
    : regionPlacementOf(scenario);
  const region = findLeaderRegion(placement, leaderRegionOf(protocol, scenario));
  return scenarioForRegionPlacement(protocol, base, placement, region);
};

/** Returns sentences that tell the user which of a cluster's settings were changed for the comparison, and why. */
export const describeSetupChangedForPair = (
  { protocol, scenario }: ProtocolWithScenario,
  setup: Scenario,
): readonly string[] =>
  settingDifferencesOf(protocol, setup, scenario).flatMap(({ id, kind, phrase }) => {
    if (kind === 'size') return `Both clusters now have ${phrase}.`;
    if (kind === 'parameter') return `${protocol.title} now has ${phrase}.`;
    if (id === 'seed') return `Both use seed ${setup.seed}, to match their servers.`;
    return id === 'timeoutMicros' || kind === 'timeouts'
      ? `All clients wait up to ${formatDuration(patienceOf({ protocol, scenario: setup }))}.`
      : [];
  });
