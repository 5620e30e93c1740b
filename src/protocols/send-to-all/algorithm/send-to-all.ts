import {
  defineNode,
  executeRead,
  executeWrite,
  isReadOperation,
  isSameRequest,
  type NodeContext,
  type NodeId,
  type OperationResult,
  type ReadOrWrite,
  type RequestId,
  readsAndWrites,
  type ServerState,
  SharedList,
  type StartInput,
  sampleValue,
  type WriteExecution,
  type WriteOperation,
  withChanges,
  withEntry,
} from '../../../kit/internal.ts';
import type { Parameters, RuleId } from '../paper.ts';
import { note } from '../teaching/notes.ts';

/** A client's write. */
interface Write {
  readonly request: RequestId;
  readonly operation: WriteOperation;
}
/** A write broadcast by the replica that received it from the client. */
export interface Relay extends Write {
  readonly type: 'relay';
  /** The sender's result of random() or now(); null if each replica evaluates it. */
  readonly drawn: string | null;
}
/** An executed write. `first` is the replica that received it from the client. */
export interface Executed extends Write, WriteExecution {
  readonly first: NodeId;
}

export interface State {
  /** The durable log of writes, in execution order. */
  executed: SharedList<Executed>;
  /** The state after applying the log. */
  values: ReadonlyMap<string, string>;
  /** The highest executed sequence number of each client, which spares new requests a search of the log. */
  highestSequence: ReadonlyMap<NodeId, number>;
}

/** The types of a send-to-all node. */
export interface SendToAll {
  readonly state: State;
  readonly message: Relay;
  readonly timer: never;
  readonly parameters: Parameters;
  readonly rule: RuleId;
  readonly role: 'replica';
  readonly durable: 'executed';
}
type Node = NodeContext<SendToAll>;
/** A replica's state as monitors and views see it. */
export type Replica = ServerState<SendToAll>;

/** Applies an executed write to the volatile state. */
const applyWrite = (state: State, done: Executed): void => {
  const { client, sequence } = done.request;
  const highest = Math.max(sequence, state.highestSequence.get(client) ?? 0);
  state.values = withChanges(state.values, done.changes);
  state.highestSequence = withEntry(state.highestSequence, client, highest);
};

/** Rebuilds the state by replaying the log on disk. */
const initialState = ({ durable }: StartInput<SendToAll>): State => {
  const executed = durable?.executed ?? SharedList.of<Executed>();
  const state: State = { executed, values: new Map(), highestSequence: new Map() };
  for (const done of executed) applyWrite(state, done);
  return state;
};

const execute = (
  node: Node,
  { operation, request }: Write,
  first: NodeId,
  sample: string,
): OperationResult => {
  const { state } = node;
  const execution = executeWrite(state.values, operation, sample);
  const done: Executed = { ...execution, request, operation, first };
  state.executed = state.executed.append(done);
  applyWrite(state, done);
  note(node, first === node.id ? 'execute-and-relay' : 'execute-relayed', { done });
  return execution.result;
};

/** Returns the result of a request that was already executed, or undefined for a new one. */
const resultOf = (node: Node, request: RequestId): OperationResult | undefined => {
  const { executed, highestSequence } = node.state;
  const isNew = request.sequence > (highestSequence.get(request.client) ?? 0);
  if (isNew || !node.ruleEnabled('send-to-all/execute-once')) return undefined;
  for (let index = executed.length - 1; index >= 0; index--) {
    const write = executed.at(index);
    if (write !== undefined && isSameRequest(write.request, request)) return write.result;
  }
  return undefined;
};

/** A replica, which serves every request locally and does not wait for the others. */
export const sendToAllNode = defineNode<SendToAll>({
  id: 'send-to-all',
  // The log grows with every write, so checking each step for changes would be slow.
  updates: 'immutable',
  initialState,
  serves: readsAndWrites,
  durable: { executed: 'send-to-all/store-before-answering' },
  states: {
    replica: {
      request(node, event) {
        const { request } = event.message;
        const operation = event.message.operation as ReadOrWrite; // `serves` admits no other kinds
        const known = resultOf(node, request);
        if (known !== undefined) {
          note(node, 'recognise-retry', request);
          return node.reply(request, { kind: 'ok', result: known });
        }
        if (isReadOperation(operation)) {
          const result = executeRead(node.state.values, operation);
          note(node, 'read-locally');
          return node.reply(request, { kind: 'ok', result });
        }
        const sample = sampleValue(operation, event);
        const result = execute(node, { operation, request }, node.id, sample);
        const isRelayed = node.parameters.samples === 'once' && operation.kind === 'sample';
        node.broadcast({ type: 'relay', request, operation, drawn: isRelayed ? sample : null });
        node.reply(request, { kind: 'ok', result });
      },
      relay(node, event) {
        const { from, message } = event;
        if (resultOf(node, message.request) !== undefined)
          return note(node, 'ignore-duplicate', message.request);
        // Writes are executed in order of arrival, which can differ between replicas.
        execute(node, message, from, message.drawn ?? sampleValue(message.operation, event));
      },
    },
  },
});
