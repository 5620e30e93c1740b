import { expect, it } from 'vitest';
import { TrueClocks } from '../../protocols/clock-sync/properties/true-clocks.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { partitionServers } from '../../session/network/create-partition.ts';
import { openFreePlay } from '../../session/testing/open-free-play.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { Run } from '../../sim/run/run.ts';
import { boxesOverlap, segmentMeetsBox } from '../layout/geometry.ts';
import { textBoxesOf } from '../layout/text-boxes.ts';
import { StageViewModelBuilder } from '../stage-view.ts';
import { composeStage } from '../testing/compose.ts';
import { playWriteCrashAndPartition } from '../testing/messy-run.ts';
import { FREE_PLAY_STAGE_SIZES, layOutRunAsPage, STORY_STAGE_SIZES } from '../testing/screens.ts';
import { placeClocksAndLocks } from './place-instruments.ts';
import { readClocksAndLocks } from './readings.ts';

/** Visits each stop of each of a protocol's stories. */
async function* stopsOf(id: string) {
  const protocol = await loadProtocol(id);
  for (const { scenario } of [...protocol.scenarios, ...(protocol.ruleScenarios?.() ?? [])]) {
    const run = Run.start(protocol, scenario);
    for (const { atMicros } of scenario.captions ?? []) {
      run.advanceTo(atMicros);
      yield {
        run,
        readings: readClocksAndLocks(run.world, new StageViewModelBuilder().build(run)),
      };
    }
  }
}

it('shows each clock’s offset as the accuracy monitor measures it', async () => {
  expect.hasAssertions();
  for await (const { readings, run } of stopsOf('clock-sync')) {
    const clocks = new TrueClocks();
    for (const record of run.records.between(0, run.eventCount)) clocks.observe(record);
    for (const { errorMicros, id } of clocks.readAll(run.nowMicros)) {
      const { handDegrees, label } = readings.find((each) => each.id === id);
      const millis = Math.round(Math.abs(errorMicros) / 1_000);
      if (millis === 0) expect(label).toBe('on time');
      else expect(Math.sign(handDegrees)).toBe(Math.sign(errorMicros));
      if (millis > 0 && millis < 1_000)
        expect(label).toBe(`${millis} ms ${errorMicros > 0 ? 'fast' : 'slow'}`);
    }
  }
});

it.each([
  ['mutual-exclusion', ({ value }) => value === 'held'],
  ['leases', ({ context }) => context.hasLease],
])('draws a padlock at each holder in %s, and marks two at once', async (id, holds) => {
  const seen = new Set();
  for await (const {
    readings,
    run: { world },
  } of stopsOf(id)) {
    const holders = world.nodeIds.filter(
      (each) => world.node(each).status !== 'down' && holds(world.node(each).state),
    );
    expect(readings.filter(({ state }) => state !== 'waiting')).toMatchObject(
      holders.map((each) => ({ id: each, state: holders.length > 1 ? 'contested' : 'held' })),
    );
    for (const { state } of readings) seen.add(state);
  }
  expect(seen).toEqual(new Set(['waiting', 'held', 'contested']));
});

it.each([
  ['clock-sync', 'clock'],
  ['spanner', 'clock'],
  ['mutual-exclusion', 'lock'],
  ['leases', 'lock'],
])('has room at every server of %s for a %s', async (id, kind) => {
  const protocol = await loadProtocol(id);
  const run = Run.start(protocol, freePlayOf(protocol).scenario);
  run.advanceTo(1_000);
  for (const screen of STORY_STAGE_SIZES) {
    const { layout, members, widths } = layOutRunAsPage(
      run,
      new StageViewModelBuilder().build(run),
      screen,
    );
    const boxes = placeClocksAndLocks(
      members.servers.map((each) => ({ id: each, kind })),
      layout,
      textBoxesOf(layout, widths),
      [],
    );
    expect([...boxes.keys()], screen.name).toEqual(members.servers);
  }
});

it.each(['clock-sync', 'spanner'])(
  'keeps the clocks of %s off the gap and the headings',
  async (id) => {
    const { session } = await playWriteCrashAndPartition(await loadProtocol(id), 1, {
      crashes: false,
    });
    for (const screen of FREE_PLAY_STAGE_SIZES) {
      const { layout } = composeStage(session.store.getState(), screen);
      const wanted = [...layout.points.keys()]
        .filter(isServerId)
        .map((each) => ({ id: each, kind: 'clock' }));
      const boxes = [...placeClocksAndLocks(wanted, layout, [], []).values()];
      expect(boxes, screen.name).toHaveLength(wanted.length);
      expect(
        boxes.filter((box) => layout.reserved.some((other) => boxesOverlap(box, other))),
      ).toEqual([]);
    }
  },
);

it.each(['n2', 'n3', 'n4'])(
  'keeps the clocks off the links to the time server when %s is cut off',
  async (lone) => {
    const { session, settle } = await openFreePlay(await loadProtocol('clock-sync'));
    partitionServers([lone], session);
    settle();
    for (const screen of FREE_PLAY_STAGE_SIZES) {
      const { layout, texts } = composeStage(session.store.getState(), screen);
      const servers = ['n1', 'n2', 'n3', 'n4'].filter((id) => id !== lone);
      const links = servers.slice(1).map((id) => [layout.points.get('n1'), layout.points.get(id)]);
      const boxes = placeClocksAndLocks(
        servers.map((id) => ({ id, kind: 'clock' })),
        layout,
        texts,
        links,
      );
      expect(
        servers.filter((id) => links.some((link) => segmentMeetsBox(...link, boxes.get(id)))),
        screen.name,
      ).toEqual([]);
    }
  },
);
