import {
  defineNode,
  done,
  type EventOf,
  found,
  including,
  inNodeOrder,
  type NodeId,
  operationIdOf,
  type StateHandlers,
  unlessChosen,
  withBlanks,
  withEntry,
  withoutEntry,
} from '../../../kit/internal.ts';
import { note } from '../teaching/notes.ts';
import { blanks } from './blanks.ts';
import { type Abd, copyOf, type Node, type Operation, quorumSize } from './state.ts';
import { type Copy, isLater, isSame, type Timestamp } from './timestamps.ts';

/*
 * The ABD register. Every server stores a timestamped value for each key. The server that receives a
 * request coordinates two phases, each of which needs a majority.
 */

/** Stores a version if it is newer than the replica's own. */
const storeIfNewer = (node: Node, key: string, copy: Copy): void => {
  const own = copyOf(node.state, key);
  const { stamp } = copy;
  const isOld = node.ruleEnabled('abd/newer-wins')
    ? blanks.oldVersion(node, !isLater(stamp, own.stamp), { key, stamp })
    : isSame(stamp, own.stamp);
  const stamps = { received: stamp, own: own.stamp };
  if (isOld) return note(node, 'keep-own', stamps);
  node.state.copies = withEntry(node.state.copies, key, copy);
  note(node, 'store-newer', stamps);
};

const setOperation = (node: Node, operation: Operation): void => {
  const name = operationIdOf(operation.request);
  node.state.operations = withEntry(node.state.operations, name, operation);
};

/** Returns the replicas that have not replied in the current phase. */
const pendingReplicas = (node: Node, { answered }: Operation): readonly NodeId[] =>
  node.peers.filter((peer) => !answered.includes(peer));

const sendPhase = (node: Node, operation: Operation): void => {
  const { copy, key, phase, request } = operation;
  const name = operationIdOf(request);
  node.sendAll(
    pendingReplicas(node, operation),
    phase === 'query'
      ? { type: 'query', operation: name, key }
      : { type: 'record', operation: name, key, copy },
  );
};

/** Starts phase 2, storing the version locally first. */
const startStorePhase = (node: Node, operation: Operation, copy: Copy): void => {
  storeIfNewer(node, operation.key, copy);
  const recording = { ...operation, phase: 'record', answered: [node.id], copy } as const;
  sendPhase(node, recording);
  advance(node, recording);
};

/** Completes an operation and replies to its client. */
const complete = (node: Node, operation: Operation): void => {
  const { copy, request, write } = operation;
  node.state.ended = operation;
  node.state.operations = withoutEntry(node.state.operations, operationIdOf(request));
  node.reply(request, write === undefined ? found(copy.value) : done);
  if (node.state.operations.size > 0) return;
  node.cancelTimer('resendDue');
  node.become('replica');
};

/** Ends the query phase: a write picks its timestamp, and a read writes back what it found. */
const finishQuery = (node: Node, operation: Operation): void => {
  const { copy, isUnanimous, key } = operation;
  const mayWriteBack = node.ruleEnabled('abd/write-back');
  if (operation.write !== undefined) {
    // This server may have timestamped another write since the query began.
    const own = copyOf(node.state, key);
    const { stamp } = isLater(own.stamp, copy.stamp) ? own : copy;
    write(node, operation, blanks.latestTimestamp(node, stamp, operation));
  } else if (mayWriteBack && isUnanimous && node.parameters.shortReads) {
    note(node, 'skip-write-back', { operation });
    complete(node, operation);
  } else if (mayWriteBack && blanks.writeBack(node, true, operation)) {
    note(node, 'read-recorded', { operation });
    startStorePhase(node, operation, copy);
  } else {
    note(node, 'return-without-write-back', { operation });
    complete(node, operation);
  }
};

/** Moves to the next phase, or completes the operation, once a quorum has replied. */
const advance = (node: Node, operation: Operation): void => {
  const { answered, phase } = operation;
  const quorum = quorumSize(node.state);
  setOperation(node, operation);
  const isEnough = phase === 'query' ? blanks.enoughValues : blanks.enoughAcks;
  if (!isEnough(node, answered.length >= quorum, operation))
    return note(node, phase === 'query' ? 'await-values' : 'await-acks', { operation, quorum });
  if (phase === 'query') return finishQuery(node, operation);
  note(node, 'completed', { operation, quorum });
  complete(node, operation);
};

/** Assigns the timestamp after `latest` to a write and starts phase 2. */
const write = (node: Node, operation: Operation, latest: Timestamp): void => {
  const { client, sequence } = operation.request;
  node.state.written = withEntry(node.state.written, client, sequence);
  // The local copy is updated immediately, so this timestamp is never reused.
  const next = { count: latest.count + 1, writer: node.id };
  const stamp = blanks.newTimestamp(node, next, { key: operation.key, stamp: latest });
  note(node, 'write-recorded', { operation, stamp });
  startStorePhase(node, operation, { stamp, value: operation.write ?? null });
};

