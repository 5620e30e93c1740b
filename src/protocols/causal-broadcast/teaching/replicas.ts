import {
  type Copy,
  type CopyState,
  defineCopies,
  defineReplica,
  deliveryData,
  queueHoldings,
  valueCopy,
} from '../../../kit/internal.ts';
import { vectorCopy } from '../../families/causal/vectors.ts';
import { broadcastNode } from '../algorithm/delivery.ts';
import type { Broadcast } from '../algorithm/state.ts';

/** Processes are compared by the set of messages that they have delivered. Concurrent ones may be in any order. */
export const replicaData = defineReplica(broadcastNode, ({ log }) =>
  deliveryData(
    [...log].map(({ sender, sequence, value }) => [`${sender}’s message ${sequence}`, value]),
  ),
);

const broadcastCopy = ({ id, sequence, value }: Broadcast, state: CopyState): Copy =>
  valueCopy(value, state, { epoch: sequence, version: id });

/** A process shows its messages in its own order of delivery, those that it holds back, and its vector clock. */
export const copyPresentation = defineCopies(broadcastNode, {
  held: ({ clock, holdBack, log }) =>
    queueHoldings(
      log,
      holdBack,
      (message, state) => ({
        ...broadcastCopy(message, state),
        note: state === 'held' ? 'held back' : undefined,
      }),
      vectorCopy(clock),
    ),
  carried: (message) => (message.type === 'broadcast' ? broadcastCopy(message, 'held') : null),
});
