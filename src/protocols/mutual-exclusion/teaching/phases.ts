import {
  type EmittedNote,
  formatServers,
  type NodeId,
  type PhaseStep,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { formatRequest, type LockRequest, type Server } from '../algorithm/state.ts';
import { condition, fate } from './endings.ts';

type Step<Data> = PhaseStep<Server, Data>;
type Addressed = Step<{ to: NodeId }>;
type Contest = Step<Record<'request' | 'rival', LockRequest>>;

/** How each algorithm asks for the lock, and what lets a server enter. */
const WORDS = {
  central: {
    asks: 'asks the coordinator, which alone decides who enters',
    has: 'has the coordinator’s GRANT',
  },
  ring: {
    asks: 'sends nothing, because only the holder of the TOKEN may enter',
    has: 'has the TOKEN',
  },
  lamport: {
    asks: 'sends REQUEST to every server, because each keeps a copy of the queue',
    has: 'is first in its own queue',
  },
  'ricart-agrawala': {
    asks: 'sends REQUEST to every other server, because it needs permission from all of them',
    has: 'has a REPLY from every other server',
  },
  maekawa: {
    asks: 'sends REQUEST only to its voting set, which must overlap every other set',
    has: 'has every vote of its voting set',
  },
} as const;

const subject = ({ node }: EmittedNote<Server>): string => node;
const byRecipient = ({ data }: EmittedNote<Server, { to: NodeId }>): string => data.to;

/** The phases of one request in each algorithm. The server's own machine is its chart. */
export const phases: TypedPhases<Server> = {
  fate,
  condition,
  commonStops: [],
  play: { request: 'whole', enter: 'brief', defer: 'whole' },
  stops: {
    request: {
      subject,
      text: ({ data, node, server }: Step<{ timestamp: number | null }>) =>
        `${node} wants the lock${data.timestamp === null ? '' : ` at Lamport time ${data.timestamp}`}. It ${WORDS[server.self.parameters.algorithm].asks}.`,
    },
    enter: {
      subject,
      text: ({ node, server }) =>
        `${node} ${WORDS[server.self.parameters.algorithm].has}, so it enters the critical section.`,
    },
    notify: {
      text: ({ node }) =>
        `${node} sends an application message, so its earlier requests happen before any that the receivers make afterwards.`,
    },
    grant: {
      subject: byRecipient,
      text: ({ data, node }: Addressed) =>
        `The coordinator ${node} grants the lock to ${data.to}, and records it as the holder until RELEASE arrives.`,
    },
    'queue-behind-holder': {
      text: ({ data, node }: Step<Record<'from' | 'holder', NodeId>>) =>
        `${node} queues ${data.from}’s request without replying, because it has granted the lock to ${data.holder}.`,
    },
    acknowledge: {
      subject: ({ data }: EmittedNote<Server, { request: LockRequest }>) => data.request.id,
      text: ({ data, nodes }: Contest) =>
        `${formatServers(nodes, 'queues', 'queue')} the request ${formatRequest(data.request)}. Over a FIFO channel, the ACK arrives after any request that was sent before it.`,
    },
    'not-first': {
      subject,
      text: ({ data, node }: Step<{ head: LockRequest }>) =>
        `${node} must wait for a RELEASE, because the request ${formatRequest(data.head)} is ahead in its queue.`,
    },
    reply: {
      subject: byRecipient,
      text: ({ data, nodes, server }: Addressed) =>
        `${formatServers(nodes, 'sends', 'send')} REPLY to ${data.to} at once, ${server.self.rules['mutual-exclusion/defer-reply'] === false ? 'without checking for a competing request' : 'having neither the lock nor a request with priority'}.`,
    },
    defer: {
      subject,
      text: ({
        data: { isHeld, own, request },
        node,
      }: Step<Record<'own' | 'request', LockRequest> & { isHeld: boolean }>) =>
        `${node} defers its REPLY to ${request.id}, because ${isHeld ? 'it holds the lock' : `its own request ${formatRequest(own)} precedes ${formatRequest(request)}`}. Without that reply, ${request.id} cannot enter.`,
    },
    'send-deferred': {
      subject,
      text: ({ data, node }: Step<{ deferred: readonly NodeId[] }>) =>
        `${node} leaves the critical section and sends its deferred REPLY to ${formatServers(data.deferred)}, so no separate release message is needed.`,
    },
    vote: {
      subject: byRecipient,
      text: ({ data, nodes }: Addressed) =>
        `${formatServers(nodes, 'votes', 'vote')} for ${data.to}. Safety depends on a voter supporting only one request at a time.`,
    },
    fail: {
      text: ({ data, node }: Contest) =>
        `${node} tells ${data.request.id} that it has FAILED to get this vote, because ${data.rival.id}’s request is earlier.`,
    },
    inquire: {
      text: ({ data, node }: Contest) =>
        `${node} has voted for ${data.rival.id}, but ${data.request.id}’s request is earlier. It asks for the vote back with INQUIRE, to avoid a deadlock.`,
    },
    relinquish: {
      text: ({ data, node }: Addressed) =>
        `${node} knows that it must wait, so it relinquishes ${data.to}’s vote and lets an earlier request go first.`,
    },
  },
};
