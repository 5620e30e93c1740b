/** Checks of diagrams against a run's records. Each returns the problems that it finds. */
import type { FigureLayout } from '../../../../figures/layout.ts';
import type { FigurePoint } from '../../../../figures/shapes.ts';
import { LastDeliveryPerLink, quorumProofOf } from '../../../../narration/index.ts';
import { effectsByKind } from '../../../../sim/machine/effects-by-kind.ts';
import type { SequenceDiagram } from '../../../../sim/protocol/figure.ts';
import { type EventRecord, messageIdOf } from '../../../../sim/run/record.ts';
import type { Run } from '../../../../sim/run/run.ts';
import type { LifelineMark, RunDiagram } from '../model.ts';
import { layoutColumnsInOneStrip } from '../strip.ts';

/** The position of an event on its lifeline. */
interface DrawnEvent {
  readonly event: number;
  readonly node: string;
  readonly x: number;
}

const eventsOf = (run: Run): readonly EventRecord[] => [...run.records.between(0, run.eventCount)];

const marksOf = ({ columns }: RunDiagram): readonly LifelineMark[] =>
  columns.flatMap(({ marks }) => marks);

const findInversions = (drawn: readonly DrawnEvent[]): readonly string[] => {
  const last = new Map<string, DrawnEvent>();
  return drawn
    .toSorted((a, b) => a.event - b.event || a.x - b.x)
    .flatMap((each) => {
      const before = last.get(each.node);
      last.set(each.node, each);
      const isSameStep = Math.floor(before?.event ?? 0) === Math.floor(each.event);
      return before && (isSameStep ? before.x > each.x : before.x >= each.x)
        ? `${each.node}: event ${each.event} is not drawn after event ${before.event}`
        : [];
    });
};

/** Each lifeline has its true order, each arrow has its true ends, and no loss precedes the crash that causes it. */
export const checkEventOrder = (run: Run, diagram: RunDiagram): readonly string[] => {
  const marks = layoutColumnsInOneStrip(diagram.columns)
    .flatMap((column) => column.marks)
    .map(({ left, mark }) => ({ ...mark, x: left }));
  const arrows = marks.filter((mark) => 'message' in mark);
  const wrong = arrows.filter(({ event, kind, message, node, x }) => {
    const record = run.records.at(event);
    const [start, end] = arrows.filter((each) => each.message === message);
    if (kind === 'send') return !end || !record?.sent.map(messageIdOf).includes(message);
    if (start?.kind !== 'send' || start.x >= x) return true;
    if (kind === 'delivered')
      return record?.kind !== 'deliver' || messageIdOf({ ...record.message, copy: 0 }) !== message;
    const isDown = kind === 'lost' && record?.kind === 'lost' && record.reason === 'receiver-down';
    return (
      isDown &&
      marks.some(
        (each) => each.kind === 'crash' && each.node === node && each.event < event && each.x >= x,
      )
    );
  });
  return [
    ...findInversions(marks.filter(({ kind }) => kind !== 'lost' && kind !== 'in flight')),
    ...wrong.map(({ kind, message }) => `${message}: “${kind}” is misplaced`),
  ];
};

/** The same for the live sequence figure, with each server's last crash and restart. */
export const checkLiveDiagramOrder = (
  run: Run,
  { arrows, lifelines }: SequenceDiagram,
): readonly string[] => {
  const showsOutages = lifelines.some(({ outages }) => outages.length > 0);
  const byId = new Map(arrows.map((each) => [each.id, each]));
  const events = eventsOf(run);
  const ends = events.flatMap((record): readonly DrawnEvent[] => {
    const arrives =
      record.kind === 'deliver' ||
      (record.kind === 'lost' && record.reason === 'receiver-down' && showsOutages);
    const arrival = arrives && byId.get(messageIdOf(record.message));
    return [
      ...(arrival ? [{ event: record.index, node: record.message.to, x: arrival.end }] : []),
      ...record.sent.flatMap((sent) => {
        const x = byId.get(messageIdOf(sent))?.start;
        // A step receives before it sends.
        return x === undefined ? [] : { event: record.index + 0.5, node: sent.from, x };
      }),
    ];
  });
  const outages = lifelines.flatMap(({ label: node, outages }) => {
    const own = events.filter((each) => each.node === node);
    const crash = own.findLast(
      (each) =>
        each.kind === 'intervention' && each.entry.intervention.kind === 'kill' && each.before,
    );
    const restart = own.findLast(({ kind }) => kind === 'start');
    return [
      { node, event: crash?.index ?? 0, x: outages.at(-1)?.start ?? 0 },
      { node, event: restart?.index ?? 0, x: outages.at(-1)?.end ?? 0 },
    ].filter(({ x }) => x > 0);
  });
  return [
    ...findInversions([...ends, ...outages]),
    ...arrows
      .filter(({ end, start }) => end <= start)
      .map(({ id }) => `${id} does not go forwards`),
  ];
};

