import { messageColour } from '../../../kit/figures/colours.ts';
import { figureInput, nodeHeading } from '../../../kit/figures/input.ts';
import { inNodeOrder } from '../../../kit/replica/quorum.ts';
import { shortText } from '../../../narration/text.ts';
import { isServerId, type NodeId } from '../../../sim/data/identifiers.ts';
import { type MessageInFlight, messageIdOf } from '../../../sim/run/record.ts';
import type { Run } from '../../../sim/run/run.ts';
import type { Mark, Phrase, RunColumn, RunDiagram } from './model.ts';
import { originOf, select } from './select.ts';

const MAX_EVENTS = 10_000;
const MAX_COLUMNS = 48;
const MAX_LABELS = 3;
const FAULTS = 'faults ';
/** The arrows show these actions. */
const UNNAMED = new Set([
  'operation',
  'drop',
  'delay',
  'deliverNow',
  'duplicate',
  'hold',
  'release',
]);
const OUTAGES = { kill: 'crash', pause: 'pause', restart: 'return', resume: 'return' } as const;

interface Column {
  readonly key: string;
  readonly isAction: boolean;
  readonly atMicros: number;
  readonly marks: Mark[];
  readonly faults: Phrase[];
  readonly sent: (Phrase &
    MessageInFlight & {
      readonly times: number;
      readonly isLost: boolean;
      readonly until: string;
    })[];
  apart?: readonly (readonly NodeId[])[];
}

/** Names each distinct message of a round, with its senders or receivers if there are several. */
const headingOf = ({ faults, sent }: Column): readonly Phrase[] => {
  const detail = (text: string): Phrase => ({ text, colour: 'neutral', isDetail: true });
  const [first] = sent;
  const texts = [...new Set(sent.map(({ text }) => text))];
  const word = `${first?.text.split(' ')[0]} `;
  const name = texts.length > 1 && texts.every((text) => text.startsWith(word)) ? word : '';
  const hasOneSender = sent.every(({ from }) => from === first?.from);
  const phrases = texts.map((text): Phrase => {
    const same = sent.filter((each) => each.text === text);
    const who = inNodeOrder([...new Set(same.map(({ from, to }) => (hasOneSender ? to : from)))]);
    const prefix = texts.length > 1 ? `${hasOneSender ? 'to ' : ''}${who.join(', ')}: ` : '';
    return {
      text: prefix + text.slice(name.length),
      colour: same[0]?.colour ?? 'neutral',
      isDetail: name !== '',
    };
  });
  const all = [...faults, ...phrases];
  const kept = all.length > MAX_LABELS ? MAX_LABELS - 1 : MAX_LABELS;
  const times = Math.max(1, ...sent.map((each) => each.times));
  const isEven = sent.every((each) => each.times === times);
  const isLoss = sent.every((each) => each.times === (each.isLost ? times : 1));
  return [
    ...(first && name ? [{ text: name.trim(), colour: first.colour }] : []),
    ...all.slice(0, kept),
    ...(all.length > kept ? [detail(`and ${all.length - kept} more`)] : []),
    ...(times > 1 ? [detail(`${isEven ? '' : isLoss ? 'lost ' : 'up to '}${times} times`)] : []),
    ...sent.flatMap(({ until }) => (until ? detail(until) : [])).slice(0, 1),
  ];
};

/** Returns the groups of servers that cannot reach the largest, each with the clients that reach no other. */
const groupsApart = (world: Run['world']): readonly (readonly NodeId[])[] => {
  const meets = (id: NodeId, group: readonly NodeId[]): boolean =>
    group.some((other) => !world.isCut(id, other) || !world.isCut(other, id));
  let groups: NodeId[][] = [];
  for (const id of world.nodeIds.filter(isServerId))
    groups = [
      ...groups.filter((each) => !meets(id, each)),
      [...groups.filter((each) => meets(id, each)).flat(), id],
    ];
  return groups
    .toReversed()
    .toSorted((a, b) => b.length - a.length)
    .slice(1)
    .map((own) =>
      world.nodeIds.filter((id) => groups.every((each) => meets(id, each) === (each === own))),
    );
};

