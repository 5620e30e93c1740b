/**
 * A step that a crash kept from the disk does not count. If a coordinator decides to commit and crashes while it logs
 * that, its last state says "committed", but nobody was told and a restart finds no decision.
 */
import type { EventRecord } from '../run/record.ts';
import type { NodeView } from './world-view.ts';

/** Returns a node that is down as it was before its unsaved steps, and any other node as it is. */
export const withoutUnsavedSteps = (node: NodeView): NodeView => {
  const last = node.unsaved?.at(-1);
  return node.status === 'down' && last?.incarnation === node.incarnation
    ? { ...node, state: last.before }
    : node;
};

/**
 * Returns whether a crash has erased every trace of a step. A step that sent a message without waiting for the disk
 * still counts, because another node may have received it.
 */
export const isErased = (
  nodes: readonly Pick<NodeView, 'id' | 'unsaved'>[],
  { index, kind, node, sent }: EventRecord,
): boolean =>
  kind !== 'diskDone' &&
  sent.length === 0 &&
  nodes.some(
    ({ id, unsaved }) =>
      id === node &&
      unsaved?.some(({ fromEvent, untilEvent }) => fromEvent <= index && index < untilEvent),
  );
