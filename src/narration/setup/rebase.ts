import { sameData } from '../../scenario/schema/same-data.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { omitFields } from '../../sim/scenario/fields.ts';
import { type Intervention, namedIn } from '../../sim/scenario/intervention.ts';
import { defaultDiskMicros, type Scenario } from '../../sim/scenario/scenario.ts';
import { clientIn, isSelector } from '../../sim/scenario/selector.ts';

/** The scenario fields that run settings can change. */
export type ScenarioChanges = Partial<
  Pick<
    Scenario,
    | 'nodes'
    | 'seed'
    | 'parameters'
    | 'rulesOff'
    | 'changes'
    | 'clients'
    | 'clientSettings'
    | 'network'
    | 'regions'
    | 'positions'
    | 'disks'
    | 'diskMicros'
    | 'diskSettings'
    | 'jitterMicros'
    | 'costs'
    | 'untilMicros'
  >
>;

/** Whether an intervention refers to this particular run's messages, timers or unsynced writes. */
const hangsOnTheRun = (intervention: Intervention): boolean =>
  'message' in intervention || 'timer' in intervention || intervention.kind === 'loseUnsynced';

const only = <Value>(
  record: Readonly<Record<NodeId, Value>>,
  exists: (id: NodeId) => boolean,
): Readonly<Record<NodeId, Value>> =>
  Object.fromEntries(Object.entries(record).filter(([id]) => exists(id)));

const isEmpty = (value: object | undefined): boolean =>
  value === undefined || Object.keys(value).length === 0;

/** Removes empty settings, so that the scenario equals one that never had them. */
const withoutEmpty = ({
  changes,
  clientSettings,
  costs = {},
  diskMicros = defaultDiskMicros,
  disks,
  diskSettings,
  jitterMicros,
  network,
  parameters,
  regions,
  rulesOff,
  ...scenario
}: Scenario): Scenario => ({
  ...scenario,
  ...(changes === undefined || isEmpty(changes) ? {} : { changes }),
  ...(clientSettings === undefined || isEmpty(clientSettings) ? {} : { clientSettings }),
  ...(Object.values(costs).some((cost) => cost > 0) ? { costs } : {}),
  ...(sameData(diskMicros, defaultDiskMicros) ? {} : { diskMicros }),
  ...(disks === undefined || isEmpty(disks) ? {} : { disks }),
  ...(diskSettings === undefined || isEmpty(diskSettings) ? {} : { diskSettings }),
  ...(jitterMicros === undefined || jitterMicros[1] === 0 ? {} : { jitterMicros }),
  ...(network === undefined || isEmpty(network) ? {} : { network }),
  ...(parameters === undefined || isEmpty(parameters) ? {} : { parameters }),
  ...(regions === undefined || regions.names.length === 0 ? {} : { regions }),
  ...(rulesOff === undefined || rulesOff.length === 0 ? {} : { rulesOff }),
});

/**
 * Serialises the network, disk and client settings, which affect a run from its start, so that they can be compared.
 */
const surroundingsOf = ({
  clientSettings,
  costs,
  diskMicros,
  disks,
  diskSettings,
  jitterMicros,
  network,
  regions,
}: Scenario): string =>
  JSON.stringify([
    clientSettings ?? {},
    costs ?? {},
    diskMicros ?? null,
    disks ?? {},
    diskSettings ?? {},
    jitterMicros ?? null,
    network ?? {},
    regions ?? null,
  ]);

/**
 * Applies new settings to a scenario. Removes its captions and expectations, and the script entries for nodes that no
 * longer exist. If the run changes from its start, it also removes the entries for specific messages and timers. Rules
 * that are off are then off from the start.
 */
export const applySettingsToScenario = (scenario: Scenario, changes: ScenarioChanges): Scenario => {
  const rest = omitFields(scenario, 'actions', 'narration', 'expectations');
  const next = withoutEmpty({ ...rest, ...changes });
  // These settings change a run from its start, whereas a rule or a parameter changes it only from the point where it
  // first matters.
  const isAnotherRun =
    next.seed !== scenario.seed ||
    next.nodes !== scenario.nodes ||
    next.clients.length !== scenario.clients.length ||
    surroundingsOf(next) !== surroundingsOf(scenario);
  const servers = new Set(Array.from({ length: next.nodes }, (_, place) => `n${place + 1}`));
  for (const { intervention } of scenario.script) {
    if (intervention.kind === 'addNode') servers.add(intervention.node);
  }
  const clients = new Set(next.clients.map((_, place) => `c${place + 1}`));
  const exists = (id: NodeId): boolean => servers.has(id) || clients.has(id);
  return {
    ...next,
    clients: next.clients.map((client) => {
      if (client.prefers === undefined || exists(client.prefers)) return client;
      const { prefers: _prefers, ...others } = client;
      return others;
    }),
    script: scenario.script.filter(
      ({ atMicros, intervention }) =>
        atMicros <= next.untilMicros &&
        !(isAnotherRun && hangsOnTheRun(intervention)) &&
        namedIn(intervention).every((id) =>
          isSelector(id) ? exists(clientIn(id) ?? 'n1') : exists(id),
        ),
    ),
    ...(next.regions === undefined
      ? {}
      : {
          regions: {
            ...next.regions,
            names: next.regions.names.map((region) => ({
              ...region,
              nodes: region.nodes.filter(exists),
            })),
          },
        }),
    ...(next.diskSettings === undefined ? {} : { diskSettings: only(next.diskSettings, exists) }),
    ...(next.disks === undefined ? {} : { disks: only(next.disks, exists) }),
    ...(next.positions === undefined ? {} : { positions: only(next.positions, exists) }),
  };
};
