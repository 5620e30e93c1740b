import { expect, it } from 'vitest';
import { paxos } from '../../protocols/paxos/index.ts';
import { raft } from '../../protocols/raft/index.ts';
import { messageIdOf } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { pillBox } from '../labels/pill-box.ts';
import { placeLabels } from '../labels/place-labels.ts';
import { boxesOverlap, distance, growBox } from '../layout/geometry.ts';
import { rowTopOf } from '../layout/row-slots.ts';
import { textBoxesOf } from '../layout/text-boxes.ts';
import { laneBetween } from '../links/lanes.ts';
import { laneProgress, shapeBox } from '../messages/progress.ts';
import { StageViewModelBuilder } from '../stage-view.ts';
import { layOutRunAsPage, STORY_STAGE_SIZES } from '../testing/screens.ts';
import { openWithServers } from '../testing/twenty-writes.ts';
import { CHIP_TRAY_HEIGHT } from './chip-geometry.ts';
import { boxesAlongChipPath, movingChipBox, planChipFlights } from './flights.ts';
import { chooseMessagesDrawnAsChips } from './message-chips.ts';
import { chipRowsOf } from './rows.ts';

const look = (run: Run) => new StageViewModelBuilder().build(run);

/** Returns Raft just after its leader has sent x=1, perhaps with a cut link to one follower. */
const fanOut = (nodes: number, hasCut = false) => {
  const run = openWithServers(raft, nodes)!;
  const leader = [...look(run).nodes.values()].find(({ leads }) => leads)!.id;
  if (hasCut) run.intervene({ kind: 'cut', from: leader, to: leader === 'n1' ? 'n2' : 'n1' });
  run.intervene({
    kind: 'operation',
    client: 'c1',
    operation: { kind: 'put', key: 'x', value: '1' },
    to: leader,
  });
  const sent = () => run.world.messages().filter(({ message }) => message.entries?.length > 0);
  for (let step = 0; step < 200 && sent().length === 0; step++) run.advanceTo(run.nowMicros + 500);
  const view = look(run);
  const { layout, widths } = layOutRunAsPage(run, view, STORY_STAGE_SIZES[0]);
  const [rows, obstacles] = [chipRowsOf(view, layout), textBoxesOf(layout, widths)];
  const plan = (pausedMicros?: number, shapes = []) =>
    planChipFlights(chooseMessagesDrawnAsChips(run, view, new Set()), {
      ways: { layout, cutShare: () => 0.5 },
      rows,
      losses: [],
      obstacles,
      shapes,
      pausedMicros,
    });
  return { run, view, layout, rows, obstacles, plan, sent: sent() };
};

it('lands each chip of a fan in its slot', () => {
  const { layout, plan, rows } = fanOut(5);
  expect(plan().map(({ copy }) => copy.label)).toEqual(['x=1', 'x=1', 'x=1', 'x=1']);
  for (const { message, pointAt } of plan()) {
    const [row, centre] = [rows.get(message.to)!, layout.points.get(message.to)!];
    const { x, y } = pointAt(message.arrivesAtMicros);
    expect(x).toBeCloseTo(centre.x + row.x + row.chips[1].x);
    expect(y).toBeCloseTo(centre.y + rowTopOf(layout, message.to) + CHIP_TRAY_HEIGHT / 2);
  }
});

it.each([3, 5, 7])('labels a fan among %i servers where no chip passes', (nodes) => {
  const { layout, obstacles, plan } = fanOut(nodes);
  const flights = plan();
  const text = 'AppendEntries';
  const requests = flights.map(({ message: { from, to } }) => ({
    text,
    lane: laneBetween(layout, from, to),
  }));
  const [centre] = placeLabels(
    requests,
    [...obstacles, ...flights.flatMap(boxesAlongChipPath)],
    layout.size,
  ).values();
  for (const { message, pointAt, width } of flights)
    for (let micros = message.sentAtMicros; micros < message.arrivesAtMicros; micros += 100) {
      const chip = growBox(movingChipBox(pointAt(micros), width), -8);
      expect(boxesOverlap(chip, pillBox(centre, text))).toBe(false);
    }
});

it('rests one chip of a broadcast, clear of the nodes, wherever the run is paused', () => {
  const { obstacles, plan, run } = fanOut(7);
  for (let micros = run.nowMicros; micros < run.nowMicros + 12_000; micros += 1_000) {
    const boxes = plan(micros).map(({ pointAt, width }) => movingChipBox(pointAt(micros), width));
    expect(boxes).toHaveLength(1);
    expect(obstacles.filter((it) => boxesOverlap(it, boxes[0]))).toEqual([]);
  }
});

it('rests a chip clear of a message that travels with it', () => {
  const { layout, plan, run, sent } = fanOut(5);
  for (let micros = run.nowMicros; micros < run.nowMicros + 12_000; micros += 1_000) {
    const flights = plan(
      micros,
      sent.map((each) => ({ ...each })),
    );
    expect(flights).toHaveLength(1);
    for (const { message, pointAt, width } of flights) {
      const lane = laneBetween(layout, message.from, message.to);
      const shape = shapeBox(lane, laneProgress(message, micros, 1));
      expect(boxesOverlap(movingChipBox(pointAt(micros), width), shape)).toBe(false);
    }
  }
});

it('draws a lost message as a chip at rest only if the stop is about it', () => {
  const { run, sent, view } = fanOut(5, true);
  const lost = sent.find(({ lossReason }) => lossReason === 'cut')!;
  const atRest = (...subject) =>
    chooseMessagesDrawnAsChips(run, view, new Set(subject), true).map(({ message }) => message);
  expect(atRest()).not.toContain(lost);
  expect(atRest(messageIdOf(lost))).toContain(lost);
});

it('stops a chip on its own side of a cut', () => {
  const { layout, plan } = fanOut(5, true);
  const { message, pointAt } = plan().find((each) => each.message.lossReason === 'cut')!;
  const far = (id: string) => distance(pointAt(message.arrivesAtMicros), layout.points.get(id)!);
  expect(far(message.from)).toBeLessThan(far(message.to));
});

it('draws the first of two broadcasts of one value as the chip on every link', () => {
  for (const nodes of [3, 5, 7]) {
    const run = openWithServers(paxos, nodes)!;
    const operation = { kind: 'propose', value: 'A' };
    run.intervene({ kind: 'operation', client: 'c1', operation, to: 'n1' });
    const chips = () =>
      chooseMessagesDrawnAsChips(run, look(run), new Set()).filter(
        ({ message }) => message.from === 'n1',
      );
    while (chips().length === 0) run.advanceTo(run.world.nextEventMicros());
    expect(chips().map(({ message }) => paxos.describeMessage(message.message).label)).toEqual(
      Array(nodes - 1).fill('ACCEPT (1, A)'),
    );
  }
});

it('draws only the stop’s subject as a chip in a busy run', () => {
  const { run, sent, view } = fanOut(15);
  expect(chooseMessagesDrawnAsChips(run, view, new Set())).toEqual([]);
  expect(
    chooseMessagesDrawnAsChips(run, view, new Set([messageIdOf(sent[3])])).map(
      ({ message }) => message,
    ),
  ).toEqual([sent[3]]);
});
