import { renderToString } from 'react-dom/server';
import { expect, it } from 'vitest';
import { loadProtocol } from '../../../../protocols/index.ts';
import { Run } from '../../../../sim/run/run.ts';
import { serverIds } from '../../../../sim/world/nodes.ts';
import { NodeWaitSection } from '../../knowledge/NodeWaitSection.tsx';

const readSizes = (run: Run, id: string) =>
  renderToString(<NodeWaitSection run={run} node={run.world.node(id)} />).match(/\d+(?= needed)/g);

it.each([
  'raft/majority',
  'paxos/majority',
  'multi-paxos/majority',
  'zab/majority',
  'chandra-toueg/majority-of-estimates',
  'paxos-commit/majority-of-acceptors',
  'abd/majority',
  'pbft/prepare-quorum',
])('shows the quorum size without %s before the server takes a step', async (rule) => {
  const protocol = (await loadProtocol(rule.split('/')[0]!))!;
  const { scenario } = protocol.ruleScenarios!().find((each) => each.rule === rule)!;
  const run = Run.start(protocol, scenario);
  run.advanceTo(0);
  const findWaiting = () =>
    serverIds(scenario).find(
      (id) =>
        protocol.describeNode(run.world.node(id).state).quorums.length > 0 && readSizes(run, id),
    );
  while (!findWaiting() && run.nowMicros < scenario.untilMicros)
    run.advanceTo(run.nowMicros + 1_000);
  const id = findWaiting()!;
  const late = Run.start(protocol, {
    ...scenario,
    rulesOff: [rule],
    rulesOffFromMicros: run.nowMicros + 1,
  });
  late.advanceTo(run.nowMicros);
  expect(readSizes(late, id)).toEqual(readSizes(run, id));
  late.advanceTo(run.nowMicros + 1);
  expect(late.eventCount).toBe(run.eventCount);
  expect(Number(readSizes(late, id)?.[0] ?? 0)).toBeLessThan(Number(readSizes(run, id)?.[0]));
});
