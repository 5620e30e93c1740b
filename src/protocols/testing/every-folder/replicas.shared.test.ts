import { expect, it } from 'vitest';
import { ReplicaHistory } from '../../../check/replicas/replica-history.ts';
import { serverIds } from '../../../sim/world/nodes.ts';
import { randomRun } from './folders.ts';
import type { SharedTests } from './shared-runs.ts';

export const tests: SharedTests = (protocol, runs) => {
  it('changes a server’s replica only when its declared inputs change', () => {
    for (const seed of [1, 2, 3, 4]) {
      const scenario = randomRun(protocol, seed);
      const run = runs.of(scenario);
      const quick = new ReplicaHistory(protocol, serverIds(scenario));
      const whole = new ReplicaHistory(
        { describeNode: protocol.describeNode },
        serverIds(scenario),
      );
      for (const record of run.records) {
        quick.take(record);
        whole.take(record);
      }
      expect(quick.samplesFrom(0, run.eventCount)).toEqual(whole.samplesFrom(0, run.eventCount));
    }
  });
};
