import { expect, it } from 'vitest';
import {
  measureWriteWait,
  startWithLatencyMatrix,
} from '../../../narration/waits/testing/measure-write.ts';
import { layoutWaitDiagram } from './layout-wait.ts';
import { waitAxisOf } from './wait-axis.ts';

const start = (acknowledge, nodes = 5) =>
  startWithLatencyMatrix(
    { protocol: 'primary-backup', parameters: { acknowledge } },
    () => 10_000,
    {
      nodes,
    },
  );

const shapesOf = (wait, axis = waitAxisOf([wait])) =>
  layoutWaitDiagram(wait, axis, { width: 420, height: 240 }, 'green').sections[0].shapes;

const textsOf = (wait) => shapesOf(wait).flatMap(({ text }) => text ?? []);

/** Returns the x at which each message of the critical path begins. */
const startsOf = (wait, axis) =>
  wait.steps
    .filter(({ message }) => message)
    .map(({ message }) => shapesOf(wait, axis).find(({ subject }) => subject?.message === message))
    .map(({ d }) => Number.parseFloat(d.slice(1)));

it('marks the quorum and the regions, and says “not waited for” only if an answer came later', async () => {
  expect(textsOf(measureWriteWait(await start('majority'), 'c1'))).toEqual(
    expect.arrayContaining(['3 of 5', 'atn2', 'not waited for']),
  );
  expect(textsOf(measureWriteWait(await start('all'), 'c1'))).not.toContain('not waited for');
});

it('draws equal times at equal places on a shared axis', async () => {
  const waits = [
    measureWriteWait(await start('none'), 'c1'),
    measureWriteWait(await start('all'), 'c1'),
  ];
  const [fast, slow] = waits.map((wait) => startsOf(wait, waitAxisOf(waits)));
  expect(fast).toEqual(slow.slice(0, 2));
  expect(slow[3] - slow[0]).toBeCloseTo(3 * (fast[1] - fast[0]));
});

it('folds a long timeout and gives its length, so that messages keep their room', async () => {
  const run = await start('majority');
  run.intervene({ kind: 'kill', node: 'n5' });
  const wait = measureWriteWait(run, 'c1', 'n5');
  const [request, next] = startsOf(wait);
  expect(textsOf(wait)).toEqual(expect.arrayContaining(['timeout', '500 ms']));
  expect(next - request).toBeGreaterThan(30);
});

it('keeps the critical path of a large cluster, and counts the nodes that it leaves out', async () => {
  const wait = measureWriteWait(await start('all', 21), 'c1');
  expect(startsOf(wait)).toHaveLength(4);
  expect(textsOf(wait)).toContain('and 11 more nodes');
});
