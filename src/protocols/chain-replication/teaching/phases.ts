import {
  commandText,
  type EmittedNote,
  formatServers,
  ms,
  type NodeId,
  type PhaseStep,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { storeHorizonMicros } from '../../families/stores/fates.ts';
import type { Server } from '../algorithm/state.ts';
import type { Update } from '../algorithm/store.ts';
import { charts } from './charts.ts';
import { condition, fate } from './endings.ts';
import { formatRemoval, formatUpdates, type Removal, type Updates } from './notes.ts';

type Step<Data = unknown> = PhaseStep<Server, Data>;

const bySequenceNumber = ({ data }: EmittedNote<Server, Update>): number => data.sn;
const byConfiguration = ({ server }: EmittedNote<Server>): number => server.word.configuration;

/** The phases of an update, a read and a repair of the chain. */
export const phases: TypedPhases<Server> = {
  decisions: ['remove', 'become-head', 'become-tail', 'add'],
  charts,
  fate,
  condition,
  horizonMicros: storeHorizonMicros,
  commonStops: [],
  play: { commit: 'brief' },
  stops: {
    order: {
      notes: ['order-update'],
      subject: bySequenceNumber,
      text: ({ data, node, server }: Step<Update>) =>
        `The head ${node} gives ${commandText(data.operation)} sequence number ${data.sn}${server.successor.node ? ` and sends UPDATE to ${server.successor.node}` : ''}. Only the head numbers updates, so they have one order.`,
    },
    forward: {
      subject: bySequenceNumber,
      gapMicros: ms(50),
      when: ({ server }) => server.predecessor.node !== null,
      text: ({ data, nodes }: Step<Update>) =>
        `${formatServers(nodes, 'stores', 'store')} ${commandText(data.operation)} and ${nodes.length > 1 ? 'pass it on in turn' : 'passes it on'}. An update stays pending until the tail’s ACK comes back.`,
    },
    commit: {
      subject: ({ server }) => server.committed,
      text: ({ data, node }: Step<Updates>) =>
        formatUpdates(data) === ''
          ? null
          : `The tail ${node} commits ${formatUpdates(data)} and replies to the client: an update that reaches the tail has passed through the whole chain.`,
    },
    'version-query': {
      notes: ['tail-asked'],
      text: ({ data, node }: Step<{ key: string }>) =>
        `${node} has a dirty version of ${data.key}, so it sends VERSION-QUERY to the tail to learn which version is committed.`,
    },
    'no-lease': {
      maxStops: 1,
      text: ({ node }: Step) =>
        `${node} has no valid lease, so it ignores the read: the master may have removed it, and its copy may be stale.`,
    },
    remove: {
      notes: ['removed'],
      formatRepeats: (count) =>
        `the master has removed a server from the chain ${count === 1 ? 'once' : `${count} times`}`,
      subject: byConfiguration,
      text: ({ data, node }: Step<Removal>) => `The master ${node} ${formatRemoval(data)}.`,
    },
    'become-head': {
      text: ({ node }: Step) =>
        `${node} becomes the head. An update that only the old head had was never committed, so it can be dropped.`,
    },
    'become-tail': {
      text: ({ node }: Step) =>
        `${node} becomes the tail. Every committed update passed through it, so it needs no state transfer.`,
    },
    'catch-up': {
      notes: ['update-successor'],
      subject: byConfiguration,
      text: ({ data, node, server }: Step<{ id: NodeId }>) =>
        `${node} sends CATCH-UP to its new successor ${data.id}, ${server.self.rules['chain-replication/keep-sent'] === false ? 'but has kept no Sent list from which to fill a gap' : `with any updates that ${data.id} lacks, so that the chain has no gap`}.`,
    },
    add: {
      notes: ['add-server'],
      subject: byConfiguration,
      text: ({ data, node }: Step<{ id: NodeId }>) =>
        `The master ${node} hears from ${data.id} and adds it behind the tail, where it must start empty and copy the chain’s state.`,
    },
    extended: {
      isResult: true,
      text: ({ node }: Step) =>
        `${node} completes the state transfer. Only now may it act as the tail.`,
    },
  },
};
