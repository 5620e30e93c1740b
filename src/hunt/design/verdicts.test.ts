import { describe, expect, it } from 'vitest';
import { findStall } from '../../check/changed/stall.ts';
import { judgeRun } from '../../check/run/judge-run.ts';
import { seconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import { FLEXIBLE_DESIGNS, loadDesign } from './testing/designs.ts';

const write: Intervention = {
  kind: 'operation',
  client: 'c1',
  operation: { kind: 'put', key: 'x', value: '1' },
};
const crash = (node: string): Intervention => ({ kind: 'kill', node });

describe('the verdicts on a changed algorithm', () => {
  it.each(FLEXIBLE_DESIGNS)(
    'judge only requirements of $protocol, and guarantee none',
    async (design) => {
      const { protocol, scenario } = await loadDesign(design);
      const run = Run.start(protocol, {
        ...scenario,
        clients: protocol.scenarios[0]?.scenario.clients ?? [],
      });
      run.advanceTo(seconds(2));
      const verdicts = judgeRun(run);
      const judged = verdicts.filter(({ holds, kind }) => holds !== null && kind !== 'history');
      expect(judged.map(({ id }) => id)).toEqual(
        protocol.monitors.flatMap(({ id, isRequirement }) => (isRequirement ? id : [])),
      );
      expect(verdicts.some(({ holds }) => holds)).toBe(true);
      expect(verdicts.filter(({ holds, promised }) => promised || holds === false)).toEqual([]);
    },
  );

  it.each<[string, boolean, readonly Intervention[]]>([
    ['a crash that the original tolerates', true, [crash('n5'), write]],
    ['no fault', false, [write]],
    ['a fault that has ended', false, [crash('n5'), write, { kind: 'restart', node: 'n5' }]],
    ['crashes that stop the original too', false, [crash('n5'), write, crash('n4'), crash('n3')]],
    ['a network that holds all messages', false, [{ kind: 'hold' }, write]],
  ])('say whether it stops answering after %s: %s', async (_, isStalled, actions) => {
    const changes = { 'enough-copies': '|copies| = servers' };
    const { protocol, scenario } = await loadDesign({ protocol: 'raft', changes });
    const script = actions.map((intervention, index) => ({
      atMicros: seconds(index + 1),
      intervention,
    }));
    expect(findStall(protocol, { ...scenario, script }) !== null).toBe(isStalled);
  });
});
