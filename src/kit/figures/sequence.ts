import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { WireMessage } from '../../sim/machine/effect.ts';
import type { Lifeline, SequenceArrow, SequenceDiagram } from '../../sim/protocol/figure.ts';
import type { FigureInput } from '../../sim/protocol/parts/presentation.ts';
import { type EventRecord, fractionTravelled, messageIdOf } from '../../sim/run/record.ts';
import { inNodeOrder } from '../replica/quorum.ts';
import { messageColour } from './colours.ts';
import { nodeHeading, recentEvents } from './input.ts';
import { positionPoints, type StepPoint } from './positions.ts';
import { countRounds, findRepeats } from './repeats.ts';
import { type PhaseOf, type PlacedMessage, Steps } from './steps.ts';

const MAX_STEPS = 12;
const MAX_ARROWS = 200;
const MAX_SERVERS = 10;
/** More clients than this share one lifeline. */
const MAX_CLIENTS = 2;

/** Names the phases of a sequence diagram. */
export interface SequenceOptions<Message extends WireMessage> {
  /**
   * The phase of each message type; null hides it. Other types are named after themselves, and
   * are hidden if they are heartbeats or acknowledge one.
   */
  readonly phases?: {
    readonly [Type in Message['type'] | 'request' | 'reply']?:
      | string
      | null
      | ((message: Extract<Message, { readonly type: Type }>) => string | null);
  };
  /** The phases of one operation without faults, in order. The diagram restarts after the last. */
  readonly normalCase?: readonly string[];
}

