import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import type { SessionState } from '../../session/state.ts';
import { openFreePlay } from '../../session/testing/open-free-play.ts';
import { isInZone } from '../layout/free-space.ts';
import { type Box, boxesOverlap, segmentMeetsBox } from '../layout/geometry.ts';
import { obstaclesOf } from '../layout/layout.ts';
import { textBoxesOf, textWidthsOf } from '../layout/text-boxes.ts';
import { neighbour } from '../nodes/neighbour.ts';
import {
  bridgingClients,
  gatherClients,
  labelHeadings,
  partitionZones,
  placeZoneLabels,
  rectangleZones,
  splitStage,
  withLinksInZones,
} from '../partition-extras.ts';
import { outlinesOf } from '../partitions/boundaries.ts';
import { edgesOf } from '../quorums/outline.ts';
import { centreOf } from '../quorums/place-label.ts';
import { markQuorums, shapeQuorums } from '../quorums/place-quorums.ts';
import { shownQuorums } from '../quorums/shown-quorums.ts';
import { playMessily } from '../testing/messy-run.ts';
import { layOut, WINDOWS } from '../testing/screens.ts';
import { stageViewOf } from '../use-stage.ts';
import { growBox } from './areas.ts';
import { freedomOf } from './freedom.ts';

/** Composes the stage as the page does. */
const compose = (state: SessionState, screen: (typeof WINDOWS)[number]) => {
  const view = stageViewOf(state);
  const { cuts, members, outlooks } = view;
  // The user's partition does not change the clients' home servers.
  const scenario = { ...state.run.scenario, script: [] };
  const { homes, layout: whole, planned } = layOut({ scenario }, view, screen);
  const parts = outlooks.map(({ part }) => part);
  const freedom = freedomOf(view, scenario);
  const bridging = bridgingClients(members, cuts, parts);
  const request = { whole, parts, homes, bridging, planned: planned.clients, covered: [] };
  const split =
    freedom === 'none' ? null : splitStage({ ...request, keepsOrder: freedom === 'turn' });
  const layout =
    split?.layout ?? gatherClients(whole, parts, Object.keys(scenario.positions ?? {}), []);
  const zones = split ? rectangleZones(split.areas) : partitionZones(layout, parts, [], homes);
  const widths = textWidthsOf(
    view,
    split || !zones ? layout : withLinksInZones(layout, parts, zones),
  );
  const tightBoxes = textBoxesOf(layout, widths);
  const boxes = [...obstaclesOf(layout), ...tightBoxes];
  const headings = split
    ? labelHeadings(split.headings, outlooks)
    : placeZoneLabels(outlooks, zones, { boxes, tightBoxes, links: [] }, layout.size);
  const texts = [...tightBoxes, ...headings.flatMap((heading) => heading?.box ?? [])];
  const sides = parts.map((part, index) => ({
    ...part,
    heading: headings[index],
    zone: outlinesOf(zones, index, layout.size),
  }));
  const boundaries = zones?.boundaries ?? [];
  const pictures = shownQuorums(state, false);
  const surroundings = { layout, sides, boundaries, texts, obstacles: boxes, links: [] };
  const { counts, labels } = markQuorums(shapeQuorums(pictures, layout) ?? [], surroundings, []);
  const words = [
    ...counts,
    ...labels.map((label) => ({ ...label, text: label.lines.map(({ text }) => text).join(' ') })),
  ];
  return { ...surroundings, pictures, widths, words };
};

/** A text's box has this much empty margin. */
const MARGIN = 4;

const faultsOf = ({
  boundaries,
  layout,
  pictures,
  sides,
  texts,
  widths,
  words,
}: ReturnType<typeof compose>): readonly string[] => {
  const borders = boundaries.flatMap(({ line }) => edgesOf(line).slice(0, -1));
  const check = (name: string, box: Box, owners: readonly string[]) => [
    borders.some((border) => segmentMeetsBox(...border, growBox(box, -MARGIN))) &&
      `the boundary crosses ${name}`,
    !sides.some(
      ({ servers, zone }) =>
        owners.some((id) => servers.includes(id)) && isInZone(zone, centreOf(box)),
    ) && `${name} is on the wrong side`,
  ];
  const ofSides = sides.flatMap(({ clients, heading, servers }) => [
    ...(heading
      ? check(heading.sentence, heading.box, servers)
      : [sides.length > 1 && 'a side has no heading']),
    ...[...servers, ...clients].flatMap((id) =>
      textBoxesOf(layout, widths, [id]).flatMap((box) => check(id, box, servers)),
    ),
  ]);
  const ofQuorums = pictures
    .filter(({ counts }) => counts.length > 0)
    .flatMap((picture) => {
      const { isEarlier, members, node, overlap, title } = picture;
      const own = words.filter((each) => each.picture === picture);
      if (own.length !== 1) return `${title} has ${own.length} labels`;
      const [{ box, text }] = own;
      return [
        !/\d of |needs \d/.test(text) && `${title} has no count`,
        overlap?.text.includes('f + 1') && !text.includes('f + 1') && `${title} lacks f + 1`,
        texts.some((other) => boxesOverlap(growBox(box, -MARGIN), other)) && `${title} covers text`,
        ...check(title, box, isEarlier ? members : [node]),
      ];
    });
  const reached = new Set(['n1']);
  for (const id of reached)
    for (const key of ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown'])
      reached.add(neighbour(layout.points, id, key) ?? id);
  const ofKeys = [...layout.points.keys()].map(
    (id) => !reached.has(id) && `no arrow key reaches ${id}`,
  );
  return [...ofSides, ...ofQuorums, ...ofKeys].filter((fault) => typeof fault === 'string');
};

it.each([
  ['raft', 3, 1],
  ['raft', 5, 2],
  ['raft', 7, 3],
  ['primary-backup', 3, 4],
  ['dynamo', 5, 5],
  ['dynamo', 5, 6],
  ['pbft', 4, 7],
  ['pbft', 7, 8],
  ['multi-paxos', 5, 9],
  ['zab', 5, 10],
  ['abd', 5, 11],
  ['paxos', 5, 12],
  ['chain-replication', 5, 13],
  ['raft', 9, 14],
] as const)(
  '%s with %i servers keeps every count, and every mark on its own side (seed %i)',
  async (id, nodes, seed) => {
    const faults = new Set<string>();
    const { session } = await playMessily(await loadProtocol(id), seed, { nodes }, (play) => {
      for (const screen of WINDOWS)
        for (const fault of faultsOf(compose(play.session.store.getState(), screen)))
          faults.add(`${screen.name}: ${fault}`);
    });
    expect(stageViewOf(session.store.getState()).outlooks).toHaveLength(2);
    expect([...faults]).toEqual([]);
  },
  120_000,
);

it('keeps a side’s count in its heading when the other side writes', async () => {
  const choices = { crashes: false, partition: 1 };
  const { session } = await playMessily(await loadProtocol('raft'), 1, choices);
  const { words } = compose(session.store.getState(), WINDOWS[1]);
  expect(words.map(({ pips }) => pips).sort()).toEqual([
    [true, true, false],
    [true, true, true],
  ]);
});

it.each(WINDOWS.slice(0, 4))(
  'has five servers’ rows outside their circle at $name',
  async (screen) => {
    const { session } = await openFreePlay(await loadProtocol('raft'));
    expect(compose(session.store.getState(), screen).layout.docks.size).toBe(5);
  },
);
