import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/** The server beside which each client is drawn. */
export type ClientHomeServers = ReadonlyMap<NodeId, NodeId>;

/**
 * Returns each client's home server: its preferred one, unless its region or a partition in the
 * scenario's own script puts it with other servers. Earlier partitions take precedence.
 */
export const clientHomeServers = (
  { clients, regions, script }: Pick<Scenario, 'clients' | 'regions' | 'script'>,
  servers: readonly NodeId[],
): ClientHomeServers => {
  const groups = [
    ...(regions?.names ?? []).map(({ nodes }) => nodes),
    ...script.flatMap(({ intervention }) =>
      intervention.kind === 'partition' ? intervention.groups : [],
    ),
  ];
  return new Map(
    clients.flatMap(({ prefers }, index) => {
      const id = `c${index + 1}`;
      const nearby = groups.reduce((kept, group) => {
        const together = group.includes(id) ? kept.filter((each) => group.includes(each)) : [];
        return together.length > 0 ? together : kept;
      }, servers);
      const home = nearby.find((each) => each === prefers) ?? nearby[index % nearby.length];
      return home === undefined ? [] : [[id, home] as const];
    }),
  );
};
