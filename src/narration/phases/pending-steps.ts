/**
 * Rewords the caption of a step whose disk write is unfinished, to say what is true so far: the server is writing, and
 * its messages are waiting.
 */

import { formatList, formatServers, formatTime } from '../../kit/presentation/words.ts';
import { inNodeOrder } from '../../kit/replica/quorum.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { AnyEffect } from '../../sim/machine/effect.ts';
import type { Phases } from '../../sim/protocol/phases.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { sentencesOf } from '../../text/prose.ts';
import { writtenBy } from '../cluster/written-values.ts';
import type { Lookahead } from '../lookahead/lookahead.ts';
import type { RecordedNote } from '../lookahead/notes.ts';
import type { NarrationStop } from '../model/stop.ts';
import { nameMessage } from '../text/message-name.ts';
import { formatOperationInProtocolWords } from '../text/operations.ts';
import { timerName } from '../waits/timer-names.ts';
import type { PhaseOccurrence } from './occurrences.ts';

/**
 * The outcomes that a server reaches in memory, so that their captions are true even before the disk write finishes.
 */
const DECISIONS: readonly (string | undefined)[] = [
  'aborted',
  'blocked',
  'elected',
  'refused',
  'suspected',
];

type Outgoing = Extract<AnyEffect, { readonly kind: 'send' | 'reply' }>;

/** A step that waits for a slow disk. */
interface PendingStep {
  readonly record: EventRecord;
  /** The step's messages and replies that are still waiting for the disk. `hasSent` is true if any others have left. */
  readonly held: readonly Outgoing[];
  readonly hasSent: boolean;
  readonly dueMicros: Micros;
}

const canWait = (effect: AnyEffect): effect is Outgoing =>
  effect.kind === 'reply' || (effect.kind === 'send' && effect.waits !== false);

const unique = <Item>(items: readonly Item[]): readonly Item[] => [...new Set(items)];

/**
 * Whether a later step has already sent the same message without waiting, as when a heartbeat carries a leader's new
 * entry.
 */
const isOvertaken = (effect: Outgoing, step: EventRecord, lookahead: Lookahead): boolean => {
  const { fromEvent, log, records, world } = lookahead;
  if (effect.kind === 'reply') return false;
  const label = nameMessage(log.protocol, effect.message);
  return records
    .slice(step.index + 1 - fromEvent, world.eventCount - fromEvent)
    .filter(({ kind, node }) => node === step.node && kind !== 'diskDone')
    .flatMap(({ sent }) => sent)
    .some((each) => nameMessage(log.protocol, each.message) === label);
};

/**
 * Returns the steps, at the lookahead's current position, whose own disk writes are unfinished or whose messages wait
 * for an earlier write.
 */
const findPendingSteps = (
  records: readonly EventRecord[],
  lookahead: Lookahead,
): readonly PendingStep[] =>
  records.flatMap((record) => {
    const { effects, index, kind, node, sent } = record;
    const all = node === null || kind === 'diskDone' ? [] : lookahead.world.node(node).slowWrites;
    const writes = all?.filter(({ cause }) => cause <= index) ?? [];
    const [first, last] = [writes[0], writes.at(-1)];
    if (first === undefined || last === undefined) return [];
    const start = first.cause < index ? 0 : effects.findIndex((each) => each.kind === 'persist');
    const waiting = effects.slice(start).filter(canWait);
    const held = waiting.filter((each) => !isOvertaken(each, record, lookahead));
    const hasSent = sent.length > 0 || held.length < waiting.length;
    return held.length > 0 || last.cause === index
      ? { record, held, hasSent, dueMicros: last.dueMicros }
      : [];
  });

const nodesOf = (steps: readonly PendingStep[]): readonly string[] =>
  inNodeOrder(unique(steps.flatMap(({ record }) => record.node ?? [])));

/** Names the messages that wait: `its reply (YES)`, `its messages (UPDATE x=1) and its reply to c1`. */
const describeHeld = (steps: readonly PendingStep[], { log }: Lookahead): string => {
  const owner = nodesOf(steps).length > 1 ? 'their' : 'its';
  const sends = steps.flatMap(({ held, record }) =>
    held.flatMap((effect) => {
      if (effect.kind !== 'send') return [];
      const isReply = record.kind === 'deliver' && record.message.from === effect.to;
      return { isReply, label: nameMessage(log.protocol, effect.message) };
    }),
  );
  const clients = steps.flatMap(({ held }) =>
    held.flatMap((effect) => (effect.kind === 'reply' ? effect.request.client : [])),
  );
  const [one, several] = sends.every(({ isReply }) => isReply)
    ? ['reply', 'replies']
    : ['message', 'messages'];
  const labels = unique(sends.map(({ label }) => label));
  const toServers = `${sends.length > 1 ? several : one}${labels.length > 1 ? '' : ` (${labels[0]})`}`;
  const toClients = `${clients.length > 1 ? 'replies' : 'reply'} to ${formatList(unique(clients))}`;
  return formatList([
    ...(sends.length > 0 ? [`${owner} ${toServers}`] : []),
    ...(clients.length > 0 ? [`${owner} ${toClients}`] : []),
  ]);
};

