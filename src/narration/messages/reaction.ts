import {
  formatList,
  formatServers,
  formatTruncatedList,
  toSentence,
} from '../../kit/presentation/words.ts';
import { inNodeOrder } from '../../kit/replica/quorum.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { WireMessage } from '../../sim/machine/effect.ts';
import type { ReplyMessage } from '../../sim/machine/wire.ts';
import type { Copy } from '../../sim/protocol/copies.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { describeIgnoring } from '../../sim/protocol/step-words.ts';
import type { EventRecord, NodeState } from '../../sim/run/record.ts';
import { storedCopiesOf } from '../cluster/copies.ts';
import { nodeDescriptionOf } from '../cluster/descriptions.ts';
import { eventNarrationOf } from '../text/events.ts';
import { nameMessage } from '../text/message-name.ts';
import { listChangedVariables } from './changed-variables.ts';

/** The event in which a node receives a message. */
export type MessageDeliveryEvent = Extract<EventRecord, { readonly kind: 'deliver' }>;

const MAX_LABELS = 3;
const MAX_NOTES = 2;
const MAX_SENDS = 2;

const clause = (verb: string, copies: readonly Pick<Copy, 'label'>[]): readonly string[] => {
  const labels = [...new Set(copies.map(({ label }) => label))];
  const list =
    labels.length > MAX_LABELS ? formatTruncatedList(labels, MAX_LABELS) : formatList(labels);
  return labels.length === 0 ? [] : [`${verb} ${list}`];
};

const isSameCopy = (one: Copy, other: Copy): boolean =>
  one.id === other.id && one.version === other.version && isSameValue(one.place, other.place);

/**
 * Whether a copy is a pending write: one that a server holds for a key without having applied it, or one in a slot with
 * a note that says why it is only held.
 */
const isPending = ({ isVariable, note, place, state }: Copy): boolean =>
  !isVariable &&
  state !== 'applied' &&
  (place.kind === 'key' || (place.kind === 'slot' && note !== undefined));

/**
 * Returns predicates that describe how two states of a server differ: in epoch (term, view or ballot), role and stored
 * values.
 */
export const describeServerStateChanges = (
  protocol: Protocol,
  before: NodeState,
  after: NodeState,
): readonly string[] => {
  const [was, is] = [nodeDescriptionOf(protocol, before), nodeDescriptionOf(protocol, after)];
  const [old, now] = [
    storedCopiesOf(protocol, before).copies,
    storedCopiesOf(protocol, after).copies,
  ];
  const gained = now.filter((copy) => !old.some((each) => isSameCopy(each, copy)));
  const moved = now.filter(
    (copy) =>
      !gained.includes(copy) &&
      !old.some((each) => isSameCopy(each, copy) && each.state === copy.state),
  );
  // Report removed copies only if none was gained. Only the end of a log is listed, so a new entry can push an old one
  // out of the list.
  const gone =
    gained.length > 0 ? [] : old.filter((copy) => !now.some((each) => isSameCopy(each, copy)));
  return [
    ...(is.epoch !== null && is.epoch !== was.epoch
      ? [`moves to ${protocol.epochWord} ${is.epoch}`]
      : []),
    ...(is.role !== was.role && is.role !== '' ? [`changes its role to “${is.role}”`] : []),
    ...clause(
      'now has',
      gained.filter((copy) => !copy.isVariable && !isPending(copy)),
    ),
    ...clause(
      'holds',
      gained
        .filter(isPending)
        .map(({ label, note = 'pending' }) => ({ label: `${label} (${note})` })),
    ),
    ...clause(
      'now shows',
      gained.filter(({ isVariable }) => isVariable),
    ),
    ...clause(
      'applies',
      moved.filter(({ state }) => state === 'applied'),
    ),
    ...clause(
      'locks',
      moved.filter(({ state }) => state === 'locked'),
    ),
    ...clause(
      'now only holds',
      moved.filter(({ state }) => state === 'held'),
    ),
    ...clause('no longer has', gone),
  ];
};

