import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import {
  listDesignPlacements,
  loadLecturePlacements,
} from '../../session/testing/course-placements.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { Run } from '../../sim/run/run.ts';
import { regionsFor } from '../../sim/scenario/world-regions.ts';
import { chooseStageBounds } from '../layout/arrange-stage.ts';
import { StageViewModelBuilder } from '../stage-view.ts';
import { planRegionBoxes } from './plan-boxes.ts';
import { listRoundTrips } from './round-trips.ts';
import { regionLossStatusOf } from './shown-region.ts';

const DESIGN_STAGES = [
  { name: 'Watch it fail', width: 907, height: 475, isPresenting: false },
  { name: 'Watch it fail in Present', width: 844, height: 465, isPresenting: true },
];

const STAGES = [
  { name: 'a laptop', width: 907, height: 377, isPresenting: false },
  { name: 'a slide', width: 844, height: 400, isPresenting: true },
  { name: 'an open question', width: 1_280, height: 400, isPresenting: true },
  { name: 'a handout', width: 698, height: 414, isPresenting: false },
];

const planOn = ({ isPresenting, ...pixels }, placement) => {
  const ids = Object.keys(placement);
  const planned = { servers: ids.filter(isServerId), clients: ids.filter((id) => !isServerId(id)) };
  const frame = chooseStageBounds(
    pixels,
    { planned, homes: new Map(), positions: {} },
    { hasOverlay: false, isPresenting },
  );
  return planRegionBoxes(planned, planned.clients, regionsFor(placement), frame);
};

const stagesWithoutBoxes = (placement, stages = STAGES) =>
  stages.filter((stage) => !planOn(stage, placement)).map(({ name }) => name);

it('gives boxes to every run of the lecture on designs', async () => {
  const placements = await loadLecturePlacements();
  expect(placements.length).toBeGreaterThan(5);
  for (const placement of placements)
    expect.soft(stagesWithoutBoxes(placement), JSON.stringify(placement)).toEqual([]);
});

it('gives boxes to the first design and the solutions of every problem', () => {
  for (const placement of listDesignPlacements())
    expect
      .soft(stagesWithoutBoxes(placement, DESIGN_STAGES), JSON.stringify(placement))
      .toEqual([]);
});

const start = async () => {
  const placement = { n1: 'virginia', n2: 'virginia', n3: 'dublin' };
  const scenario = {
    protocol: 'raft',
    seed: 1,
    nodes: 3,
    clients: [],
    script: [],
    untilMicros: 1_000_000,
    regions: regionsFor(placement),
  };
  return {
    run: Run.start(await loadProtocol('raft'), scenario),
    regions: planOn(STAGES[0], placement).regions,
  };
};

it('gives the round trip of links that are still unused, and follows their changes', async () => {
  const { regions, run } = await start();
  const texts = () => listRoundTrips(run, regions, [], true).map(({ text }) => text);
  expect(texts()).toEqual(['74 ms round trip']);
  run.intervene({
    kind: 'setLink',
    from: 'n1',
    to: 'n3',
    settings: { latencyMicros: [63_000, 63_000] },
  });
  expect(texts()).toEqual(['74 ms to 100 ms round trip']);
  run.intervene({ kind: 'setLink', settings: { latencyMicros: [5_000, 5_000] } });
  expect(texts()).toEqual(['10 ms round trip']);
  run.intervene({ kind: 'partition', groups: [['n3']] });
  expect(texts()).toEqual([]);
});

it.each([
  [['n1', 'n3'], {}, [null, null]],
  [['n1', 'n2'], {}, ['down', null]],
  [['n1', 'n3'], { destroys: true }, [null, 'destroyed']],
])('says which regions are lost when %j crash with %j', async (nodes, options, losses) => {
  const { regions, run } = await start();
  for (const node of nodes) run.intervene({ kind: 'kill', node, ...options });
  const view = new StageViewModelBuilder().build(run);
  expect(regions.map((region) => regionLossStatusOf(region, view, run.scenario))).toEqual(losses);
});
