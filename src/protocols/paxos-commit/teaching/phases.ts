import {
  type EmittedNote,
  formatCount,
  formatServers,
  inNodeOrder,
  type NodeId,
  type PhaseStep,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { ifSound } from '../../families/agreement/narration.ts';
import {
  type About,
  type Count,
  nameOf,
  type Refusal,
  reasonOf,
} from '../../families/commit/note-parts.ts';
import type { Decision } from '../../families/commit/transactions.ts';
import { firstLeaderOf } from '../algorithm/configuration.ts';
import type { Value } from '../algorithm/log.ts';
import type { Server } from '../algorithm/server.ts';
import { charts } from './charts.ts';
import { condition, fate } from './endings.ts';

type Step<Data = unknown> = PhaseStep<Server, About & Data>;
type Addressed = { readonly to: readonly NodeId[] };

const subject = ({ data }: EmittedNote<Server, About>): string => data.transaction;

/** Ballot 0 of a transaction, and the ballots of later leaders. */
export const phases: TypedPhases<Server> = {
  decisions: ['abandon-ballot', 'taken-over'],
  charts,
  fate,
  condition,
  horizonMicros: seconds(6),
  commonStops: [],
  play: {
    committed: 'whole',
    'vote-prepared': 'whole',
    'taken-over': 'brief',
    'propose-forced': 'whole',
    'propose-free': 'whole',
  },
  stops: {
    'begin-commit': {
      subject,
      text: ({ data, node }: Step<Addressed>) =>
        `${node} is not an acceptor, so it sends BeginCommit, asking ${formatServers(data.to)} to lead transaction ${nameOf(data)}.`,
    },
    'request-votes': {
      subject,
      when: ({ data }: EmittedNote<Server, Addressed>) => data.to.length > 0,
      text: ({ data, node }: Step<Addressed>) =>
        `The leader ${node} sends Prepare for transaction ${nameOf(data)} to ${formatServers(data.to)}. Each participant’s vote gets its own instance of Paxos.`,
    },
    'vote-prepared': {
      subject,
      when: ({ data, node, server }: EmittedNote<Server, About>) =>
        node !== firstLeaderOf(server.configuration, data.transaction),
      text: ({ data, nodes }: Step) =>
        `${formatServers(nodes, 'votes', 'vote')} Prepared on ${nameOf(data)}. A vote goes to the acceptors, as a Paxos proposal (2a), so that it can outlive the leader.`,
    },
    'vote-aborted': {
      subject,
      text: ({ data, nodes }: Step<Refusal>) =>
        `${formatServers(nodes, 'votes', 'vote')} Aborted on ${nameOf(data)}: ${reasonOf(data)}.`,
    },
    accept: {
      subject,
      text: ({ data, nodes, server }: Step) =>
        `${formatServers(nodes, 'accepts', 'accept')} the votes on ${nameOf(data)} (phase 2b). A vote is chosen once ${formatCount(server.configuration.quorum, 'acceptor has', 'acceptors have')} accepted it.`,
    },
    committed: {
      subject,
      text: ({ data, node, server }: Step<{ acceptors: readonly NodeId[] }>) =>
        `${node} has acceptances (2b) from ${formatServers(inNodeOrder(data.acceptors))}, and commits ${nameOf(data)}.${ifSound(server, 'Every instance has chosen Prepared, so any later leader would commit too.')}`,
    },
    aborted: {
      subject,
      text: ({ data, node }: Step<{ acceptors: readonly NodeId[] }>) =>
        `${node} aborts ${nameOf(data)}, because ${formatServers(inNodeOrder(data.acceptors))} accepted Aborted for a participant. A commit needs Prepared in every instance.`,
    },
    learn: {
      notes: ['learn-decision', 'unblock'],
      subject,
      isResult: true,
      text: ({ data, nodes }: Step<{ decision: Decision }>) =>
        `${formatServers(nodes, 'learns', 'learn')} the decision to ${data.decision} ${nameOf(data)}.`,
    },
    inquire: {
      subject,
      maxStops: 1,
      text: ({ data, node }: Step<Addressed>) =>
        `${node} has heard no decision on ${nameOf(data)}, and sends Inquiry to ${formatServers(data.to)}. Any acceptor can take over as leader.`,
    },
    'taken-over': {
      subject,
      maxStops: 2,
      text: ({ data, node }: Step<{ ballot: number }>) =>
        `${node} has not learned in time that a quorum accepted every vote on ${nameOf(data)}, so it starts ballot ${data.ballot}. Its 1a asks the acceptors which votes they have accepted.`,
    },
    'propose-forced': {
      subject,
      text: ({ data, node, server }: Step) =>
        `${node}’s quorum reports a vote for every participant of ${nameOf(data)}.${ifSound(server, `They may already be chosen, so ${node} proposes them again in 2a.`)}`,
    },
    'propose-free': {
      subject,
      text: ({ data, node }: Step<{ free: readonly NodeId[]; value: Value }>) =>
        `${node}’s quorum reports no vote from ${formatServers(data.free)} on ${nameOf(data)}, so ${node} is free to propose ${data.value}.`,
    },
    'abandon-ballot': {
      subject,
      maxStops: 1,
      text: ({ data, node }: Step<Count>) =>
        `${node} abandons its ballot for ${nameOf(data)}: it has heard from ${data.count} of the ${data.needed} acceptors that it needs.`,
    },
  },
  skippedNotes: ['blocked'],
};
