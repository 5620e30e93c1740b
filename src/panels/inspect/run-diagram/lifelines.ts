import { figureInput, nodeHeading } from '../../../kit/figures/input.ts';
import { inNodeOrder } from '../../../kit/replica/quorum.ts';
import { clusterMembersOf } from '../../../narration/cluster.ts';
import { isServerId, type NodeId } from '../../../sim/data/identifiers.ts';
import type { FigureHeading } from '../../../sim/protocol/figure.ts';
import type { WorldView } from '../../../sim/protocol/world-view.ts';
import type { Run } from '../../../sim/run/run.ts';
import { regionNameOf } from '../../../sim/scenario/regions.ts';
import { findCutOffGroups } from './faults.ts';
import type { RunDiagramColumn } from './model.ts';

/** The largest cluster in which every server gets a lifeline. In a larger one, only the servers that take part do. */
const MAX_IDLE_CLUSTER = 7;
const MAX_VALUE_CHARACTERS = 12;

/** Names a node with its region, and with its role or else its value at the start. */
const describeLifeline = (run: Run, start: WorldView, id: NodeId): FigureHeading => {
  if (!start.nodeIds.includes(id)) return { label: id, node: id, isDown: isServerId(id) };
  const node = start.node(id);
  const nodes = isServerId(id) ? [node] : [];
  const { detail } = nodeHeading({ ...figureInput(run), nodes }, id);
  const state = isServerId(id) && !detail ? run.protocol.describeNode(node.state) : undefined;
  const value = state?.epoch === null && state.value.length <= MAX_VALUE_CHARACTERS && state.value;
  const region = regionNameOf(run.scenario.regions, id);
  return {
    label: id,
    node: id,
    detail: [detail ?? value, region].filter(Boolean).join(', '),
    isDown: node.status !== 'up',
  };
};

/**
 * Lists the diagram's lifelines from top to bottom. The nodes on each side of the first partition are grouped together,
 * with their clients at the top and bottom edges.
 */
export const listLifelines = (
  run: Run,
  start: WorldView,
  columns: readonly RunDiagramColumn[],
): readonly FigureHeading[] => {
  const { servers } = clusterMembersOf(start);
  const active = columns.flatMap(({ marks }) => marks.map(({ node }) => node));
  const idle = servers.length > MAX_IDLE_CLUSTER && active.length > 0 ? [] : servers;
  const cutOff = [findCutOffGroups(start), ...columns.map((each) => each.cutOff)]
    .find((groups) => groups?.length)
    ?.flat();
  const rank = (id: NodeId): number =>
    cutOff?.includes(id) ? 2 + cutOff.indexOf(id) : Number(isServerId(id));
  return inNodeOrder([...new Set([...active, ...idle])])
    .toSorted((a, b) => rank(a) - rank(b))
    .map((id) => describeLifeline(run, start, id));
};