/** Every message is drawn, folded into a drawn one of its link, or routine and counted in the footer. */
export const checkEveryMessageAccountedFor = (run: Run, diagram: RunDiagram): readonly string[] => {
  const { columns, endEvent, firstEvent, folds, omissions } = diagram;
  const drawn = marksOf(diagram).flatMap((mark) => (mark.kind === 'send' ? mark.message : []));
  const shown = new Set([...drawn, ...folds.map(({ message }) => message)]);
  const rest = [...run.records.between(firstEvent, endEvent)]
    .flatMap(({ sent }) => sent)
    .filter((sent) => sent.copy === 0 && !shown.has(messageIdOf(sent)));
  const counted = Number(/(\d+) routine/.exec(omissions.join(' ').replaceAll(',', ''))?.[1] ?? 0);
  const isCounted = (id: string): boolean =>
    columns.some(
      ({ heading, marks }) =>
        marks.some((mark) => mark.kind === 'send' && mark.message === id) &&
        heading.some(({ text }) => /\d times$|later$/.test(text)),
    );
  return [
    shown.size < drawn.length + folds.length && 'a message is shown twice',
    counted !== rest.length && `the footer counts ${counted} of ${rest.length}`,
    endEvent < run.eventCount && !omissions.join().includes('everything from') && 'a silent cut',
    ...folds.map(
      ({ into, message }) =>
        !(isCounted(into) && into.split('#')[0] === message.split('#')[0]) &&
        `${message} is misfolded`,
    ),
    ...rest.map((sent) => {
      const { family, isRoutine, label } = run.protocol.describeMessage(sent.message);
      return (
        !isRoutine &&
        family !== 'heartbeat' &&
        family !== 'acknowledgement' &&
        `${label} is not routine`
      );
    }),
  ].flatMap((problem) => problem || []);
};

/** Returns, for each box that completes a quorum, the members whose last message of that quorum is not drawn. */
export const listUndrawnQuorumMessages = (
  run: Run,
  diagram: RunDiagram,
): readonly (readonly string[])[] => {
  const marks = marksOf(diagram);
  const boxes = new Set(
    marks.flatMap((mark) => ('text' in mark ? `${mark.node} ${mark.event}` : [])),
  );
  const arrived = new Set(marks.flatMap((mark) => (mark.kind === 'delivered' ? mark.message : [])));
  const deliveries = new LastDeliveryPerLink();
  return eventsOf(run).flatMap((event) => {
    const { after, before, effects, index, node } = event;
    if (event.kind === 'deliver') deliveries.take(event.message);
    const { notes } = effectsByKind(effects);
    const types = notes.flatMap(({ quorum }) => quorum ?? []);
    if (!node || !before || !after || !types[0] || !boxes.has(`${node} ${index}`)) return [];
    const counts = [
      ...(quorumProofOf(run.protocol, event, notes, deliveries)?.meters ?? []),
      ...notes
        .flatMap((note) => run.protocol.quorumPairing?.completed(note, before, after) ?? [])
        .flatMap((tally) => tally.counts),
    ];
    const missing = counts
      .flatMap(({ have }) => have)
      .flatMap((member) => deliveries.last(member, node, types) ?? [])
      .map((sent) => messageIdOf({ ...sent, copy: 0 }))
      .filter((id) => !arrived.has(id));
    return [missing.map((id) => `event ${index} lacks ${id}`)];
  });
};

const SAMPLES = Array.from({ length: 21 }, (_, index) => index / 20);

/** Returns points along the straight parts of a path's first stroke. */
const pointsAlong = (d: string): readonly FigurePoint[] => {
  const stroke = /^M[\d. ]+(L[\d. ]+)+/.exec(d)?.[0].slice(1).split('L') ?? [];
  const corners = stroke.map((pair) => pair.split(' ').map(Number));
  return corners.slice(1).flatMap(([x = 0, y = 0], index) => {
    const [fromX = 0, fromY = 0] = corners[index] ?? [];
    return SAMPLES.map((share) => ({
      x: fromX + share * (x - fromX),
      y: fromY + share * (y - fromY),
    }));
  });
};

/** No arrow passes under a box. */
export const checkNoArrowUnderBox = ({ sections }: FigureLayout): readonly string[] =>
  sections.flatMap(({ shapes }) => {
    const points = shapes.flatMap((shape) => (shape.kind === 'path' ? pointsAlong(shape.d) : []));
    return shapes.flatMap((box) =>
      box.kind === 'box' &&
      box.lines[0] &&
      points.some(
        ({ x, y }) => Math.abs(x - box.x) < box.width / 2 && Math.abs(y - box.y) < box.height / 2,
      )
        ? `an arrow passes under “${box.lines[0].text}”`
        : [],
    );
  });
