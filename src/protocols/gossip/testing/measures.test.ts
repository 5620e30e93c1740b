import { expect, it } from 'vitest';
import { figureInput } from '../../../kit/figures/input.ts';
import { milliseconds, seconds } from '../../../sim/data/time.ts';
import type { Run } from '../../../sim/run/run.ts';
import { storyRun } from '../../testing/scenario-runs.ts';
import { gossip } from '../index.ts';
import { EpidemicLog } from '../properties/measures.ts';
import { figures } from '../teaching/figure.ts';

/** A ring of four. x spreads by rumour alone from n1 to its neighbours, and then to n3. */
const ring = (settings = '', actions = '20 ms c1 put x=1 to n1') =>
  storyRun(
    gossip,
    `# (ends 1 s)
    with nodes 4, clients 1, latency 10 ms, topology ring
    with rumours push, k 1, fanOut 2, antiEntropy none ${settings}
    ${actions}`,
  );

const measuresOf = ({ records }: Run) => {
  const log = new EpidemicLog();
  for (const record of records) log.observe(record);
  return Object.fromEntries(log.measures().map(({ id, value }) => [id, value]));
};

it('measures a rumour on a ring of four exactly', () => {
  // Cycle 1: n1 pushes to n2 and n4. Cycle 2: n1 pushes to both unnecessarily; n2 and n4 push to n1
  // unnecessarily, and to n3. Cycle 3: n3 makes two unnecessary pushes, and so do n2 and n4, which
  // are still infective after their useful pushes in cycle 2.
  expect(measuresOf(ring())).toEqual({
    residue: 0,
    traffic: (2 + 2 + 4 + 2 + 4) / 4,
    messages: (2 * (2 + 2 + 4 + 2 + 4)) / 4,
    'average-delay': (0 + 1 + 1 + 2) / 4,
    'last-delay': 2,
  });
});

it('sites that are cut off are the residue; a run without updates measures nothing', () => {
  expect(measuresOf(ring('', '5 ms part n3\n20 ms c1 put x=1 to n1'))['residue']).toBe(25);
  const { messages, ...others } = measuresOf(ring('', ''));
  expect(messages).toBe(0);
  expect(new Set(Object.values(others))).toEqual(new Set([null]));
});

it('delays are whole cycles where cycles are synchronous, and fractions of them elsewhere', () => {
  const last = measuresOf(ring(', cycles independent'))['last-delay'];
  expect(last).toBeGreaterThan(0);
  expect(Number.isInteger(last)).toBe(false);
});

/** Returns the numbers of susceptible, infective and removed sites at the end of the curve. */
const countsAt = (run: Run, millis: number) => {
  run.seekTo(milliseconds(millis));
  const curve = figures(figureInput(run))[0]?.diagrams[0];
  return curve?.kind === 'series' ? curve.series.map(({ points }) => points.at(-1)?.[1]) : [];
};

it('the infection curve counts susceptible, infective and removed sites', () => {
  const run = ring();
  expect([10, 50, 150, 250, 350, 450].map((millis) => countsAt(run, millis))).toEqual([
    [4, 0, 0],
    [3, 1, 0],
    [1, 3, 0],
    [0, 4, 0],
    [0, 3, 1],
    [0, 0, 4],
  ]);
});

it('the infection curve follows an intervention in the past', () => {
  const run = ring();
  expect(countsAt(run, 500)).toEqual([0, 0, 4]);
  expect(countsAt(run, 150)).toEqual([1, 3, 0]);
  run.intervene({ kind: 'partition', groups: [['n3']] });
  run.advanceTo(seconds(0.9));
  expect(countsAt(run, 900)).toEqual([1, 0, 3]);
});
