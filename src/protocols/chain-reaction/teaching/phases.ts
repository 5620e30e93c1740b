import {
  type EmittedNote,
  formatServers,
  formatWithVerb,
  type PhaseStep,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { formatVersion } from '../../families/causal/data-centres.ts';
import { formatWrite, type WriteVersion } from '../../families/causal/store.ts';
import { writeSubject } from '../../families/causal/write-chart.ts';
import { storeHorizonMicros } from '../../families/stores/fates.ts';
import { chainOf, type Server, type Value } from '../algorithm/state.ts';
import { charts } from './charts.ts';
import { condition, fate } from './endings.ts';
import type { Held, InChain, PrefixRead, Removed } from './notes.ts';

type Step<Data> = PhaseStep<Server, Data>;

/** The phases of a write on its way down a chain, and of a read from the chain's prefix. */
export const phases: TypedPhases<Server> = {
  decisions: ['hold', 'check-blocked'],
  charts,
  fate,
  condition,
  horizonMicros: storeHorizonMicros,
  commonStops: [],
  play: { acknowledge: 'brief', hold: 'whole', 'prefix-read': 'whole' },
  stops: {
    hold: {
      notes: ['put-held', 'remote-held'],
      subject: writeSubject,
      text: ({ data, node }: Step<Held>) =>
        `${node} holds ${formatWrite(data.write)} until it knows that ${formatWithVerb(data.unmet.map(formatVersion), 'is', 'are')} stable. Otherwise a reader could see the write but miss its dependency.`,
    },
    'check-blocked': {
      text: ({ data, node }: Step<{ version: WriteVersion }>) =>
        `The tail ${node} does not have ${formatVersion(data.version)} yet, so it cannot confirm that this version is stable.`,
    },
    head: {
      notes: ['apply'],
      subject: writeSubject,
      when: ({ data }: EmittedNote<Server, InChain>) => data.index === 1 && data.length > 1,
      text: ({ data: { write }, node, server }: Step<InChain>) =>
        `The head ${node} stores ${formatWrite(write)} as version ${formatVersion(write)}, and sends PROPAGATE down this key’s chain, ${chainOf(server, write.key).join(' → ')}.`,
    },
    acknowledge: {
      subject: writeSubject,
      text: ({ data: { index, length, write }, node }: Step<InChain>) =>
        `${node} acknowledges ${formatWrite(write)} with ${index} of ${length} copies stored${index < length ? ', without waiting for the tail' : ''}. The reply tells the client how far the write has come.`,
    },
    stable: {
      subject: writeSubject,
      text: ({ data, nodes }: Step<InChain>) =>
        `${formatWrite(data.write)} reaches the tail ${formatServers(nodes)} and is stable: every server of the chain has it. STABLE travels back towards the head.`,
    },
    'prefix-read': {
      text: ({ data, node }: Step<PrefixRead>) =>
        `${data.client} has seen a version of ${data.key} that only ${formatServers(data.replicas, 'is', 'are')} known to have (chain index ${data.index}), so ${node} reads ${data.replica === node ? 'its own copy' : `from ${data.replica}`}.`,
    },
    return: {
      notes: ['return-value'],
      isResult: true,
      subject: ({ operation }) => operation ?? '',
      text: ({ data: { request, write }, node }: Step<Value>) =>
        `${node} returns ${write ? formatWrite(write) : 'nothing'} to ${request.client}. A read needs only a copy that is as new as what its client has already seen.`,
    },
    repair: {
      text: ({ data, nodes }: Step<Removed>) =>
        `${formatServers(nodes, 'closes', 'close')} the gap that ${formatServers(data.failed)} left in the chains. Writes that were not yet stable are sent again.`,
    },
  },
  skippedNotes: ['check-overdue'],
};