/** Returns a run from its first action to the moment shown. */
export const runDiagram = (run: Run): RunDiagram => {
  const { protocol, eventCount } = run;
  const first = run.interventions.find((each) => each.atMicros > 0 && each.index < eventCount);
  const from = first?.index ?? run.firstEventCount;
  const events = [...run.records.between(from, Math.min(eventCount, from + MAX_EVENTS))];
  const { notes, drawn, epochs, lost, triggers, routine } = select(protocol, events);

  const columns: Column[] = [];
  const reached = new Map<NodeId, number>();
  const sentIn = new Map<string | undefined, number>();
  const pending = new Map<string, MessageInFlight>();
  /** The last column that an action or a timer began. Nothing later is drawn before it. */
  let barrier = 0;
  let lastFault = 0;
  let atMicros = 0;
  let read = from;
  const open = (key: string, isAction = false): number =>
    columns.push({ key, isAction, atMicros, marks: [], faults: [], sent: [] }) - 1;
  const earliest = (node: NodeId): number => Math.max(barrier, reached.get(node) ?? 0);
  const put = (index: number, mark: Mark): void => {
    columns[index]?.marks.push(mark);
    if (mark.kind !== 'lost' && mark.kind !== 'in flight') reached.set(mark.node, index);
  };
  const end = (sent: MessageInFlight, kind: 'delivered' | 'lost' | 'in flight', least: number) => {
    // A duplicate starts where its original did.
    const message = messageIdOf({ ...sent, copy: 0 });
    const start = sentIn.get(message);
    pending.delete(messageIdOf(sent));
    if (start === undefined) return;
    const colour = messageColour(protocol.describeMessage(sent.message));
    put(Math.max(start, least), { kind, node: sent.to, message, colour });
  };

  for (const event of events) {
    atMicros = event.atMicros;
    if (columns.length >= MAX_COLUMNS) break;
    read++;
    if (event.kind === 'deliver') end(event.message, 'delivered', earliest(event.message.to));
    if (event.kind === 'lost')
      end(
        event.message,
        'lost',
        pending.get(messageIdOf(event.message))?.lossReason ? 0 : lastFault,
      );
    if (event.kind === 'intervention' && event.skipped === undefined) {
      const action = event.entry.intervention;
      if (!UNNAMED.has(action.kind)) {
        const last = columns.at(-1);
        if (last?.key !== FAULTS || last.atMicros !== atMicros) open(FAULTS, true);
        barrier = lastFault = columns.length - 1;
        const column = columns[barrier] as Column;
        const isRepair = ['restart', 'resume', 'heal', 'mend'].includes(action.kind);
        column.faults.push({ text: shortText(action), colour: isRepair ? 'good' : 'bad' });
        if (action.kind in OUTAGES && 'node' in action)
          put(barrier, { kind: OUTAGES[action.kind as keyof typeof OUTAGES], node: action.node });
        if (['partition', 'heal', 'cut', 'mend'].includes(action.kind))
          column.apart = groupsApart(run.fork(event.index + 1));
      }
      for (const sent of event.destroyed) end(sent, 'lost', action.kind === 'drop' ? 0 : lastFault);
    }
    const cause = sentIn.get(triggers.get(originOf(event)));
    const [note, ...more] = notes.get(event.index) ?? [];
    if (note) {
      // A timeout comes after all that is drawn, but the same timeout at several servers shares a column.
      let index = earliest(note.node);
      if (cause === undefined) {
        const least = Math.max(columns.length - 2, lastFault, (reached.get(note.node) ?? -1) + 1);
        index = columns.findIndex(({ key }, at) => at >= least && key === note.text);
        if (index < 0) barrier = index = open(note.text);
      }
      for (const each of [note, ...more]) put(index, each);
    }
    const own = new Map<string, number>();
    for (const sent of event.sent) {
      const message = messageIdOf(sent);
      const times = drawn.get(message);
      if (times === undefined || sent.copy > 0) continue;
      const description = protocol.describeMessage(sent.message);
      const key = `${sent.message.type} ${description.epoch} ${description.family === 'heartbeat'}`;
      const least = Math.max(
        earliest(sent.from),
        cause === undefined
          ? Math.max(columns.length - 1, (reached.get(sent.from) ?? -1) + 1)
          : cause + 1,
      );
      const found =
        own.get(key) ?? columns.findIndex((each, at) => at >= least && each.key === key);
      const index = found < 0 ? open(key, event.kind === 'operation') : found;
      if (cause === undefined && own.size === 0) barrier = index;
      own.set(key, index);
      put(index, { kind: 'send', node: sent.from, message, event: event.index });
      reached.set(sent.from, Math.max(...own.values()));
      const isBare = !isServerId(sent.to) && !/\p{L}/u.test(description.label);
      const text =
        (isBare ? 'returns ' : '') +
        description.label.replace(
          `×${description.cells.length}`,
          `${description.cells.length} entries`,
        );
      columns[index]?.sent.push({
        ...sent,
        text,
        colour: messageColour(description),
        times,
        isLost: lost.has(message),
        until:
          (epochs.get(message) ?? description.epoch) === description.epoch
            ? ''
            : `to ${protocol.epochWord} ${epochs.get(message)}`,
      });
      sentIn.set(message, index);
      pending.set(message, sent);
    }
  }
  for (const sent of pending.values()) end(sent, 'in flight', 0);

  const world = run.fork(from);
  const servers = world.nodeIds.filter(isServerId);
  const ids = inNodeOrder([
    ...new Set(columns.flatMap(({ marks }) => marks.map(({ node }) => node))),
  ]);
  const all = inNodeOrder([...new Set([...ids, ...(servers.length > 7 ? [] : servers)])]);
  // The sides of the first partition lie together, with their clients outermost.
  const apart = columns.find((each) => each.apart?.length)?.apart?.flat() ?? [];
  const rank = (id: NodeId): number =>
    apart.includes(id) ? 3 - Number(isServerId(id)) : Number(isServerId(id));
  const input = { ...figureInput(run), nodes: servers.map((id) => world.node(id)) };
  const time = (micros: number): string => `${(micros / 1e6).toFixed(2)} s`;
  return {
    lifelines: all.toSorted((a, b) => rank(a) - rank(b)).map((id) => nodeHeading(input, id)),
    columns: columns.map((each): RunColumn => ({ ...each, heading: headingOf(each) })),
    omissions: [
      routine > 0 && `${routine} routine ${routine === 1 ? 'message' : 'messages'}`,
      servers.some((id) => !all.includes(id)) && 'servers that take no part',
      read < eventCount && `everything from ${time(atMicros)} to ${time(run.nowMicros)}`,
    ].filter((each) => each !== false),
  };
};
