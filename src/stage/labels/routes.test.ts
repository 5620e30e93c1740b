import { expect, it } from 'vitest';
import { parseStoryActions } from '../../narration/experiments/experiment.ts';
import { chord } from '../../protocols/chord/index.ts';
import { clockSync } from '../../protocols/clock-sync/index.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { swim } from '../../protocols/swim/index.ts';
import { storyRun } from '../../protocols/testing/scenario-runs.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import { pillBox } from './pill-box.ts';
import { placeRouteLabels } from './place-route-labels.ts';

/** Returns the first route after some actions whose reply has reached the node that started it. */
const routeAfter = (protocol: Protocol, actions: string) => {
  const run = Run.start(protocol, freePlayOf(protocol).scenario);
  run.advanceTo(1_000);
  for (const action of parseStoryActions(run, actions)) run.intervene(action);
  while (run.stepForward() && run.eventCount < 1_000) {
    const hops = protocol.route([...run.records.between(0, run.eventCount)]);
    if (hops.some(({ kind, to }) => kind === 'reply' && to === hops[0].from)) return hops;
  }
  return [];
};

it('traces a Chord lookup along the fingers and back', () => {
  expect(routeAfter(chord, 'c1 lookup 50 to n1').map(({ to, label }) => [to, label])).toEqual([
    ['n5', 'hop 1'],
    ['n6', 'hop 2'],
    ['n1', 'key 50 is at id 50'],
  ]);
});

it('traces a SWIM probe around a cut link', () => {
  expect(routeAfter(swim, 'cut n1<>n3').map(({ label }) => label)).toEqual([
    '1. PING lost',
    '2. PING-REQ',
    '3. PING',
    '4. ACK',
    '5. ACK',
  ]);
});

it('shows where the Chord lookup on each side of a partition is stuck', () => {
  const run = storyRun(
    chord,
    '# (ends 2100 ms)\nwith nodes 8\n1 s partition n6 n7 n8 c2\n2 s c1 lookup 54 to n1, c2 lookup 20 to n6',
  );
  const ends = chord
    .route([...run.records.between(0, run.eventCount)])
    .filter(({ isDeadEnd }) => isDeadEnd);
  expect(ends).toHaveLength(2);
  for (const { label, to } of ends) {
    expect(label).toBe(`stuck at ${to}`);
    expect(run.world.node(to).state.context.successors).toEqual([]);
  }
});

it('traces the SWIM probe of the caption, although others have begun since', () => {
  const run = storyRun(swim, '# (ends 2 s)\nwith nodes 5\n1 s partition n4 n5');
  const events = [...run.records.between(0, run.eventCount)];
  const requests = events.filter(
    ({ kind, message }) => kind === 'deliver' && message.message.type === 'pingReq',
  );
  expect(new Set(requests.map(({ message }) => message.from)).size).toBeGreaterThan(1);
  for (const { message } of requests) {
    const [ping, request] = swim.route(events, { nodes: [], messages: [message] });
    expect([ping.from, ping.to, request.from]).toEqual([
      message.from,
      message.message.probe.target,
      message.from,
    ]);
  }
});

it('marks a clock’s lost poll until a later one arrives', () => {
  const run = storyRun(clockSync, '# (ends 4 s)\nwith nodes 3\n1 s partition n3\n2500 ms heal');
  const routeAt = (micros: number) =>
    clockSync.route([...run.records].filter(({ atMicros }) => atMicros < micros));
  expect(routeAt(2_400_000)).toEqual([{ from: 'n3', to: 'n1', kind: 'lost', label: 'POLL lost' }]);
  expect(routeAt(4_000_000)).toEqual([]);
});

it('keeps a label off its arrow, and on its sender’s side of a partition', () => {
  const [start, control, end] = [120, 110, 100].map((y) => ({ x: 150, y }));
  const boundary = { groups: [0, 1], line: [0, 300].map((x) => ({ x, y: 100 })) };
  const sender = { left: 110, right: 190, top: 120, bottom: 180 };
  const text = 'PING lost';
  const [centre] = placeRouteLabels(
    [{ text, lane: { start, control, end } }],
    [sender],
    [boundary],
    { width: 300, height: 200 },
  );
  const { left, right, top } = pillBox(centre, text);
  expect(top).toBeGreaterThan(100);
  expect(right <= sender.left || left >= sender.right).toBe(true);
});
