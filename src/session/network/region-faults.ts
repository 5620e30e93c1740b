import { clusterMembersOf } from '../../narration/cluster.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import { regionNameOf } from '../../sim/scenario/regions.ts';
import { isDown } from '../actions/request-routing.ts';
import type { Session } from '../store.ts';
import { partitionNodes } from './create-partition.ts';

/** A fault that hits a whole region, as a menu's item. */
interface RegionFault {
  readonly label: string;
  readonly detail: string;
  readonly onSelect: () => void;
}

const groupByRegion = ({ scenario: { regions } }: Run, ids: readonly NodeId[]) =>
  [...new Set(ids.flatMap((id) => regionNameOf(regions, id) ?? []))].map((name) => ({
    name,
    nodes: ids.filter((id) => regionNameOf(regions, id) === name),
  }));

/**
 * Returns a menu item for each region that still has a link to another. It cuts off that region's servers and clients.
 */
export const regionPartitionChoices = (run: Run, session: Session): readonly RegionFault[] => {
  const { clients, servers } = clusterMembersOf(run.world);
  return groupByRegion(run, [...servers, ...clients])
    .filter(({ nodes }) =>
      servers.some((to) => !nodes.includes(to) && nodes.some((from) => !run.world.isCut(from, to))),
    )
    .map(({ name, nodes }) => ({
      label: `Cut off ${name}`,
      detail: nodes.join(', '),
      onSelect: () => partitionNodes(new Set(nodes), session),
    }));
};

/** Returns a menu item for each region, which crashes its running servers as one undo step. */
export const regionCrashChoices = (run: Run, session: Session): readonly RegionFault[] =>
  groupByRegion(
    run,
    clusterMembersOf(run.world).servers.filter((id) => !isDown(run.world, id)),
  ).map(({ name, nodes }) => ({
    label: `Crash ${name}`,
    detail: nodes.join(', '),
    onSelect: () => session.interveneAll(nodes.map((node) => ({ kind: 'kill', node }))),
  }));

/**
 * Returns a menu item for each region, which destroys its servers and their disks as one undo step. The region's
 * clients keep running.
 */
export const regionDestructionChoices = (run: Run, session: Session): readonly RegionFault[] =>
  groupByRegion(
    run,
    clusterMembersOf(run.world).servers.filter((id) => !run.world.node(id).isDestroyed),
  ).map(({ name, nodes }) => ({
    label: `Destroy ${name}`,
    detail: nodes.join(', '),
    onSelect: () =>
      session.interveneAll(nodes.map((node) => ({ kind: 'kill', node, destroys: true }))),
  }));
