import { judgeRun } from '../../check/judge-run.ts';
import { ReplicaHistory } from '../../check/replica-history.ts';
import type { ProtocolEntry } from '../../protocols/registry.ts';
import type { Protocol } from '../../sim/protocol.ts';
import { Run } from '../../sim/run.ts';
import type { Scenario } from '../../sim/scenario.ts';
import { type Micros, seconds } from '../../sim/time.ts';
import { serverIds } from '../../sim/world/nodes.ts';

/** The cost of simulating a run with its history and judging all its properties. */
export interface RunCost {
  readonly cpuMillis: number;
  readonly operations: number;
}

/** The cost of a protocol's playground for 6 and for 60 virtual minutes. */
export interface Growth {
  readonly title: string;
  readonly short: RunCost;
  readonly long: RunCost;
}

const SHORT_MICROS = seconds(360);

const measureRun = (protocol: Protocol, playground: Scenario, untilMicros: Micros): RunCost => {
  const scenario = { ...playground, untilMicros };
  const start = process.cpuUsage();
  const replicas = new ReplicaHistory(protocol, serverIds(scenario));
  const run = Run.start(protocol, scenario, { onNewRecord: (record) => replicas.take(record) });
  run.advanceTo(untilMicros);
  judgeRun(run, { replicas });
  const { user, system } = process.cpuUsage(start);
  return { cpuMillis: (user + system) / 1_000, operations: run.operations.length };
};

/** Measures how each protocol's cost grows with run length. */
export const measureGrowth = async (
  protocols: readonly ProtocolEntry[],
  collectGarbage: () => void,
): Promise<readonly Growth[]> => {
  const rows: Growth[] = [];
  for (const { id, title, load } of protocols) {
    const protocol = await load();
    const playground = protocol.scenarios[0]?.scenario;
    if (playground === undefined) throw new Error(`${id} has no scenario.`);
    const measure = (untilMicros: Micros): RunCost => {
      collectGarbage();
      return measureRun(protocol, playground, untilMicros);
    };
    measure(SHORT_MICROS);
    // The short run comes last, because compilation would inflate it and flatter the ratio.
    const long = measure(10 * SHORT_MICROS);
    rows.push({ title, short: measure(SHORT_MICROS), long });
  }
  return rows;
};
