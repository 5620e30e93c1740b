import {
  type ClusterView,
  type Condition,
  type EmittedNote,
  formatServers,
  type NodeId,
  type PhaseStep,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { formatVector, type Server, type Stamp } from '../algorithm/process.ts';

type Note<Data = unknown> = EmittedNote<Server, Stamp & Data>;

const subject = ({ data, node }: Note): string => `${node} ${data.name}`;

const describeReceipt = ({
  before: { latest, self },
  cluster,
  data,
  node,
}: PhaseStep<Server, Stamp & { sent: Stamp }>): string => {
  const base =
    self.rules['messages/advance-on-receipt'] === false
      ? latest.lamport
      : `max(${latest.lamport}, ${data.sent.lamport})`;
  const merged =
    self.rules['messages/merge-vectors'] === false ? 'only the sender’s entry of ' : '';
  // A slow link delivers its backlog in one microsecond, and the stop shows the state after all of it.
  const shown = cluster.servers.find(({ id }) => id === node)?.state.latest ?? data;
  const later =
    shown.name === data.name
      ? ''
      : ` Its later events have already raised that to ${formatVector(shown.vector)}.`;
  return `${node} receives ${data.sent.name}. Its Lamport clock becomes ${base} + 1 = ${data.lamport}. It merges ${merged}${formatVector(data.sent.vector)} into its vector and counts the receipt: ${formatVector(data.vector)}.${later}`;
};

const condition = (cluster: ClusterView<Server>): Condition | null => {
  const nodes = cluster.where(({ self }) => self.incarnation > 0);
  if (nodes.length > 0)
    return {
      kind: 'reset',
      label: 'Clocks reset',
      harm: 'damage',
      nodes,
      text: `${formatServers(nodes)} lost both clocks in a restart, so new events there can repeat the timestamps of old ones.`,
    };
  if (cluster.running.length === 0) return null;
  return {
    kind: 'clocks',
    label: 'Running',
    harm: null,
    text: 'A vector clock counts the events that its process knows of. It learns of another process’s events only through messages, so its count of them can lag but never lead.',
  };
};

/** The three kinds of event. A process has no states to chart. */
export const phases: TypedPhases<Server> = {
  charts: [],
  condition,
  horizonMicros: seconds(6),
  commonStops: ['lost'],
  play: { send: 'whole', receive: 'whole' },
  stops: {
    local: {
      subject,
      maxStops: 2,
      text: ({ data, node }: Note) =>
        `${node} performs the local event ${data.name}. It adds 1 to its Lamport clock, now ${data.lamport}, and to its own entry of the vector, now ${formatVector(data.vector)}.`,
    },
    send: {
      subject,
      maxStops: 2,
      text: ({ data, node }: Note<{ receivers: readonly NodeId[] }>) =>
        `${node} sends ${data.name} to ${formatServers(data.receivers)}. It carries the timestamps ${data.lamport} and ${formatVector(data.vector)}, so that its receipt can be given later ones.`,
    },
    receive: { subject, text: describeReceipt },
  },
};