const typeName = ({ type }: WireMessage): string =>
  type.replace(/(?<=[a-z])[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);

const phaseNamer = <Message extends WireMessage>(
  { firstMoveMicros = Infinity, protocol }: FigureInput,
  { phases = {} }: SequenceOptions<Message>,
): PhaseOf => {
  // Each function is called only with messages of the type under which it is listed.
  const byType = new Map(Object.entries(phases)) as Map<
    string,
    string | null | ((message: WireMessage) => string | null)
  >;
  const usual: PhaseOf = ({ message }, answersHidden) => {
    const phase = byType.get(message.type);
    if (phase !== undefined) return typeof phase === 'function' ? phase(message) : phase;
    const { family, isRoutine = false } = protocol.describeMessage(message);
    const isHidden =
      isRoutine || family === 'heartbeat' || (answersHidden && family === 'acknowledgement');
    return isHidden ? null : typeName(message);
  };
  // By hand, a heartbeat is a move like any other. Only routine messages, such as a channel's receipts, stay hidden.
  return (sent, answersHidden) =>
    usual(sent, answersHidden) ??
    (sent.sentAtMicros >= firstMoveMicros &&
    [sent.from, sent.to].every(isServerId) &&
    !protocol.describeMessage(sent.message).isRoutine
      ? typeName(sent.message)
      : null);
};

/** Returns a provisional end for a message in flight, after the messages that have overtaken it. */
const expectedEnd = (
  { sent, start, step }: PlacedMessage,
  all: readonly PlacedMessage[],
): StepPoint => ({
  node: sent.to,
  start,
  step: Math.max(
    step,
    ...all.map(({ end, isLost }) => (end?.node === sent.to && !isLost ? end.step : 0)),
  ),
});

const stateOf = (
  { sent, end, isLost }: PlacedMessage,
  { firstMoveMicros, nowMicros }: FigureInput,
  rows: number,
): Pick<SequenceArrow, 'status' | 'progress'> => {
  if (end !== null && !isLost) return { status: 'delivered', progress: 1 };
  // However many rows a lost message crosses, it ends next to its own receiver's lifeline.
  if (isLost) return { status: 'lost', progress: 1 - 0.2 / Math.max(1, rows) };
  if (firstMoveMicros !== undefined)
    return { status: 'waiting', progress: 1 - 0.4 / Math.max(1, rows) };
  // A message that has only just been sent must already show its direction.
  return { status: 'in flight', progress: 0.45 + 0.45 * fractionTravelled(sent, nowMicros) };
};

/** Returns the step of the latest request that followed a complete operation. */
const operationStart = (phases: readonly string[], normalCase: readonly string[]): number => {
  let start = 0;
  let isComplete = false;
  for (const [step, phase] of phases.entries()) {
    if (isComplete && phase === normalCase[0]) [start, isComplete] = [step, false];
    if (phase === normalCase.at(-1)) isComplete = true;
  }
  return start;
};

/** Returns the step of the earliest message that has waited since time was stopped, or was sent by a move. */
const standstillStart = (
  { messages, phases }: Steps,
  events: readonly EventRecord[],
  firstMoveMicros: Micros,
): number => {
  const moved = new Set(
    events.flatMap((each) =>
      each.atMicros >= firstMoveMicros && 'message' in each ? messageIdOf(each.message) : [],
    ),
  );
  const steps = [...messages].flatMap(([id, { end, sent, step }]) =>
    end === null || sent.sentAtMicros >= firstMoveMicros || moved.has(id) ? step : [],
  );
  return Math.min(phases.length, ...steps);
};

/** Returns a sequence diagram of the latest messages, or by hand of all moves. Of a large cluster it shows the last active servers. */
export const sequenceDiagram = <Message extends WireMessage = WireMessage>(
  input: FigureInput,
  options: SequenceOptions<Message> = {},
): SequenceDiagram => {
  const { normalCase = [] } = options;
  const events = input.omitsMessages ? [] : recentEvents(input);
  const phaseOf = phaseNamer(input, options);
  const unfolded = new Steps(events, phaseOf);
  const repeats = findRepeats(events, unfolded.messages);
  const filtered =
    repeats.size === 0
      ? unfolded
      : new Steps(events, (sent, answersHidden) =>
          repeats.has(messageIdOf(sent)) ? null : phaseOf(sent, answersHidden),
        );
  const hasOnlyHeartbeats = filtered.phases.length === 0 && options.phases === undefined;
  const all = hasOnlyHeartbeats ? new Steps(events, ({ message }) => typeName(message)) : filtered;
  const { phases, messages, outages, points } = all;

  const { firstMoveMicros } = input;
  const isByHand = firstMoveMicros !== undefined;
  const first = isByHand
    ? standstillStart(all, events, firstMoveMicros)
    : Math.max(0, operationStart(phases, normalCase), phases.length - MAX_STEPS);
  const latest = [...messages.values()].filter(({ step, end }) => (end?.step ?? step) >= first);

  const active = new Set(latest.toReversed().flatMap(({ sent }) => [sent.from, sent.to]));
  const isClient = (id: NodeId): boolean => id.startsWith('c');
  const clients = inNodeOrder([...active].filter(isClient));
  const servers = inNodeOrder(
    [...new Set([...active, ...input.nodes.map(({ id }) => id)])]
      .filter((id) => !isClient(id))
      .slice(0, MAX_SERVERS),
  );
  const sharesLifeline = clients.length > MAX_CLIENTS;
  const labelOf = (id: NodeId): string => (sharesLifeline && isClient(id) ? 'clients' : id);
  const shown = latest
    .filter(({ sent }) => [sent.from, sent.to].every((id) => isClient(id) || servers.includes(id)))
    .slice(-MAX_ARROWS);
  const ends = shown.map((placed) => placed.end ?? expectedEnd(placed, isByHand ? [] : shown));
  const positionOf = positionPoints([...new Set([...points, ...ends])]);

  const lifelineOf = (id: NodeId): Lifeline => {
    const isDown = input.nodes.some((node) => node.id === id && node.status === 'down');
    const known = outages.get(id)?.map(({ start, end }) => ({
      start: positionOf(start) - first,
      end: end && positionOf(end) - first,
    }));
    return {
      ...nodeHeading(input, id),
      outages: known ?? (isDown ? [{ start: -1, end: null }] : []),
    };
  };
  const lifelines = [
    ...(sharesLifeline ? [{ label: 'clients', outages: [] }] : clients.map(lifelineOf)),
    ...servers.map(lifelineOf),
  ];
  const rowOf = (id: NodeId): number => lifelines.findIndex(({ label }) => label === labelOf(id));
  const steps = phases.slice(first);
  const reached = steps.reduce((count, phase) => count + Number(phase === normalCase[count]), 0);
  const isNormal = steps.at(-1) === normalCase[reached - 1];
  return {
    kind: 'sequence',
    lifelines,
    steps,
    ...(repeats.size > 0 && { rounds: countRounds(phases, messages, repeats).slice(first) }),
    ...(isByHand && { keepsSteps: true }),
    remainingPhases: isNormal ? normalCase.slice(reached) : [],
    arrows: shown.map((placed, index): SequenceArrow => {
      const description = input.protocol.describeMessage(placed.sent.message);
      return {
        id: messageIdOf(placed.sent),
        from: labelOf(placed.sent.from),
        to: labelOf(placed.sent.to),
        start: positionOf(placed.start) - first,
        end: positionOf(ends[index] ?? placed.start) - first,
        ...stateOf(placed, input, Math.abs(rowOf(placed.sent.to) - rowOf(placed.sent.from))),
        label: description.label,
        colour: messageColour(description),
      };
    }),
  };
};
