import { ReplicaHistory } from '../../check/replicas/replica-history.ts';
import { judgeRun } from '../../check/run/judge-run.ts';
import { protocols } from '../../protocols/index.ts';
import { type Micros, seconds } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { serverIds } from '../../sim/world/nodes.ts';
import { type BenchCase, collectGarbage, cpuMillis, rowCase } from './case.ts';

/** The cost of simulating a run with its history and judging all its properties. */
interface RunCost {
  readonly millis: number;
  readonly operations: number;
}

const SHORT_MICROS = seconds(360);

const measureRun = (protocol: Protocol, playground: Scenario, untilMicros: Micros): RunCost => {
  const scenario = { ...playground, untilMicros };
  collectGarbage();
  const start = cpuMillis();
  const replicas = new ReplicaHistory(protocol, serverIds(scenario));
  const run = Run.start(protocol, scenario, { onNewRecord: (record) => replicas.take(record) });
  run.advanceTo(untilMicros);
  judgeRun(run, { replicas });
  return { millis: cpuMillis() - start, operations: run.operations.length };
};

/** Measures each protocol's playground for 6 and for 60 virtual minutes. */
export const growthCases: readonly BenchCase[] = protocols.map(({ id, load }) =>
  rowCase(id, async () => {
    const protocol = await load();
    const playground = protocol.scenarios[0]?.scenario;
    if (playground === undefined) throw new Error(`${id} has no scenario.`);
    measureRun(protocol, playground, SHORT_MICROS);
    // The short run comes last, because compilation would inflate it and flatter the ratio.
    const long = measureRun(protocol, playground, 10 * SHORT_MICROS);
    const short = measureRun(protocol, playground, SHORT_MICROS);
    return {
      '6 minutes': [short.millis, 'ms'],
      '60 minutes': [long.millis, 'ms'],
      ratio: [long.millis / short.millis, 'ratio'],
      ...(short.operations > 0 && {
        'ratio of operations': [long.operations / short.operations, 'ratio'],
      }),
    };
  }),
);
