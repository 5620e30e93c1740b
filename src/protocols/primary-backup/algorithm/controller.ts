import { type EventOf, type NodeId, withEntry } from '../../../kit/internal.ts';
import { note } from '../teaching/notes.ts';
import type { Metadata, Node, PrimaryBackup, View } from './state.ts';

/** Whether this server is configured as the controller. */
export const isController = (node: View): boolean => node.readonlyState.controller === node.id;

/** Gives replicas a whole timeout to renew their sessions with a restarted controller. */
export const awaitSessions = (node: Node): void =>
  node.setTimer('sessionDue', node.parameters.failureTimeout);

/** Stores the next version of the metadata and sends it to the replicas. */
const publish = (node: Node, changed: Metadata): Metadata => {
  const metadata = { ...changed, version: changed.version + 1 };
  node.state.metadata = metadata;
  node.state.epoch = metadata.epoch;
  node.state.primary = metadata.primary;
  node.broadcast({ type: 'metadata', ...metadata });
  return metadata;
};

/** Renews a replica's session and resends metadata that it has missed. */
export const recordSession = (
  node: Node,
  { from, message }: EventOf<PrimaryBackup, 'session'>,
): void => {
  const { state } = node;
  const { metadata } = state;
  if (metadata === null) return;
  state.heardAtMicros = withEntry(state.heardAtMicros, from, node.now);
  // A restarted primary has forgotten its ISR proposal. A new epoch invalidates any copy in flight.
  const hasResigned =
    from === metadata.primary && message.epoch === metadata.epoch && !message.leads;
  // A replica is ahead only if the controller has lost its disk.
  const isAhead = message.epoch > metadata.epoch || message.version > metadata.version;
  if (hasResigned || isAhead) {
    const epoch = Math.max(message.epoch, metadata.epoch) + 1;
    const version = Math.max(message.version, metadata.version);
    publish(node, { ...metadata, epoch, version });
    note(node, 'renew-epoch', { epoch, from });
  } else if (message.version !== metadata.version) {
    node.send(from, { type: 'metadata', ...metadata });
  }
};

/** Accepts an ISR proposal only if it is based on the current epoch and version. */
export const alterIsr = (
  node: Node,
  { message: { epoch, isr, version } }: EventOf<PrimaryBackup, 'alterIsr'>,
): void => {
  const { metadata } = node.state;
  if (metadata?.epoch !== epoch || metadata.version !== version) return;
  note(
    node,
    isr.length < metadata.isr.length ? 'shrink-isr' : 'change-isr',
    publish(node, { ...metadata, isr }),
  );
};

/** Replaces a primary whose session has expired. The controller never compares logs. */
export const checkSessions = (node: Node): void => {
  const { state, now, parameters } = node;
  // Setting the clock back must not extend a session.
  for (const [id, atMicros] of state.heardAtMicros)
    if (atMicros > now) state.heardAtMicros = withEntry(state.heardAtMicros, id, now);
  const { heardAtMicros, metadata } = state;
  node.setTimer('sessionDue', parameters.heartbeatInterval);
  const isLive = (id: NodeId | null): boolean =>
    id !== null && now - (heardAtMicros.get(id) ?? -Infinity) < parameters.failureTimeout;
  if (metadata === null || isLive(metadata.primary)) return;
  const next = { ...metadata, epoch: metadata.epoch + 1 };
  const isr = metadata.isr.filter(isLive);
  const [clean] = isr;
  const unclean = parameters.uncleanElection ? state.order.find(isLive) : undefined;
  if (clean !== undefined) {
    note(node, 'elect-clean', publish(node, { ...next, primary: clean, isr }));
  } else if (unclean !== undefined) {
    note(node, 'elect-unclean', publish(node, { ...next, primary: unclean, isr: [unclean] }));
  } else if (metadata.primary !== null) {
    note(node, 'elect-none', publish(node, { ...next, primary: null }));
  }
};
