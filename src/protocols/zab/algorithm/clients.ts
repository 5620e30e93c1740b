import { isReadOperation, isSameRequest, type ReadOrWrite } from '../../../kit/internal.ts';
import { note } from '../teaching/notes.ts';
import { serveClients } from './delivery.ts';
import { compareZxids, lastZxid, type Zxid } from './history.ts';
import { proposeWrite } from './leader.ts';
import { type Node, type On, prefixOf } from './state.ts';

/** The operations that clients can request. */
export const zabOperations = ['put', 'get', 'cas', 'append', 'delete'] as const;

/** Tells a client to try another server. */
export const refuseRequest = (node: Node, { message }: On<'request'>): void =>
  node.redirect(message.request, []);

/** Serves a read locally, and passes a write or a sync to the leader. */
export const serveRequest = (node: Node, { message }: On<'request'>): void => {
  const { state } = node;
  const { request } = message;
  const { currentEpoch: epoch, delivered, history, vote } = state;
  const operation = message.operation as ReadOrWrite; // `serves` rejects other operations
  const seen = message.token as Zxid | undefined; // every reply carries a zxid
  const own = lastZxid(history, delivered);
  if (
    seen !== undefined &&
    compareZxids(seen, own) > 0 &&
    node.ruleEnabled('zab/check-client-zxid')
  ) {
    note(node, 'refuse-client', { client: request.client, seen, own });
    return node.redirect(request, []);
  }
  const previous = state.pending.find((each) => each.request.client === request.client);
  if (previous !== undefined && previous.request.sequence > request.sequence) return;
  const isLeader = node.role === 'leading';
  const syncPoint = isLeader ? history.length : null;
  const readAfter = node.parameters.syncBeforeRead ? syncPoint : 0;
  state.pending = [
    ...state.pending.filter((each) => each !== previous),
    { request, operation, readAfter },
  ];
  if (isReadOperation(operation)) {
    if (readAfter === null) node.send(vote.leader, { type: 'sync', epoch, request });
  } else if (isLeader) proposeWrite(node, request, operation);
  else {
    node.send(vote.leader, { type: 'forward', epoch, request, operation });
    note(node, 'forward');
  }
  serveClients(node);
};

/** Proposes a write that a follower received. */
export const proposeForwarded = (node: Node, { message }: On<'forward'>): void =>
  proposeWrite(node, message.request, message.operation);

/** Reports the leader's last proposal. No quorum is involved, so a deposed leader answers too. */
export const answerSync = (node: Node, { from, message: { request } }: On<'sync'>): void =>
  node.send(from, { type: 'synced', request, ...prefixOf(node.state) });

/** Lets a read proceed once the leader's last proposal is delivered. */
export const releaseRead = (node: Node, { message }: On<'synced'>): void => {
  const { state } = node;
  state.pending = state.pending.map((each) =>
    isSameRequest(each.request, message.request) ? { ...each, readAfter: message.length } : each,
  );
  serveClients(node);
};
