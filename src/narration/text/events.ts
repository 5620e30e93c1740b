import { wordsOf } from '../../kit/presentation/words.ts';
import { describeClient, describeTarget } from '../../sim/clients/client.ts';
import { formatFailureReason } from '../../sim/clients/failure-reason.ts';
import type { Operation } from '../../sim/clients/operation.ts';
import type { ClientEffect } from '../../sim/machine/effect.ts';
import type { Narration } from '../../sim/protocol/descriptions.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord, LossReason } from '../../sim/run/record.ts';
import { describeIntervention, formatTimerName } from './interventions.ts';
import { describeOperationResult, formatOperationAsTask } from './operations.ts';

export type EventDescriber = Pick<Protocol, 'narrate' | 'isLossFinal' | 'describeMessage'>;

/**
 * Narrates an event without its node's name: `wins term 3`. Interventions are full clauses. Null for
 * routine events.
 */
export const eventNarrationOf = (
  protocol: EventDescriber,
  record: EventRecord,
): Narration | null => {
  if (record.kind === 'intervention') {
    if (record.skipped !== undefined)
      return {
        text: `skipped: ${describeIntervention(record.entry.intervention)} (${record.skipped.slice(0, -1)})`,
      };
    const text = `${describeIntervention(record.entry.intervention)}${selectedText(record)}`;
    return { ...protocol.narrate(record), text };
  }
  return protocol.narrate(record) ?? clientNarration(record);
};

/** Returns an event's narration, or a generic description if it has none. */
export const describeEvent = (protocol: EventDescriber, record: EventRecord): Narration =>
  eventNarrationOf(protocol, record) ?? { text: plainText(protocol, record) };

/** Describes the nodes that selectors matched, as in ` (leader: n3)`, or a selector without a match. */
const selectedText = ({
  selected,
}: Extract<EventRecord, { readonly kind: 'intervention' }>): string => {
  if (selected === undefined) return '';
  const met = Object.entries(selected.met).map(
    ([name, nodes]) => `${name}: ${nodes.length === 0 ? 'no match' : nodes.join(' ')}`,
  );
  return ` (${met.join('; ')})`;
};

const plainText = (protocol: EventDescriber, record: EventRecord): string => {
  switch (record.kind) {
    case 'start':
      return record.incarnation === 0 ? 'starts' : 'restarts from its disk';
    case 'deliver': {
      const { message } = record.message;
      const { label, longLabel = label } = protocol.describeMessage(message);
      const ignored =
        record.after === record.before && record.effects.every(({ kind }) => kind === 'note')
          ? ', and ignores it'
          : '';
      return `receives ${wordsOf(message.type)} from ${record.message.from} (${longLabel})${ignored}`;
    }
    case 'lost': {
      const { message, from, to } = record.message;
      const { label, longLabel = label } = protocol.describeMessage(message);
      return `a message from ${from} to ${to} (${longLabel}) is lost: ${describeMessageLoss(record.reason)}`;
    }
    case 'timer':
      if (record.isInput) return `handles the event “${record.timer}”`;
      return `handles its ${formatTimerName(record.timer)}${record.byHand ? ' early' : ''}`;
    case 'diskDone':
      return record.stored
        ? `completes a disk write${record.sent.length > 0 ? ' and sends the messages that waited for it' : ''}`
        : 'loses a disk write that was reported as complete';
    case 'operation':
      return 'starts an operation';
    case 'peersChanged':
      return 'learns of a membership change';
    case 'intervention':
      return `${describeIntervention(record.entry.intervention)}${selectedText(record)}`;
  }
};

/** Describes why a message was lost. */
export const describeMessageLoss = (reason: LossReason): string => {
  switch (reason) {
    case 'loss':
      return 'the network lost it';
    case 'cut':
      return 'the link is cut';
    case 'dropped':
      return 'it was dropped';
    case 'sender-down':
      return 'the sender crashed before the message left its queue';
    case 'receiver-down':
      return 'the receiver is down';
  }
};

const isClientEffect = (effect: EventRecord['effects'][number]): effect is ClientEffect =>
  effect.kind === 'invoke' || effect.kind === 'complete';

const clientNarration = (record: EventRecord): Narration | null => {
  const effects = record.effects.filter(isClientEffect);
  if (effects.length > 0) {
    return { text: effects.map((effect) => clientSentence(record, effect)).join('; ') };
  }
  return retryNarration(record);
};

const clientSentence = (record: EventRecord, effect: ClientEffect): string => {
  switch (effect.kind) {
    case 'invoke': {
      const open = record.after && describeClient(record.after).open;
      return `asks ${open ? describeTarget(open) : 'a server'} to ${formatOperationAsTask(effect.operation)}`;
    }
    case 'complete': {
      const operation = openOperation(record);
      const what = operation ? `its request to ${formatOperationAsTask(operation)}` : 'its request';
      switch (effect.outcome) {
        case 'ok':
          return operation && effect.result
            ? `receives a reply from ${effect.answeredBy ?? 'a server'}: ${describeOperationResult(operation, effect.result)}`
            : `learns that ${what} succeeded`;
        case 'fail':
          return `learns that ${what} failed${effect.reason ? `: ${formatFailureReason(effect.reason)}` : ''}`;
        case 'unknown':
          return `gives up on ${what}: ${effect.reason ?? 'no answer'}`;
      }
    }
  }
};

const openOperation = (record: EventRecord): Operation | null =>
  (record.before && describeClient(record.before).open?.operation) ?? null;

/** Narrates a client's retry at another server after a timeout or redirect. */
const retryNarration = (record: EventRecord): Narration | null => {
  const request = record.sent.find((sent) => sent.message.type === 'request');
  if (request === undefined) return null;
  const operation = openOperation(record);
  if (operation === null) return null;
  const what = formatOperationAsTask(operation);
  const open = record.after && describeClient(record.after).open;
  const whom = open ? describeTarget(open) : request.to;
  if (record.kind === 'timer' && record.timer === 'requestTimeout') {
    return { text: `times out and asks ${whom} to ${what}` };
  }
  if (record.kind === 'deliver') {
    return { text: `is redirected by ${record.message.from} and asks ${whom} to ${what}` };
  }
  return { text: `tries again and asks ${whom} to ${what}` };
};
