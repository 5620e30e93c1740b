import { createMachine } from 'xstate';
import {
  type EmittedNote,
  formatList,
  formatServers,
  formatTruncatedList,
  type NodeId,
  type PhaseStep,
  type StateChart,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import type { Broadcast, Server } from '../algorithm/state.ts';
import { condition, fate, progressOf } from './endings.ts';

type Step<Data = unknown> = PhaseStep<Server, { message: Broadcast } & Data>;

const subject = ({ data }: EmittedNote<Server, { message: Broadcast }>): string => data.message.id;

const chart: StateChart<Server> = {
  title: 'Message',
  subject,
  machine: createMachine({
    id: 'message',
    initial: 'not received',
    states: {
      'not received': {
        on: {
          broadcast: { target: 'delivered', description: 'sends it' },
          deliver: { target: 'delivered', description: 'arrives in order' },
          'held-back': { target: 'held back', description: 'arrives early' },
        },
      },
      'held back': {
        on: { release: { target: 'delivered', description: 'predecessors delivered' } },
      },
      delivered: { type: 'final' },
    },
  }),
  read: progressOf,
};

const describeDelivery = ({ data: { message }, nodes, server: { self } }: Step): string => {
  const isChecked =
    message.timestamp !== null &&
    self.rules['causal-broadcast/fifo'] !== false &&
    self.rules['causal-broadcast/wait-for-past'] !== false;
  return `${formatServers(nodes, 'delivers', 'deliver')} “${message.value}” on arrival, ${isChecked ? `having delivered every earlier message that its timestamp [${message.timestamp}] counts` : 'without checking for every message that may have caused it'}.`;
};

/** The phases of one broadcast and of its repair. */
export const phases: TypedPhases<Server> = {
  charts: [chart],
  fate,
  condition,
  horizonMicros: seconds(6),
  commonStops: ['lost'],
  play: { broadcast: 'whole', deliver: 'brief', 'held-back': 'whole' },
  stops: {
    broadcast: {
      subject,
      text: ({ data: { message }, node }: Step) =>
        `${node} broadcasts “${message.value}” as ${message.id}. ${message.timestamp ? `Its vector timestamp [${message.timestamp}] counts the messages that ${node} has delivered from each sender.` : 'It carries a sequence number, but nothing about other senders’ messages.'}`,
    },
    deliver: { subject, text: describeDelivery },
    'held-back': {
      subject,
      text: ({ data, node }: Step<{ awaited: readonly string[] }>) =>
        `${node} holds “${data.message.value}” back. Its ${data.message.timestamp ? `timestamp [${data.message.timestamp}]` : 'sequence number'} shows that it follows ${formatList(data.awaited)}, which ${node} has not delivered.`,
    },
    release: {
      subject,
      text: ({ data, nodes }: Step) =>
        `The awaited messages are delivered, so ${formatServers(nodes, 'delivers', 'deliver')} “${data.message.value}” from the hold-back queue.`,
    },
    'report-missing': {
      maxStops: 1,
      text: ({ nodes }) =>
        `${formatServers(nodes, 'finds', 'find')} an unknown message listed in a peer’s periodic DIGEST, and can now ask for it with a NACK.`,
    },
    retransmitted: {
      maxStops: 1,
      text: ({ data, node }: Step<{ messages: readonly Broadcast[]; to: NodeId }>) =>
        `${node} retransmits ${formatTruncatedList(
          data.messages.map(({ value }) => `“${value}”`),
          2,
        )} to ${data.to} from its buffer${data.messages.some(({ sender }) => sender !== node) ? '. Receivers keep copies too, in case the sender crashes' : ''}.`,
    },
  },
};
