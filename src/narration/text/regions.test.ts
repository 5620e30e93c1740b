import { expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { Run } from '../../sim/run/run.ts';
import { regionsFor } from '../../sim/scenario/world-regions.ts';
import { loadNarrator } from '../episodes/load-narrator.ts';
import { listRunStops } from '../stops/stops.ts';
import { describeInterventionInScenario } from './interventions.ts';

const TWO = {
  n1: 'virginia',
  n2: 'virginia',
  n3: 'dublin',
  n4: 'dublin',
  n5: 'dublin',
  c1: 'virginia',
};
const THREE = { ...TWO, n5: 'california' };
const FOUR = { ...THREE, n4: 'saopaulo' };

const partition = (text: string) => ({
  kind: 'partition',
  groups: text.split(' | ').map((group) => group.split(' ')),
});
const setupOf = (placement) => ({ nodes: 5, clients: [{}], regions: regionsFor(placement) });

it.each([
  ['n3 n4 n5 | n1 n2 c1', 'Virginia is cut off', THREE],
  ['n1 n2 c1', 'Virginia is cut off', THREE],
  ['n1 n2 c1 | n3 n4 n5', 'Virginia and Dublin are cut off from each other', TWO],
  ['n1 n2 n5 c1 | n3 n4', 'Dublin and São Paulo are cut off', FOUR],
  ['n1 c1 | n2 n3 n4 n5', 'a partition separates n1 and c1 from n2, n3, n4 and n5', THREE],
  ['n1 n2 | n3 n4 n5 c1', 'a partition separates n1 and n2 from n3, n4, n5 and c1', THREE],
  ['n1 n2 | n3 n4 n5', 'a partition separates n1 and n2 from n3, n4 and n5', THREE],
])('words the partition %s as “%s”', (groups, text, placement) => {
  expect(describeInterventionInScenario(setupOf(placement), partition(groups))).toBe(text);
});

const crash = (...nodes) => nodes.map((node) => ({ kind: 'kill', node }));

it.each([
  [
    /^Virginia is cut off\. The side with Virginia cannot .*; the side with Dublin and California can/,
    [partition('n1 n2 c1')],
  ],
  [/^Virginia goes down: n1 and n2 crash\. With 3 of 5/, crash('n1', 'n2')],
  [/^n1 crashes\. n3 crashes\./, crash('n1', 'n3')],
  [/^n5 crashes\./, crash('n5')],
])('has the caption %s', async (caption, actions) => {
  const protocol = await loadProtocol('raft');
  await loadNarrator(protocol);
  const run = Run.start(protocol, {
    ...freePlayOf(protocol).scenario,
    ...setupOf(THREE),
    untilMicros: 20_000,
  });
  run.advanceTo(10_000);
  for (const action of actions) run.intervene(action);
  expect(listRunStops(run).findLast(({ action }) => action)?.text).toMatch(caption);
});
