import {
  type AnyDefinition,
  type AnyEffect,
  type AnyState,
  type EventBase,
  interpret,
  type NodeId,
  type StartInput,
} from '../../../kit/internal.ts';
import { raftParameters } from '../paper.ts';
import type { Entry } from './log.ts';
import type { Message } from './messages.ts';
import { raftDefinition } from './raft.ts';
import { replicate } from './replication.ts';
import type { Node, Raft, Server } from './state.ts';

export { matchIndexOf } from './server.ts';
export type { Durable as RaftDurable } from './state.ts';
export type { Entry as RaftEntry, Message as RaftMessage, Server as RaftServer };

/** An input to an embedded server: a timer, a message, or an entry for the leader to append. */
export type RaftInput =
  | { readonly type: Raft['timer'] }
  | { readonly type: Message['type']; readonly from: NodeId; readonly message: Message }
  | { readonly type: 'propose'; readonly entry: Entry };

const propose = (node: Node, { entry }: { readonly entry: Entry }): void => {
  node.state.log = node.state.log.append(entry);
  replicate(node, node.state.log.length);
};

const { states } = raftDefinition;
// The interpreter erases a definition's types, and the functions below restore them.
const { chart, initialState } = interpret({
  ...raftDefinition,
  states: { ...states, leader: { ...states.leader, propose } },
} as unknown as AnyDefinition);

const defaults = Object.fromEntries(raftParameters.map((each) => [each.name, each.default]));

/** Creates a Raft follower that another node hosts, with the default parameters and all rules on. */
export const createRaftServer = (
  input: Pick<StartInput<Raft>, 'id' | 'peers' | 'durable' | 'incarnation'>,
): Server => initialState({ ...input, rules: {}, parameters: defaults }) as unknown as Server;

/** Runs one of Raft's handlers. The host carries out the effects and applies the committed entries. */
export const stepRaftServer = (
  server: Server,
  event: RaftInput & EventBase,
): { readonly server: Server; readonly effects: readonly AnyEffect[] } => {
  const result = chart
    .get(server.role)
    ?.get(event.type)
    ?.step(server as unknown as AnyState, event, true);
  return result === undefined
    ? { server, effects: [] }
    : { server: result.state as unknown as Server, effects: result.effects };
};
