import { expect, it } from 'vitest';
import { outcomeLogOf } from '../../narration/outcomes/run-outcomes.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { Run } from '../../sim/run/run.ts';
import { serverIds } from '../../sim/world/nodes.ts';
import { feedEvents } from '../testing/records.ts';
import { replicaHistoryOf } from '../verdicts/replicas-of.ts';
import { sidesWithRunningServer } from './sides.ts';

export const tests = (protocol) => {
  const { scenario } = freePlayOf(protocol);
  const servers = serverIds(scenario);
  const topology = protocol.parameters.find(({ name }) => name === 'topology');
  const settings = [{}, ...(topology?.choices ?? []).map(({ value }) => ({ topology: value }))];

  it.each(settings)('has the same sides in its tools, caption and status with %o', (parameters) => {
    const alternate = servers.filter((_, index) => index % 2 === 0);
    for (const group of [alternate, ...servers.map((id) => [id])]) {
      const run = Run.start(protocol, {
        ...scenario,
        parameters: { ...scenario.parameters, ...parameters },
      });
      run.intervene({ kind: 'partition', groups: [group] });
      feedEvents(replicaHistoryOf(run), run.records);
      const sides = sidesWithRunningServer(run).map((side) => side.servers);
      expect(sides.length).toBeGreaterThan(1);
      expect(outcomeLogOf(run).world.sides).toEqual(sides);
      expect(
        replicaHistoryOf(run)
          .partitions.at(-1)
          .sides.map((side) => side.servers),
      ).toEqual(sides);
    }
  });
};
