import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/** The two ends of a link between servers. */
export type ServerLink = readonly [NodeId, NodeId];

/** Lists the topology's server links, or null for a full mesh. */
export const listTopologyLinks = (
  {
    protocol: { neighbours, parameters },
    scenario,
  }: {
    readonly protocol: Pick<Protocol, 'neighbours' | 'parameters'>;
    readonly scenario: Pick<Scenario, 'parameters'>;
  },
  servers: readonly NodeId[],
): readonly ServerLink[] | null => {
  if (neighbours === undefined) return null;
  const values = Object.fromEntries(
    parameters.map((each) => [each.name, scenario.parameters?.[each.name] ?? each.default]),
  );
  const placeOf = new Map(servers.map((id, place) => [id, place]));
  const adjacency = servers.map(
    (id) =>
      [
        id,
        neighbours(
          id,
          servers.filter((other) => other !== id),
          values,
        ),
      ] as const,
  );
  if (adjacency.every(([, others]) => others.length === servers.length - 1)) return null;
  const links = new Map<string, ServerLink>();
  for (const [id, others] of adjacency) {
    for (const other of others) {
      const isFirst = (placeOf.get(id) ?? 0) < (placeOf.get(other) ?? 0);
      const link: ServerLink = isFirst ? [id, other] : [other, id];
      links.set(link.join('>'), link);
    }
  }
  return [...links.values()];
};

const linksByScenario = new WeakMap<
  Scenario,
  { readonly key: string; readonly links: readonly ServerLink[] | null }
>();

/**
 * A cached version of `listTopologyLinks`, which takes quadratic time and changes only with the scenario or the servers.
 */
export const cachedTopologyLinks = (
  run: { readonly protocol: Protocol; readonly scenario: Scenario },
  servers: readonly NodeId[],
): readonly ServerLink[] | null => {
  const key = [run.protocol.id, ...servers].join();
  const cached = linksByScenario.get(run.scenario);
  if (cached?.key === key) return cached.links;
  const links = listTopologyLinks(run, servers);
  linksByScenario.set(run.scenario, { key, links });
  return links;
};
