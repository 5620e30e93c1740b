import {
  type EmittedNote,
  formatList,
  formatServers,
  type PhaseStep,
  type RequestId,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { type DataCentre, type Round, STRONG, type Update } from '../algorithm/state.ts';
import { chart } from './charts.ts';
import { condition, fate } from './endings.ts';
import { formatUpdate } from './notes.ts';

type Step = PhaseStep<DataCentre, Update>;
type Note = EmittedNote<DataCentre, Update>;

const subject = ({ data }: Note): string => data.id;

const describePrepare = ({
  data: { slot },
  nodes,
  notes,
}: PhaseStep<DataCentre, Round>): string => {
  const sends = `${formatServers(nodes, 'sends', 'send')} PREPARE for slot ${slot}`;
  return notes.every(({ server }) => server.queue.length === 0)
    ? `${sends}, because no decision has arrived. The accepted proposal may have committed, so the slot must be completed.`
    : `${sends}${slot > 1 ? `, having applied slot ${slot - 1}` : ''}. A withdrawal is a strong operation, so a majority must agree on its place in one order.`;
};

/** The stops of a causal and of a strong operation. */
export const phases: TypedPhases<DataCentre> = {
  decisions: ['preempted'],
  charts: [chart],
  commonStops: ['waiting', 'lost'],
  play: { local: 'whole', barrier: 'whole' },
  stops: {
    local: {
      text: ({ notes }: Step) =>
        `${formatList(notes.map(({ data, node }) => `${node} stores ${formatUpdate(data)}`))}. A causal operation is answered without waiting for another data centre.`,
    },
    attach: {
      subject: ({ data }: EmittedNote<DataCentre, RequestId>) => data.client,
      text: ({ data: { client }, node }: PhaseStep<DataCentre, RequestId>) =>
        `${node} lacks an update that ${client} has already seen, so it delays the request. Causal consistency includes each client’s own order, even if the client moves.`,
    },
    barrier: {
      text: ({ nodes }) =>
        `${formatServers(nodes, 'sends', 'send')} out recent deposits first. A withdrawal may depend only on deposits that a majority stores, so that they survive a failure.`,
    },
    prepare: {
      subject: ({ data }: EmittedNote<DataCentre, Round>) => data.slot,
      text: describePrepare,
    },
    propose: {
      subject,
      text: ({ data, node }: Step) =>
        `${node} has promises from a majority, and asks the data centres to accept ${formatUpdate(data)} in slot ${data.index}.`,
    },
    preempted: {
      notes: ['back-off'],
      when: ({ before, server }) => server.ballot > before.ballot,
      text: ({ nodes }) =>
        `${formatServers(nodes, 'is', 'are')} rejected, because an acceptor has promised a higher ballot. Only one withdrawal can take each slot.`,
    },
    commit: {
      subject,
      text: ({ data, node }: Step) =>
        `A majority has accepted ${formatUpdate(data)}, so ${node} commits slot ${data.index}. Every later withdrawal must apply this slot first.`,
    },
    apply: {
      subject,
      isResult: true,
      when: ({ before, data, server }: Note) =>
        data.stream !== STRONG || before.role !== 'accepting' || before.known !== server.known,
      text: ({ data, nodes }: Step) =>
        `${formatServers(nodes, 'receives and applies', 'receive and apply')} ${formatUpdate(data)}${data.stream === STRONG ? ` in slot ${data.index}` : `, which was made at ${data.stream}`}.`,
    },
    'hold-back': {
      subject,
      text: ({ data, nodes }: Step) =>
        `${formatServers(nodes, 'holds', 'hold')} back ${formatUpdate(data)}, because an update on which it depends has not arrived.`,
    },
  },
  fate,
  condition,
};
