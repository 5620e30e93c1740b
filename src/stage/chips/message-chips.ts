import { copiesInFlight, linkKey } from '../../narration/cluster.ts';
import { isLargeCluster } from '../../session/view/cluster-summary.ts';
import { copyContainsWrite } from '../../session/view/columns.ts';
import type { MessageId, NodeId } from '../../sim/data/identifiers.ts';
import type { Copy } from '../../sim/protocol/copies.ts';
import { type MessageInFlight, messageIdOf } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { MAX_INDIVIDUAL_MESSAGES } from '../messages/message-groups.ts';
import type { StageViewModel } from '../stage-view.ts';

/** A message that is drawn as a chip (a small box) showing `copy`, one of the values or log entries that it carries. */
export interface MessageDrawnAsChip {
  readonly message: MessageInFlight;
  readonly copy: Copy;
  readonly hasMore: boolean;
}

type CargoRun = Pick<Run, 'protocol' | 'operations'>;

/**
 * At most this many messages are drawn as chips, or one for each server if that is more. With more than `MAX_MESSAGES`
 * in flight, the run counts as busy.
 */
const MAX_CHIPS = 8;
const MAX_MESSAGES = 48;

const cache = new WeakMap<MessageInFlight, readonly MessageDrawnAsChip[]>();

const cargoesIn = (run: CargoRun, message: MessageInFlight): readonly MessageDrawnAsChip[] => {
  const known = cache.get(message);
  if (known) return known;
  const copies = copiesInFlight(run, message);
  const cargoes = copies.map((copy) => ({ message, copy, hasMore: copies.length > 1 }));
  cache.set(message, cargoes);
  return cargoes;
};

/**
 * Returns the values in a message that its receiver lacks. A client lacks a value only while it is waiting for a reply.
 */
const newsIn = (
  cargoes: readonly MessageDrawnAsChip[],
  to: NodeId,
  { clients, summary }: StageViewModel,
): readonly MessageDrawnAsChip[] => {
  if (clients.get(to)?.waitingSinceMicros === null) return [];
  const held = summary.servers.find(({ id }) => id === to)?.holdings.copies ?? [];
  return cargoes.filter(
    ({ copy }) => !copy.isVariable && !held.some((it) => copyContainsWrite(it, copy.id)),
  );
};

/**
 * Chooses the messages, in flight or just lost, that are drawn as chips: those in `subject`, which the caption is
 * about, and unless the run is busy, any other that carries a value. A routine message such as a heartbeat must bring
 * its receiver something new. While paused (`isAtRest`), a message that will not arrive is a chip only if it is in
 * `subject`, and comes last.
 */
export const chooseMessagesDrawnAsChips = (
  run: CargoRun,
  view: StageViewModel,
  subject: ReadonlySet<MessageId>,
  isAtRest = false,
): readonly MessageDrawnAsChip[] => {
  const { losses, members, messages, nodes, protocol } = view;
  if (messages.length > MAX_INDIVIDUAL_MESSAGES) return [];
  const isSubject = (message: MessageInFlight): boolean =>
    subject.size > 0 && subject.has(messageIdOf(message));
  const isDoomed = (message: MessageInFlight): boolean =>
    message.diesAtMicros !== null ||
    nodes.get(message.to)?.status === 'down' ||
    !messages.includes(message);
  const isBusy = messages.length > MAX_MESSAGES || isLargeCluster(members.servers.length);
  const lost = losses
    .slice(-MAX_MESSAGES)
    .filter(({ atCut, message }) => !atCut || view.cuts.has(linkKey(message.from, message.to)))
    .map(({ message }) => message);
  // Sort by sending order, so that if one value is broadcast twice, the same broadcast is the chip on every link.
  const all = [...messages.toSorted((a, b) => a.sequence - b.sequence), ...lost.reverse()];
  const repeats: MessageDrawnAsChip[] = [];
  const chosen = new Map<string, MessageDrawnAsChip>();
  for (const message of [
    ...all.filter(isSubject),
    ...(isBusy ? [] : all.filter((it) => !isSubject(it))),
  ]) {
    const { from, to } = message;
    const cargoes = from === to ? [] : cargoesIn(run, message);
    if (cargoes.length === 0) continue;
    const news = newsIn(cargoes, to, view);
    const write = news.findLast(({ copy }) => copy.value !== null);
    const { family, isRoutine = family === 'heartbeat' } = protocol.describeMessage(
      message.message,
    );
    // A sender may retry across a cut indefinitely, so its messages that will not arrive get only one chip for each
    // value.
    const isFutile = !isSubject(message) && isDoomed(message);
    if (isFutile && isAtRest) continue;
    const mayRepeat = isSubject(message) || (!isRoutine && nodes.has(to));
    const cargo = isFutile
      ? write
      : (write ?? news.at(-1) ?? (mayRepeat ? cargoes.at(-1) : undefined));
    // Skip a retransmission, which adds nothing to the chip that is already on its link.
    const key = `${isFutile ? from : `${from}>${to}`} ${cargo?.copy.id}`;
    if (cargo === undefined || chosen.has(key)) continue;
    chosen.set(key, cargo);
    if (news.length === 0) repeats.push(cargo);
  }
  // If many messages carry values that their receivers already have, as in an all-to-all exchange, only the first
  // sender's are drawn as chips.
  const echoes =
    repeats.length < members.servers.length
      ? []
      : repeats.filter(({ message }) => message.from !== repeats[0]?.message.from);
  const cargoes = [...chosen.values()].filter((cargo) => !echoes.includes(cargo));
  if (isAtRest) cargoes.sort((a, b) => Number(isDoomed(a.message)) - Number(isDoomed(b.message)));
  const most = Math.max(MAX_CHIPS, isBusy ? 0 : members.servers.length);
  return (
    cargoes.length > most ? cargoes.filter(({ message }) => isSubject(message)) : cargoes
  ).slice(0, most);
};