/**
 * Returns the end of a sentence about pending steps: `writing to disk, so their replies (ACK) must wait until 5.130 s.`
 */
const describeWait = (steps: readonly PendingStep[], lookahead: Lookahead): string => {
  const held = describeHeld(steps, lookahead);
  const due = formatTime(Math.max(...steps.map(({ dueMicros }) => dueMicros)));
  return `writing to disk${held && `, so ${held} must wait`} until ${due}.`;
};

const describeWriting = (steps: readonly PendingStep[], lookahead: Lookahead): string =>
  `${formatServers(nodesOf(steps), 'is', 'are')} ${describeWait(steps, lookahead)}`;

/** Names the message that began a step, or returns an empty string. */
const nameReceived = (record: EventRecord, { history, log }: Lookahead): string => {
  if (record.kind !== 'deliver') return '';
  const { message } = record.message;
  const request = message.type === 'request' && history.find(({ id }) => id === record.operation);
  return request
    ? `${request.client}’s request to ${formatOperationInProtocolWords(log.protocol, request.operation)}`
    : nameMessage(log.protocol, message);
};

/**
 * Returns the sentence that replaces the usual caption of pending steps. It begins with the message or timer that
 * triggered them, if they share one.
 */
const describePending = (steps: readonly PendingStep[], lookahead: Lookahead): string => {
  const shared = (name: (record: EventRecord) => string): string => {
    const [first = '', other] = unique(steps.map(({ record }) => name(record)));
    return other === undefined ? first : '';
  };
  const received = shared((record) => nameReceived(record, lookahead));
  const timer = shared((each) =>
    each.kind === 'timer' ? timerName({ node: each.node ?? '', timer: each.timer }) : '',
  );
  if (!received) return `${timer && `After the ${timer}, `}${describeWriting(steps, lookahead)}`;
  const nodes = nodesOf(steps);
  return `${formatServers(nodes, 'has', 'have')} received ${received} and ${nodes.length > 1 ? 'are' : 'is'} ${describeWait(steps, lookahead)}`;
};

/**
 * Returns the caption for a phase's occurrence while some of its servers are still writing to disk: the usual words for
 * the servers that have finished, and a sentence about the others. Returns null if none is still writing.
 * @param word returns the usual caption for some of the occurrence's notes
 */
export const captionWithPendingDiskWrites = (
  { id, last, notes, phase }: PhaseOccurrence,
  word: (notes: readonly RecordedNote[]) => string | null,
  { decisions = [] }: Phases<never>,
  lookahead: Lookahead,
): string | null => {
  const pending = findPendingSteps(unique(notes.map(({ record }) => record)), lookahead);
  if (pending.length === 0) return null;
  const isDecision = phase ? decisions.includes(id) : DECISIONS.includes(last.effect.outcome);
  // The usual caption is true of a server whose messages have all left, as when a leader sends an entry while it writes
  // its own copy.
  const isTrue = isDecision || pending.every(({ hasSent, held }) => hasSent && held.length === 0);
  const own = word(isTrue ? notes : notes.filter(({ node }) => !nodesOf(pending).includes(node)));
  const writes = lookahead.history.flatMap(({ operation }) => writtenBy(operation));
  return own
    ? `${sentencesOf(own, writes)[0]} ${describeWriting(pending, lookahead)}`
    : describePending(pending, lookahead);
};

/**
 * Rewords the caption of a recovery or of a message's arrival if its step is waiting for a slow disk. These captions
 * come at the instant of the step, so they do not wait for the write.
 */
export const rewordStopForPendingDiskWrites = (
  stop: NarrationStop,
  lookahead: Lookahead,
): NarrationStop => {
  const { arrival, beganAtMicros = stop.atMicros, event, recovery, subject } = stop;
  if (!arrival && !recovery) return stop;
  const isTold = (record: EventRecord): boolean =>
    record.index === event ||
    (record.kind === 'deliver' &&
      record.atMicros >= beganAtMicros &&
      subject.messages.includes(record.message));
  const steps = findPendingSteps(lookahead.records.filter(isTold), lookahead);
  if (steps.length === 0) return stop;
  return {
    ...stop,
    text: arrival
      ? `${arrival.sentence} ${describeWriting(steps, lookahead)}`
      : describePending(steps, lookahead),
  };
};
