import { defineNotes, formatCount, formatThreshold, type NodeId } from '../../../kit/internal.ts';

interface Dawn {
  readonly general: NodeId;
  readonly received: number;
  readonly needed: number;
}

const compare = ({ needed, received }: Dawn): string => formatThreshold(received, needed);

const formatReceived = ({ received }: Dawn): string =>
  `he has received ${formatCount(received, 'message')}`;

/** Emits one of the protocol's notes. */
export const note = defineNotes({
  order: { section: 'the generals paradox', important: true, text: 'orders an attack at dawn' },
  'ignore-messenger': {},
  receive: {
    rule: 'two-generals/answer',
    text: ({ place }: { readonly place: number }) =>
      place === 1 ? 'receives the order' : `receives the acknowledgement of message ${place - 1}`,
  },
  attacked: {
    rule: 'two-generals/dare',
    outcome: 'committed',
    label: ({ general }: Dawn) => `${general} attacks`,
    text: (data: Dawn) => `attacks at dawn: ${formatReceived(data)} and needs ${data.needed}`,
    values: compare,
  },
  stayed: {
    rule: 'two-generals/dare',
    outcome: 'aborted',
    label: ({ general }: Dawn) => `${general} stays`,
    text: (data: Dawn) =>
      `does not attack: ${formatReceived(data)}${data.received < data.needed ? ` and needs ${data.needed}` : ', but the plan is not common knowledge'}`,
    values: compare,
  },
});
