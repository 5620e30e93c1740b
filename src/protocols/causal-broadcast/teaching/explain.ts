import {
  carrierDescriber,
  defineWhyNot,
  describeObstacles,
  explainWait,
  formatCount,
  formatList,
  lastCells,
  narrator,
  nodeDescription,
  type Protocol,
} from '../../../kit/internal.ts';
import { formatVector } from '../../families/causal/vectors.ts';
import { awaitedBy, broadcastNode } from '../algorithm/delivery.ts';
import { unconfirmedPeers } from '../algorithm/repair.ts';
import type { Broadcast, Message } from '../algorithm/state.ts';
import { cite, rules } from '../paper.ts';
import { copyPresentation } from './replicas.ts';

const MAX_LISTED = 8;

const formatValues = (messages: readonly Broadcast[]): string =>
  messages.map(({ value }) => value).join(', ') || 'none';

/** Formats a message's vector timestamp, or else its sender and sequence number. */
export const formatHeader = ({ id, timestamp }: Broadcast): string =>
  timestamp === null ? id : formatVector(timestamp);

/** Describes a process. Delivered messages are filled cells, and those held back are outlined. */
export const describeNode: Protocol['describeNode'] = (state) => {
  const { clock, gaps, holdBack, log } = broadcastNode.of(state);
  const cell =
    (committed: boolean) =>
    ({ sequence, value }: Broadcast) => ({ epoch: sequence, label: value, value, committed });
  return nodeDescription({
    role: holdBack.length > 0 ? 'Holding back' : 'Process',
    ...(holdBack.length > 0 ? { tone: 'active' } : {}),
    belief: `has delivered ${formatCount(log.length, 'message')} and holds back ${holdBack.length}`,
    log: [...lastCells(log, cell(true)), ...lastCells(holdBack, cell(false), log.length)],
    logLength: log.length + holdBack.length,
    committedLength: log.length,
    value: formatVector(clock),
    replica: { delivered: formatVector(clock), skipped: gaps.toSorted().join(' ') },
    fields: {
      clock: formatVector(clock),
      delivered: formatValues(log.slice(Math.max(0, log.length - MAX_LISTED))),
      'hold-back queue': formatValues(holdBack.slice(0, MAX_LISTED)),
    },
  });
};

/** Labels a message, colouring a broadcast by its value. */
export const describeMessage = carrierDescriber<Message>(copyPresentation, {
  broadcast: (message) => ['data', `${message.value} ${formatHeader(message)}`],
  digest: ({ ids }) => ['heartbeat', `DIGEST ${formatCount(ids.length, 'ID')}`],
  ack: () => ['heartbeat', 'ACK'],
  nack: ({ missing }) => ['refusal', `NACK ${missing.length} missing`],
});

/** Any running process can broadcast. */
export const describePart: Protocol['describePart'] = (size) =>
  size > 0
    ? { text: 'can broadcast', brief: 'available', able: true }
    : { text: 'has no running process', brief: 'down', able: false };

/** Explains an event. */
export const narrate = narrator(rules, cite, {
  joinsNotes: true,
  onRestart: () => ({ text: 'restarts and recovers its vector clock and messages from disk' }),
});

/** Explains the messages that are held back or unconfirmed. */
export const whyNot = defineWhyNot(broadcastNode.read, (server, around) => [
  ...server.holdBack.slice(0, MAX_LISTED).map((message) => ({
    ...explainWait(
      `Why has ${around.id} not delivered ${message.value}?`,
      `the message is marked ${formatHeader(message)} and the local clock is ${formatVector(server.clock)}`,
      `${formatList(awaitedBy(server, message))} must be delivered first`,
    ),
    statement: `for ${formatList(awaitedBy(server, message))}, to deliver ${message.value}`,
  })),
  ...unconfirmedPeers(server)
    .filter((peer) => around.reach(peer) !== 'open')
    .map((peer) =>
      explainWait(
        `Why has ${peer} not confirmed the messages that ${around.id} has?`,
        describeObstacles([peer], around),
      ),
    ),
]);
