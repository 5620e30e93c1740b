import { distributionOf } from '../../check/metrics/distribution.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { prepareWriteBenchmark } from '../../session/bench.ts';
import { type BenchCase, cpuMillisOf, rowCase } from './case.ts';

const WARM_UP = 4;
const SAMPLES = 9;

/** Compares the median cost of the writes around the 30th of a run with those around the 300th, in turns. */
export const actionCases: readonly BenchCase[] = ['raft', 'dynamo'].map((id) =>
  rowCase(id, async () => {
    const protocol = await loadProtocol(id);
    if (protocol === null) throw new Error(`There is no protocol ${id}.`);
    const writers = await Promise.all(
      [30, 300].map((count) =>
        prepareWriteBenchmark(protocol, count - WARM_UP - (SAMPLES + 1) / 2),
      ),
    );
    const turns = Array.from({ length: WARM_UP + SAMPLES }, () => writers.map(cpuMillisOf)).slice(
      WARM_UP,
    );
    const [early = 0, late = 0] = writers.map(
      (_, index) => distributionOf(turns.map((turn) => turn[index] ?? 0))?.p50,
    );
    return { '30th': [early, 'ms'], '300th': [late, 'ms'], growth: [late / early, 'ratio'] };
  }),
);
