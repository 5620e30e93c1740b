import {
  cachedTopologyLinks,
  clusterMembersOf,
  connectedComponents,
  currentLeader,
  cutLinksOf,
} from '../../narration/cluster.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import { withoutPartialServerGroups } from './server-groups.ts';

/** A side of a partition, and the server that takes requests there. */
export interface PartitionSideWithServer {
  readonly servers: readonly NodeId[];
  /** The side's leader, or else its first running server. */
  readonly target: NodeId;
}

/** Lists the sides of the current partition that have a running server. A cluster without a partition has one side. */
export const sidesWithRunningServer = (run: Run): readonly PartitionSideWithServer[] => {
  const { world, protocol } = run;
  const members = clusterMembersOf(world);
  const links = cachedTopologyLinks(run, members.servers);
  return connectedComponents(members, cutLinksOf(world, members), links).flatMap(({ servers }) => {
    const running = servers.filter((id) => world.node(id).status === 'up');
    const target = currentLeader({ world, protocol }, running)?.id ?? running[0];
    return target === undefined ? [] : [{ servers, target }];
  });
};

/** A partition that the toolbar offers. */
export interface PresetPartition {
  readonly label: string;
  /** The servers that the partition separates from the rest. */
  readonly servers: readonly NodeId[];
}

/**
 * Returns the largest minority of consecutive servers that starts at `index`, wrapping around. Consecutive servers are
 * neighbours on the stage, so a single line separates them from the rest.
 */
const minorityFrom = (servers: readonly NodeId[], index: number): readonly NodeId[] => {
  const arc = [...servers, ...servers].slice(index, index + Math.ceil(servers.length / 2) - 1);
  return servers.filter((id) => arc.includes(id));
};

/** Returns a largest minority of servers that includes the leader. It is empty if there is no leader. */
export const minorityWithLeader = (run: Run): readonly NodeId[] => {
  const { servers } = clusterMembersOf(run.world);
  const leader = currentLeader(run);
  return leader === null ? [] : minorityFrom(servers, servers.indexOf(leader.id));
};

/** Lists the instructive ways to partition the cluster, each once, given the selected server if any. */
export const presetPartitions = (run: Run, selected: NodeId | null): readonly PresetPartition[] => {
  const { servers } = clusterMembersOf(run.world);
  const leader = currentLeader(run);
  const role = leader?.role.toLowerCase();
  const followers = servers.filter((id) => id !== leader?.id);
  const minority = Math.ceil(servers.length / 2) - 1;
  const running = servers.filter((id) => run.world.node(id).status !== 'down');
  const single =
    running.find((id) => id === selected) ?? (leader === null ? running[0] : undefined);
  const leaderIndex = leader === null ? -1 : servers.indexOf(leader.id);
  const last = followers.slice(followers.length - minority);
  const isContiguous = servers.indexOf(last[0] ?? '') > leaderIndex;
  const half = withoutPartialServerGroups(run, servers, servers.slice(servers.length / 2));
  const choices: readonly (PresetPartition | false)[] = [
    leader !== null && { label: `Isolate the ${role}`, servers: [leader.id] },
    single !== undefined && { label: `Isolate ${single}`, servers: [single] },
    leader !== null && {
      label: `Put the ${role} in a minority`,
      servers: minorityWithLeader(run),
    },
    {
      label: 'Split off a minority',
      servers: withoutPartialServerGroups(
        run,
        servers,
        isContiguous ? last : minorityFrom(servers, leaderIndex + 1),
      ),
    },
    servers.length > 2 &&
      2 * half.length === servers.length && {
        label: 'Split in half',
        servers: half,
      },
  ];
  return choices
    .filter((choice) => choice !== false)
    .filter(
      (choice, index, all) =>
        choice.servers.length > 0 &&
        choice.servers.length < servers.length &&
        all.findIndex((each) => `${each.servers}` === `${choice.servers}`) === index,
    );
};
