import {
  type NodeDescription,
  type NodeState,
  starTopology,
  type Topology,
  type TopologyInput,
} from '../../../kit/internal.ts';

/** Builds a topology with a star round each running leader. A side of a partition that has no leader keeps its mesh. */
export const leaderStars =
  (describeNode: (state: NodeState) => NodeDescription) =>
  (cluster: TopologyInput): Topology | null => {
    const running = cluster.servers.filter(({ status }) => status !== 'down');
    const leaders = running.filter(({ state }) => describeNode(state).leads);
    const stars = starTopology(cluster, (server) => leaders.includes(server));
    const meshes = (cluster.sides ?? [])
      .filter((side) => !leaders.some(({ id }) => side.includes(id)))
      .map((side) => running.flatMap(({ id }) => (side.includes(id) ? id : [])))
      .flatMap((side) =>
        side.flatMap((from, index) => side.slice(index + 1).map((to) => [from, to] as const)),
      );
    return stars && { ...stars, edges: [...stars.edges, ...meshes] };
  };
