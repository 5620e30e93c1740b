import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import { nodeDescriptionOf } from './descriptions.ts';

/** A leader and the protocol's name for its role. */
export interface LeadingNode {
  readonly id: NodeId;
  readonly role: string;
}

/** Returns the running leader with the highest epoch among some nodes, by default all; or null. */
export const currentLeader = (
  { world, protocol }: Pick<Run, 'world' | 'protocol'>,
  among: readonly NodeId[] = world.nodeIds,
): LeadingNode | null => {
  let leading: LeadingNode | null = null;
  let latest = Number.NEGATIVE_INFINITY;
  for (const id of among) {
    const { kind, status, state } = world.node(id);
    if (kind !== 'server' || status !== 'up') continue;
    const { leads, role, epoch } = nodeDescriptionOf(protocol, state);
    if (!leads || (epoch ?? 0) <= latest) continue;
    latest = epoch ?? 0;
    leading = { id, role };
  }
  return leading;
};

/** Returns the running server to which the protocol directs reads, such as a chain's tail; or null. */
export const currentReadServer = (
  { world, protocol }: Pick<Run, 'world' | 'protocol'>,
  among: readonly NodeId[] = world.nodeIds,
): NodeId | null =>
  among
    .map((id) => world.node(id))
    .filter(({ kind, status }) => kind === 'server' && status === 'up')
    .map(({ id, state }) => ({ id, description: nodeDescriptionOf(protocol, state) }))
    .filter(({ description }) => description.servesReads)
    .sort((one, other) => (other.description.epoch ?? 0) - (one.description.epoch ?? 0))[0]?.id ??
  null;
