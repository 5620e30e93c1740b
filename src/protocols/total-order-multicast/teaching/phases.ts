import { createMachine } from 'xstate';
import {
  type EmittedNote,
  formatServers,
  type PhaseStep,
  type StateChart,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { type Entry, formatPriority, type Priority, type Server } from '../algorithm/state.ts';
import { condition, deliveredIds, fate } from './endings.ts';

type Step<Data = unknown> = PhaseStep<Server, { label: string } & Data>;

const subject = ({ data }: EmittedNote<Server, { id: string }>): string => data.id;

const stamped = { target: 'ordered', description: 'has a timestamp' };
const chart: StateChart<Server> = {
  title: 'Message',
  subject,
  labelSubject: (id) => id.slice(id.indexOf(':') + 1),
  formatSubject: (id) => id.split(':').reverse().join(' from '),
  machine: createMachine({
    id: 'message',
    initial: 'not received',
    states: {
      'not received': {
        on: {
          stamp: stamped,
          queue: stamped,
          propose: { target: 'proposed', description: 'proposes a priority' },
        },
      },
      proposed: {
        on: {
          'hold-back': { target: 'ordered', description: 'agreed' },
          deliver: { target: 'delivered', description: 'agreed and first' },
        },
      },
      ordered: {
        on: {
          deliver: { target: 'delivered', description: 'none can precede' },
          propose: { target: 'proposed', description: 'duplicate', meta: { isRare: true } },
        },
      },
      delivered: { type: 'final' },
    },
  }),
  read(server, id) {
    if (deliveredIds(server).includes(id)) return 'delivered';
    const entry = server.queue.find(({ update }) => update.id === id);
    if (entry === undefined) return 'not received';
    return entry.isFinal ? 'ordered' : 'proposed';
  },
};

const explainDelivery = ({ parameters, rules }: Server['self']): string => {
  const isLamport = parameters.algorithm === 'lamport';
  if (rules[`total-order-multicast/${isLamport ? 'wait-for-all' : 'head-only'}`] === false)
    return ' at once, although another message may belong before it';
  return `: it is first in the queue, and ${isLamport ? 'every other server has sent a timestamp at least as high' : 'its priority is agreed'}`;
};

/** Whether all the messages of a step stay behind an overdue one, so that none leaves the server. */
const isOnlyQueued = ({ before, server }: EmittedNote<Server>): boolean => {
  const used = [...server.channels.out].filter(
    ([to, { open }]) => open.length > (before.channels.out.get(to)?.open.length ?? 0),
  );
  return used.length > 0 && used.every(([, { probes }]) => probes);
};

/** The phases of one multicast, by timestamps or by agreed priorities. */
export const phases: TypedPhases<Server> = {
  charts: [chart],
  fate,
  condition,
  commonStops: [],
  play: { queue: 'whole', deliver: 'brief' },
  stops: {
    'channel-stalled': {
      notes: ['stamp', 'multicast', 'propose', 'agree'],
      subject,
      when: isOnlyQueued,
      text: ({ data, nodes }: Step) =>
        `${formatServers(nodes)} cannot send anything about ${data.label} yet, because a FIFO channel must first retransmit an earlier message.`,
    },
    stamp: {
      subject,
      text: ({ data, node }: Step<{ timestamp: number }>) =>
        `${node} multicasts ${data.label} with Lamport timestamp ${data.timestamp}. Each hold-back queue is ordered by timestamp, not by arrival, and the sender’s ID breaks a tie.`,
    },
    queue: {
      subject,
      text: ({ data, nodes, server }: Step) =>
        `${formatServers(nodes, 'queues', 'queue')} ${data.label}. ${server.self.rules['total-order-multicast/acknowledge'] === false ? 'Without an ACK, the others cannot tell whether an earlier message is still to come.' : 'A receiver sends ACK to all: over FIFO channels, this shows that no earlier message of its own is still to come.'}`,
    },
    multicast: {
      subject,
      text: ({ data, node }: Step) =>
        `${node} multicasts ${data.label} without a place in the order, which the receivers will propose.`,
    },
    propose: {
      subject,
      when: ({ data, node }: EmittedNote<Server, { id: string }>) =>
        !data.id.startsWith(`${node}:`),
      text: ({ data, nodes }: Step) =>
        `${formatServers(nodes, 'sends', 'send')} PROPOSE with a priority for ${data.label}. The message is undeliverable until its priority is agreed.`,
    },
    agree: {
      subject,
      text: ({ data, node, server }: Step<{ priority: Priority }>) =>
        `${node} has every proposal for ${data.label}, and announces ${formatPriority(data.priority)}, ${server.self.rules['total-order-multicast/take-maximum'] === false ? 'its own, which may move the message forward in other queues' : 'the highest, so that the message moves forward in no queue'}.`,
    },
    'hold-back': {
      subject,
      // The stop marks all its servers, and the first can have delivered before the last holds the message back.
      text: ({ cluster, data, node, nodes }: Step<Record<'entry' | 'head', Entry>>) =>
        cluster.servers.some(
          ({ id, state }) => nodes.includes(id) && state.queue[0]?.isFinal !== false,
        )
          ? null
          : `${node} holds ${data.entry.update.label} back behind ${data.head.update.label}, whose priority is not agreed yet and may turn out lower.`,
    },
    deliver: {
      subject,
      text: ({ data, nodes, server }: Step) =>
        `${formatServers(nodes, 'delivers', 'deliver')} ${data.label}${explainDelivery(server.self)}.`,
    },
  },
};
