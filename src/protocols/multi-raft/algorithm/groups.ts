import { type NodeId, randomInRange, withEntry } from '../../../kit/internal.ts';
import {
  createRaftServer,
  type RaftDurable,
  type RaftInput,
  type RaftMessage,
  stepRaftServer,
} from '../../raft/algorithm/embedded.ts';
import { note } from '../teaching/notes.ts';
import { type KeyRange, withRoute } from './ranges.ts';
import { type Envelope, groupsLedBy, type Node } from './state.ts';

/** A Raft message that has not been sent yet. */
export type Outgoing = readonly [to: NodeId, envelope: Envelope];

/** The notes of Raft that matter most here, by ID. */
const electionNotes: Readonly<Record<string, 'campaign' | 'elected' | 'step-down'>> = {
  'start-election': 'campaign',
  elected: 'elected',
  'step-down': 'step-down',
};

const resetElectionDeadline = (node: Node, group: string): void => {
  const { electionTimeout } = node.parameters;
  const deadline = node.now + randomInRange(node.random(), [electionTimeout, 2 * electionTimeout]);
  node.state.electionDeadlines = withEntry(node.state.electionDeadlines, group, deadline);
};

/** Starts the server's replica of a range. The preferred leader, if any, campaigns at its next tick. */
export const startReplica = (node: Node, range: KeyRange, preferred: NodeId | undefined): void => {
  const { id, incarnation, state } = node;
  const { group, members } = range;
  const peers = members.filter((each) => each !== id);
  const raft = createRaftServer({
    id,
    peers,
    incarnation,
    durable: state.disks.get(group) ?? null,
  });
  state.rafts = withEntry(state.rafts, group, raft);
  state.routes = withRoute(state.routes, { range, leader: preferred ?? id });
  if (preferred === id)
    state.electionDeadlines = withEntry(state.electionDeadlines, group, node.now);
};

/** Runs a Raft handler in one group and returns its messages. A group whose split is not applied here yet is ignored. */
export const stepGroup = (node: Node, group: string, input: RaftInput): readonly Outgoing[] => {
  const { now, state } = node;
  const before = state.rafts.get(group);
  const range = state.shards.get(group)?.range;
  if (before === undefined || range === undefined) return [];
  const { effects, server } = stepRaftServer(before, { now, random: node.random(), ...input });
  if (server !== before) state.rafts = withEntry(state.rafts, group, server);
  const { leaderId: leader, role } = server;
  if (leader !== null && leader !== before.leaderId)
    state.routes = withRoute(state.routes, { range, leader });
  const isElection =
    role !== before.role || input.type === 'electionTimeout' || input.type === 'requestVote';
  const outgoing: Outgoing[] = [];
  // These effects come from Raft's handlers, so they have Raft's types.
  for (const effect of effects) {
    if (effect.kind === 'send')
      outgoing.push([effect.to, { group, message: effect.message as RaftMessage }]);
    else if (effect.kind === 'persist')
      state.disks = withEntry(state.disks, group, effect.durable as RaftDurable);
    else if (effect.kind === 'setTimer' && effect.timer === 'electionTimeout')
      resetElectionDeadline(node, group);
    else if (effect.kind === 'note' && isElection && effect.text !== '')
      note(node, electionNotes[effect.id ?? ''] ?? 'election-step', {
        id: node.id,
        group,
        text: effect.text,
      });
  }
  return outgoing;
};

/**
 * Starts the elections that are due, and sets a timer for any deadline before the next tick. Rounding
 * deadlines to ticks would remove the randomness that resolves split votes.
 */
export const startDueElections = (node: Node): void => {
  const { now, parameters, state } = node;
  let nextMicros = parameters.heartbeatInterval;
  for (const [group, { role }] of state.rafts) {
    if (role === 'leader') continue;
    const remainingMicros = (state.electionDeadlines.get(group) ?? Number.POSITIVE_INFINITY) - now;
    // The replica is new, or the clock has jumped back.
    if (remainingMicros > 2 * parameters.electionTimeout) resetElectionDeadline(node, group);
    else if (remainingMicros > 0) nextMicros = Math.min(nextMicros, remainingMicros);
    else sendEach(node, stepGroup(node, group, { type: 'electionTimeout' }));
  }
  if (nextMicros < parameters.heartbeatInterval) node.setTimer('electionTimeout', nextMicros);
};

/** Returns the heartbeats of the groups that this server leads. */
export const collectHeartbeats = (node: Node): readonly Outgoing[] =>
  groupsLedBy(node.state).flatMap((group) => stepGroup(node, group, { type: 'heartbeatDue' }));

/** Sends each Raft message separately. */
export const sendEach = (node: Node, outgoing: readonly Outgoing[]): void => {
  for (const [to, envelope] of outgoing) node.send(to, { type: 'raft', ...envelope });
};

const isHeartbeatOrReply = ({ message }: Envelope): boolean =>
  message.type === 'appendEntries'
    ? message.entries.length === 0
    : message.type === 'appendEntriesResponse';

/** Sends a tick's messages or their replies, with one message for all heartbeats to the same server. */
export const sendCoalesced = (node: Node, outgoing: readonly Outgoing[]): void => {
  const batches = new Map<NodeId, readonly Envelope[]>();
  for (const [to, envelope] of outgoing) {
    if (!isHeartbeatOrReply(envelope)) node.send(to, { type: 'raft', ...envelope });
    else if (node.parameters.coalesceHeartbeats)
      batches.set(to, [...(batches.get(to) ?? []), envelope]);
    else node.send(to, { type: 'heartbeats', envelopes: [envelope] });
  }
  for (const [to, envelopes] of batches) node.send(to, { type: 'heartbeats', envelopes });
};
