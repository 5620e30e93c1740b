import { describe, expect, it } from 'vitest';
import { draw, randomInRange, streamKey } from '../../sim/data/random.ts';
import { Run } from '../../sim/run/run.ts';
import { DESIGNS_WITH_WAIT_FORMULA } from './testing/arithmetic.ts';
import {
  compareWaitWithFormula,
  measureWriteWait,
  startWithLatencyMatrix,
} from './testing/measure-write.ts';
import { traceRequestWait } from './trace-wait.ts';

const SEEDS = [1, 2, 3, 4, 5, 6];

const randomMatrix = (seed) => (from, to) =>
  randomInRange(draw(streamKey(seed, `${from}>${to}`), 0), [500, 12_000]);

/** Repeats a run with one message delayed, and returns the same request's wait. */
const withDelay = (
  { nowMicros, protocol, scenario },
  { request },
  { fromMicros, id },
  byMicros,
) => {
  const delay = {
    atMicros: fromMicros + 1,
    intervention: { kind: 'delay', message: id, byMicros },
  };
  const run = Run.start(
    protocol,
    { ...scenario, script: [...scenario.script, delay] },
    { monitors: false },
  );
  run.advanceTo(nowMicros);
  return traceRequestWait(run, request.id);
};

const withRole = ({ messages }, wanted) => messages.filter(({ role }) => role === wanted);

describe.each(DESIGNS_WITH_WAIT_FORMULA)('$protocol $parameters', (design) => {
  it.each(SEEDS)('waits as long as arithmetic says on matrix %i', async (seed) => {
    const [latency, nodes] = [randomMatrix(seed), 3 + (seed % 5)];
    const run = await startWithLatencyMatrix(design, latency, { seed, nodes });
    for (const [client, to] of [['c1', 'n1'], ['c2', `n${nodes - 1}`], ['c2']]) {
      const { expected, traced } = compareWaitWithFormula(
        run,
        measureWriteWait(run, client, to),
        design,
        latency,
      );
      expect(traced).toEqual(expected);
    }
  });
});

describe.each([
  { protocol: 'raft', late: 2 },
  { protocol: 'primary-backup', late: 2 },
  { protocol: 'primary-backup', parameters: { acknowledge: 'all' }, late: 0 },
  { protocol: 'abd', late: 4 },
  { protocol: 'dynamo', parameters: { N: 5, W: 3 }, late: 2 },
  { protocol: 'two-phase-commit', late: 0 },
  { protocol: 'three-phase-commit', late: 0 },
])('the answers in $protocol $parameters', (design) => {
  it.each([1, 2])('matter only if a quorum counted them, on matrix %i', async (seed) => {
    const run = await startWithLatencyMatrix(design, randomMatrix(seed), { seed, nodes: 5 });
    const wait = measureWriteWait(run, 'c1');
    const last = wait.quorums.at(-1);
    expect(withRole(wait, 'late')).toHaveLength(design.late);
    for (const late of withRole(wait, 'late').filter(({ toMicros }) => toMicros > last.atMicros))
      expect(withDelay(run, wait, late, 40_000).steps).toEqual(wait.steps);
    const counted = withRole(wait, 'counted').findLast(({ to }) => to === last.node);
    const slackMicros = last.atMicros - counted.toMicros;
    expect(withDelay(run, wait, counted, slackMicros - 1).steps).toEqual(wait.steps);
    const slower = withDelay(run, wait, counted, slackMicros + 1);
    expect(slower.micros).toBe(wait.micros + 1);
    expect(withRole(slower, 'critical').map(({ id }) => id)).toContain(counted.id);
  });
});
