import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import { type Micros, milliseconds } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord, MessageInFlight } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { latestMessageName, receiversOf } from '../cluster/broadcast.ts';
import { withoutRoutineMessages } from '../cluster/routine-messages.ts';
import type { SnapPoint } from './ruler.ts';

const SAMPLED_SNAP_POINTS = 24;
/**
 * The shortest gap between events that gets a snap point. In a shorter gap, the two snap points of an interrupted
 * broadcast would not fit before its middle.
 */
const MIN_GAP_MICROS = 6;
const LAST_GAP_MICROS = milliseconds(2);
/**
 * The fractions of the first gap at which a moved request gets snap points. It needs several, because a second request
 * takes time to arrive, so what it finds can change while the first is still on its way.
 */
const FIRST_GAP_SHARES = [0.02, 0.35, 0.7];

/** An event that sends or receives a message other than a routine one. */
interface MessageEvent extends Pick<EventRecord, 'atMicros' | 'node' | 'sent'> {
  readonly when: string;
}

const nameMessage = (protocol: Protocol, message: MessageInFlight): string => {
  if (!isServerId(message.from)) return 'the request';
  return isServerId(message.to) ? latestMessageName(protocol, [message]) : 'the reply';
};

const readEvent = (
  protocol: Protocol,
  record: EventRecord,
  victims: readonly NodeId[],
): MessageEvent | null => {
  const { atMicros, node } = record;
  const sent = withoutRoutineMessages(protocol, record.sent).filter(({ from, to }) => from !== to);
  const [received] =
    record.kind === 'deliver' ? withoutRoutineMessages(protocol, [record.message]) : [];
  const subject = victims.length === 1 && node === victims[0] ? 'it' : node;
  if (sent[0])
    return {
      atMicros,
      node,
      sent,
      when: `after ${subject} sends ${nameMessage(protocol, sent[0])}`,
    };
  if (received === undefined) return null;
  const sender = isServerId(received.from) ? ` from ${received.from}` : '';
  const when = `after ${subject} receives ${nameMessage(protocol, received)}${sender}`;
  return { atMicros, node, sent, when };
};

/**
 * Returns the snap points at which a crash interrupts a broadcast: before any copy is sent, and after only one. A crash
 * does not destroy messages in flight, so its timing alone could never interrupt a broadcast.
 */
const interruptBroadcast = (
  sentAtMicros: Micros,
  phase: string,
  receivers: readonly NodeId[],
): readonly SnapPoint[] =>
  receivers.slice(0, 2).map((_, count) => ({
    atMicros: sentAtMicros + 1 + count,
    phase,
    when: count ? `after sending ${phase} to ${receivers[0]} only` : `just before sending ${phase}`,
    broadcast: { sentAtMicros, reached: receivers.slice(0, count) },
  }));

/**
 * Lists the snap points to which an action can be moved: one between each two message events since a request, and two
 * inside each new broadcast of the servers that crash (the `victims`).
 */
export const listSnapPoints = (
  { protocol, records }: Run,
  fromMicros: Micros,
  victims: readonly NodeId[],
): readonly SnapPoint[] => {
  const events = [...records]
    .filter(({ atMicros }) => atMicros >= fromMicros)
    .flatMap((record) => readEvent(protocol, record, victims) ?? []);
  const phases = ['request'];
  const snapPoints: SnapPoint[] = [];
  for (const [index, { atMicros, node, sent, when }] of events.entries()) {
    const inner = sent.filter(({ from, to }) => isServerId(from) && isServerId(to));
    const isReply = sent.some(({ to }) => !isServerId(to));
    const name = latestMessageName(protocol, inner) || (isReply ? 'reply' : 'request');
    if (!phases.includes(name)) {
      phases.push(name);
      if (victims.some((id) => id === node))
        snapPoints.push(...interruptBroadcast(atMicros, name, receiversOf(inner)));
    }
    const gapMicros = (events[index + 1]?.atMicros ?? atMicros + LAST_GAP_MICROS) - atMicros;
    if (gapMicros < MIN_GAP_MICROS) continue;
    const phase = phases.at(-1) ?? name;
    for (const share of index === 0 && victims.length === 0 ? FIRST_GAP_SHARES : [0.5])
      snapPoints.push({ atMicros: atMicros + Math.ceil(gapMicros * share), phase, when });
  }
  return [...new Map(snapPoints.map((snapPoint) => [snapPoint.atMicros, snapPoint])).values()];
};

/**
 * Thins out a list of snap points. It keeps the first and last of each phase, the interrupted broadcasts with the
 * complete one after them, and an even sample of the rest.
 */
export const thinSnapPoints = (snapPoints: readonly SnapPoint[]): readonly SnapPoint[] =>
  snapPoints.filter(
    ({ broadcast, phase }, index) =>
      index % Math.ceil(snapPoints.length / SAMPLED_SNAP_POINTS) === 0 ||
      broadcast ||
      snapPoints[index - 1]?.broadcast ||
      snapPoints[index - 1]?.phase !== phase ||
      snapPoints[index + 1]?.phase !== phase,
  );

/** Returns the snap point for the moment at which the action was actually taken. */
export const findOriginalSnapPoint = (
  snapPoints: readonly SnapPoint[],
  atMicros: Micros,
): SnapPoint => {
  const before = snapPoints.findLast((snapPoint) => snapPoint.atMicros <= atMicros);
  if (before?.atMicros === atMicros) return before;
  const phase = before === snapPoints.at(-1) ? 'later' : (before?.phase ?? 'request');
  return { atMicros, phase, when: 'at its original moment' };
};