/** Starts an operation. A single writer skips phase 1. */
const onRequest = (node: Node, { message }: EventOf<Abd, 'request'>): void => {
  const { operation, request } = message;
  if (operation.kind !== 'put' && operation.kind !== 'get' && operation.kind !== 'delete') return;
  const { key } = operation;
  const isRead = operation.kind === 'get';
  const isSingleWriter = node.parameters.writers === 'one';
  const first = inNodeOrder([node.id, ...node.peers])[0] ?? node.id;
  if (!isRead && isSingleWriter && first !== node.id) {
    node.redirect(request, [first]);
    note(node, 'redirect');
    return;
  }
  const { client, sequence } = request;
  const written = node.state.written.get(client) ?? 0;
  const open = [...node.state.operations.values()].find((each) => each.request.client === client);
  // Ignore duplicates and requests that the client has abandoned.
  if (written > sequence || (open?.request.sequence ?? 0) >= sequence)
    return note(node, 'ignore-request');
  // A client has one request at a time, so a new one supersedes the old.
  if (open !== undefined)
    node.state.operations = withoutEntry(node.state.operations, operationIdOf(open.request));
  if (node.role === 'replica') node.setTimer('resendDue', node.parameters.resend);
  node.become('coordinator');
  const copy = copyOf(node.state, key);
  const value = operation.kind === 'put' ? operation.value : null;
  const begun: Operation = {
    request,
    key,
    copy,
    write: isRead ? undefined : value,
    phase: 'query',
    answered: [node.id],
    isUnanimous: true,
  };
  if (written === sequence) {
    // This write already has a timestamp. Propagating the local copy, which is at least as new, completes it.
    note(node, 'repeat-write', { operation: begun });
    startStorePhase(node, begun, copy);
  } else if (!isRead && (isSingleWriter || !node.ruleEnabled('abd/query-first'))) {
    write(node, begun, copy.stamp);
  } else {
    note(node, 'query', { operation: begun });
    sendPhase(node, begun);
    advance(node, begun);
  }
};

/** Retransmits, because links can lose messages here. */
const onResendDue = (node: Node): void => {
  const operations = [...node.state.operations.values()];
  for (const operation of operations) {
    sendPhase(node, operation);
    if (!operation.wasResent) setOperation(node, { ...operation, wasResent: true });
  }
  const missing = [...new Set(operations.flatMap((each) => pendingReplicas(node, each)))];
  note(node, 'asked-again', { missing });
  // The timer is shared, so an operation may have only just begun at its first retransmission.
  const operation = operations.find(({ wasResent }) => wasResent);
  if (operation)
    note(node, 'no-quorum', { id: node.id, operation, quorum: quorumSize(node.state) });
  node.setTimer('resendDue', node.parameters.resend);
};

/** Decides what survives a restart. The original keeps exactly what it has read from the disk. */
const restoreState = (node: Node): void => {
  for (const [key, copy] of node.readonlyState.copies) {
    const stamp = blanks.restartTimestamp(node, copy.stamp, { key });
    if (stamp !== copy.stamp)
      node.state.copies = withEntry(node.state.copies, key, { ...copy, stamp });
  }
};

/** Every server answers both phases, even while it coordinates operations of its own. */
const replica: StateHandlers<Abd> = {
  query(node, { from, message: { key, operation } }) {
    const copy = copyOf(node.state, key);
    node.send(from, { type: 'queryReply', operation, copy });
    note(node, 'report', { key, copy });
  },
  record(node, { from, message: { copy, key, operation } }) {
    storeIfNewer(node, key, copy);
    // An outdated version is acknowledged too, because the replica holds a newer one.
    if (unlessChosen(node.state, 'acknowledges', true))
      node.send(from, { type: 'recordAck', operation, stamp: copy.stamp });
  },
};

/** An ABD replica, which also acts as coordinator while it has requests in progress. */
export const abdNode = defineNode<Abd>({
  ...withBlanks(blanks),
  id: 'abd',
  // Model checking runs these handlers very often, so they replace maps instead of changing them.
  updates: 'immutable',
  initialState: () => ({
    copies: new Map(),
    written: new Map(),
    operations: new Map(),
    ended: null,
  }),
  serves: ['put', 'get', 'delete'],
  durable: { copies: 'abd/store-first', written: 'along' },
  start: restoreState,
  states: {
    replica: {
      ...replica,
      request: [onRequest, { replica: 'is the only replica', coordinator: 'receives request' }],
    },
    coordinator: {
      ...replica,
      request: [onRequest, { coordinator: 'receives request', replica: 'majority replies' }],
      queryReply: [
        (node, { from, message }) => {
          const operation = node.state.operations.get(message.operation);
          if (operation?.phase !== 'query' || operation.answered.includes(from)) return;
          const { answered, copy, isUnanimous } = operation;
          const [received, best] = [message.copy.stamp, copy.stamp];
          const isNewer = blanks.newerReply(node, isLater(received, best), { received, best });
          advance(node, {
            ...operation,
            answered: including(answered, from),
            copy: isNewer ? message.copy : copy,
            isUnanimous: isUnanimous && isSame(received, best),
          });
        },
        { replica: 'majority replies' },
      ],
      recordAck: [
        (node, { from, message }) => {
          const operation = node.state.operations.get(message.operation);
          if (operation?.phase !== 'record' || !isSame(operation.copy.stamp, message.stamp)) return;
          if (operation.answered.includes(from)) return;
          advance(node, { ...operation, answered: including(operation.answered, from) });
        },
        { replica: 'majority replies' },
      ],
      resendDue: onResendDue,
    },
  },
});