/** Names the variables that differ between two states of a server. */
const describeVariables = (before: NodeState, after: NodeState): readonly string[] => {
  const changed = listChangedVariables(before.context, after.context);
  const set = changed.filter(({ value }) => value !== null).slice(0, MAX_LABELS);
  const updated = changed
    .filter((each) => !set.includes(each))
    .map(({ name }) => ({ label: name }));
  return [
    ...(before.value === after.value ? [] : [`enters the state “${after.value}”`]),
    ...clause(
      'sets',
      set.map(({ name, value }) => ({ label: `${name} to ${value}` })),
    ),
    ...clause('updates', updated),
  ];
};

const describeState = (
  protocol: Protocol,
  { after, before, message: { to } }: MessageDeliveryEvent,
): string => {
  if (before === null || after === null) return '';
  const changes = describeServerStateChanges(protocol, before, after);
  if (changes.length > 0) return `${to} ${formatList(changes)}.`;
  const written = storedCopiesOf(protocol, after).copies.filter(
    ({ isVariable, value }) => !isVariable && value !== null,
  );
  const [kept] = clause('keeps', written.slice(-MAX_LABELS));
  const updates = describeVariables(before, after);
  return updates.length === 0
    ? `${to}’s state does not change${kept ? `: it ${kept}` : ''}.`
    : `${to} ${formatList(updates)}${kept ? `, and it ${kept}` : ''}.`;
};

/**
 * Returns the messages that a step sends. It reads the step's effects, because those include messages that are still
 * waiting for the disk.
 */
const sendsOf = ({
  effects,
}: EventRecord): readonly { readonly to: NodeId; readonly message: WireMessage }[] =>
  effects.flatMap((effect) => {
    if (effect.kind !== 'reply') return effect.kind === 'send' ? effect : [];
    const message: ReplyMessage = {
      type: 'reply',
      request: effect.request,
      outcome: effect.outcome,
    };
    return { to: effect.request.client, message };
  });

/** Lists a step's messages by label: `“vote” to n1 and n2`. */
export const listSentMessageLabels = (
  protocol: Protocol,
  record: EventRecord,
): readonly string[] => {
  const sends = sendsOf(record).map(({ message, to }) => ({
    to,
    label: nameMessage(protocol, message),
  }));
  return [...new Set(sends.map(({ label }) => label))].map((label) => {
    const receivers = new Set(sends.filter((each) => each.label === label).map(({ to }) => to));
    return `“${label}” to ${formatServers(inNodeOrder([...receivers]))}`;
  });
};

const describeSends = (protocol: Protocol, record: MessageDeliveryEvent): string => {
  const [first, second] = sendsOf(record);
  if (!first) return 'It sends nothing.';
  if (!second && first.to === record.message.from)
    return `It replies with “${nameMessage(protocol, first.message)}”.`;
  const groups = listSentMessageLabels(protocol, record);
  return `It sends ${groups.slice(0, MAX_SENDS).join(', and ')}${groups.length > MAX_SENDS ? ', among other messages' : ''}.`;
};

/**
 * Describes what a receiver does with a message: the text of its notes or else its change of state, and then what it
 * sends.
 */
export const describeReceiverReaction = (
  protocol: Protocol,
  record: MessageDeliveryEvent,
): string => {
  const { to } = record.message;
  if (!isServerId(to)) {
    const silent =
      record.before === record.after
        ? 'no longer waits for this reply, and ignores it'
        : 'does not complete a request with this reply';
    return toSentence(`${to} ${eventNarrationOf(protocol, record)?.text ?? silent}`);
  }
  const notes = record.effects.flatMap((effect) => (effect.kind === 'note' && effect.text) || []);
  const clauses = [describeIgnoring(protocol, record) ?? [], notes].flat();
  const change =
    clauses.length > 0
      ? `${to} ${[...new Set(clauses)].slice(0, MAX_NOTES).join('. It ')}.`
      : describeState(protocol, record);
  return `${change} ${describeSends(protocol, record)}`;
};
