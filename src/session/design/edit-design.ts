/* The changes that a learner can make to a design. Servers are named by their index. */

import { DESIGN_OPTIONS, modesOfDesign } from '../../course/design/design-options.ts';
import {
  DESIGN_SIZES,
  type DesignProtocol,
  type LearnerDesign,
} from '../../course/design/problem.ts';
import type { WorldRegion } from '../../sim/scenario/world-regions.ts';

/**
 * Returns the number of servers at the end of a design's list that store no data: 1 for a chain's master or a
 * controller, and otherwise 0.
 */
export const countNonStorageServers = (design: LearnerDesign): number =>
  Number(
    design.protocol === 'chain-replication' ||
      modesOfDesign(design).some(
        ({ name, value }) => name === 'failover' && value === 'controller',
      ),
  );

/**
 * Adds a replica after the other replicas, but before any master or controller, which must stay last to keep its
 * region.
 */
export const addDesignServer = (design: LearnerDesign, region: WorldRegion): LearnerDesign => {
  const { servers } = design;
  return servers.length >= DESIGN_SIZES.maximum
    ? design
    : {
        ...design,
        servers: servers.toSpliced(servers.length - countNonStorageServers(design), 0, region),
      };
};

/**
 * Removes a server, unless the design is at its minimum size. Server names have no gaps, so the last server takes the
 * freed name and the others keep theirs. If the protocol's roles follow the order of names, the later servers move up
 * instead.
 */
export const removeDesignServer = (
  design: LearnerDesign,
  index: number,
  leaderIndex = -1,
): LearnerDesign => {
  const { servers } = design;
  if (servers.length <= DESIGN_SIZES.minimum) return design;
  if (DESIGN_OPTIONS[design.protocol].roles === 'order')
    return { ...design, servers: servers.toSpliced(index, 1) };
  // Keep the winner of the first election at its index and in its region. Otherwise building the design would rename
  // every server.
  const heir = servers.findLastIndex((region, at) => at !== index && region === servers[index]);
  const gap = index === leaderIndex && heir >= 0 ? heir : index;
  const donor = servers.findLastIndex((_, at) => at === gap || at !== leaderIndex);
  const left = servers.toSpliced(gap, 1, ...servers.slice(donor, donor + 1)).toSpliced(donor, 1);
  const leader = gap === leaderIndex && (left[gap] ?? left.at(-1));
  return { ...design, servers: left, ...(leader && { leader }) };
};

/** Moves a server to a region. If it is the first leader, it stays the leader there. */
export const moveServerToRegion = (
  design: LearnerDesign,
  index: number,
  region: WorldRegion,
  isLeader: boolean,
): LearnerDesign => ({
  ...design,
  servers: design.servers.with(index, region),
  ...(isLeader && DESIGN_OPTIONS[design.protocol].roles === 'leader' && { leader: region }),
});

/** Moves a server to another index in the design's list. */
export const reorderServer = (design: LearnerDesign, from: number, to: number): LearnerDesign => ({
  ...design,
  servers: design.servers
    .toSpliced(from, 1)
    .toSpliced(to, 0, ...design.servers.slice(from, from + 1)),
});

/** Removes the last replicas, or adds each new one to whichever region in use has the fewest servers. */
export const resizeDesign = (design: LearnerDesign, size: number): LearnerDesign => {
  const { servers } = design;
  const countIn = (region: WorldRegion): number => servers.filter((each) => each === region).length;
  const [emptiest = 'virginia'] = servers.toSorted((a, b) => countIn(a) - countIn(b));
  const next =
    size > servers.length
      ? addDesignServer(design, emptiest)
      : removeDesignServer(design, servers.length - 1 - countNonStorageServers(design));
  return size === servers.length || next === design ? design : resizeDesign(next, size);
};

/** Changes the protocol, in its default modes. The servers stay where they are, and the leader's region comes first. */
export const changeProtocol = (design: LearnerDesign, protocol: DesignProtocol): LearnerDesign => {
  if (protocol === design.protocol) return design;
  const leader = design.leader ? design.servers.indexOf(design.leader) : 0;
  return { protocol, modes: {}, servers: reorderServer(design, Math.max(0, leader), 0).servers };
};
