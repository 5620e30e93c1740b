import {
  type ClusterView,
  type Condition,
  type EmittedNote,
  type Fate,
  formatCount,
  type OperationRecord,
  operationIdOf,
  type PhaseStep,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import type { General } from '../algorithm/two-generals.ts';

type Dawn = PhaseStep<General, Record<'needed' | 'received', number>>;
type Note = EmittedNote<General, { place: number }>;

const subject = ({ server }: Note): number => server.begunAt ?? 0;

/** Says which generals attacked on an order. */
export const fate = (request: OperationRecord, cluster: ClusterView<General>): Fate | null => {
  const order = cluster
    .notes('order')
    .find(({ server: { asked } }) => asked[0] && operationIdOf(asked[0]) === request.id);
  if (!order || cluster.world.nowMicros < order.atMicros + order.server.self.parameters.dawn)
    return null;
  const value = order.server.begunAt;
  const nodes = cluster
    .notes('attacked')
    .filter(({ server }) => server.begunAt === value)
    .map(({ node }) => node);
  const text =
    [
      'Neither general attacked. They agree, but the order was not carried out.',
      `${nodes[0]} attacked alone, which violates agreement.`,
    ][nodes.length] ??
    'Both generals attacked, but only by luck: the sender of the last message could not know that it had arrived.';
  const label = ['Neither attacks', 'One attacks'][nodes.length] ?? 'Both attack';
  return {
    kind: 'battle',
    effect: (['refused', 'inconsistent'] as const)[nodes.length] ?? 'done',
    holders: null,
    label,
    nodes,
    value,
    text,
  };
};

const condition = (cluster: ClusterView<General>): Condition =>
  cluster.reachableFrom('n1').length === 2
    ? {
        kind: 'connected',
        label: 'Connected',
        harm: null,
        isImplied: true,
        text: 'Messengers can get through, but neither general can be sure that the next one will.',
      }
    : {
        kind: 'separated',
        label: 'Separated',
        harm: null,
        text: 'The generals cannot exchange messages, so no new order can be acknowledged.',
      };

/** The phases of one battle. The general's own machine is its chart. */
export const phases: TypedPhases<General> = {
  fate,
  condition,
  horizonMicros: seconds(8),
  commonStops: ['lost'],
  play: { receive: 'rounds', dawn: 'whole' },
  stops: {
    order: {
      subject,
      text: ({ node }) =>
        `${node} sends ORDER: attack at dawn. The messenger may be captured, so he cannot assume that the other general knows.`,
    },
    receive: {
      subject: ({ data, server }: Note) => `${server.begunAt} ${data.place}`,
      text: ({ data: { place }, node, server: { self } }: Note) =>
        `${node} receives ${place === 1 ? 'the order' : `ACK ${place - 1}`}${place < self.parameters.chain && self.rules['two-generals/answer'] !== false ? ` and sends ACK ${place}. Now it is ${node} who cannot tell whether his message arrives.` : ` and sends nothing back, so ${self.peers[0]} never learns that it arrived.`}`,
    },
    dawn: {
      notes: ['attacked', 'stayed'],
      subject,
      text: ({ notes }: Dawn) =>
        `At dawn, a general decides alone. ${notes.map(({ data, id, node }) => `${node} has ${formatCount(data.received, 'message')} and needs ${data.needed}, ${id === 'attacked' ? 'so he attacks' : `${data.received < data.needed ? 'so' : 'but'} he stays`}.`).join(' ')}`,
    },
  },
};
