import { describe, expect, it } from 'vitest';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { applySettingsToScenario } from './rebase.ts';

const scenario = (...script: readonly Intervention[]): Scenario => ({
  protocol: 'raft',
  title: 'A story',
  seed: 1,
  nodes: 5,
  clients: [{ prefers: 'n5' }],
  script: script.map((intervention, place) => ({ atMicros: place * 1_000, intervention })),
  untilMicros: 1_000_000,
  captions: [{ atMicros: 0, text: 'n3 wins.' }],
  expectations: [{ verdict: 'election-safety', holds: true }],
});

const kinds = ({ script }: Scenario): readonly string[] =>
  script.map(({ intervention }) => intervention.kind);

describe('rebasing a scenario on new settings', () => {
  it('keeps interventions on nodes that still exist', () => {
    const changed = applySettingsToScenario(
      scenario({ kind: 'kill', node: 'n1' }, { kind: 'kill', node: 'n5' }, { kind: 'heal' }),
      { nodes: 3 },
    );
    expect(changed.nodes).toBe(3);
    expect(kinds(changed)).toEqual(['kill', 'heal']);
  });

  it('drops a partition or a write that names a node that is gone', () => {
    const changed = applySettingsToScenario(
      scenario(
        { kind: 'partition', groups: [['n1'], ['n4', 'n5']] },
        {
          kind: 'operation',
          client: 'c1',
          operation: { kind: 'put', key: 'x', value: '1' },
          to: 'n4',
        },
      ),
      { nodes: 3 },
    );
    expect(changed.script).toEqual([]);
  });

  it('drops interventions on the old run’s messages and timers', () => {
    const changed = applySettingsToScenario(
      scenario(
        { kind: 'drop', message: 'n1>n2#3' },
        { kind: 'fireTimer', node: 'n1', timer: 'election' },
        { kind: 'cut', from: 'n1', to: 'n2' },
      ),
      { seed: 2 },
    );
    expect(kinds(changed)).toEqual(['cut']);
  });

  it('keeps them where only a rule is switched off', () => {
    const before = scenario({ kind: 'fireTimer', node: 'n1', timer: 'election' });
    expect(kinds(applySettingsToScenario(before, { rulesOff: ['raft/rule'], seed: 1 }))).toEqual([
      'fireTimer',
    ]);
  });

  it('drops the old run’s captions and expectations, and keeps the title', () => {
    const changed = applySettingsToScenario(scenario(), { seed: 2 });
    expect(changed).not.toHaveProperty('captions');
    expect(changed).not.toHaveProperty('expectations');
    expect(changed.title).toBe('A story');
  });

  it('clears the preferred server of a client when that server is removed', () => {
    expect(applySettingsToScenario(scenario(), { nodes: 3 }).clients).toEqual([{}]);
    expect(applySettingsToScenario(scenario(), { nodes: 7 }).clients).toEqual([{ prefers: 'n5' }]);
  });

  it('keeps nodes that the script itself adds', () => {
    const changed = applySettingsToScenario(
      scenario({ kind: 'addNode', node: 'n6' }, { kind: 'kill', node: 'n6' }),
      { seed: 9 },
    );
    expect(kinds(changed)).toEqual(['addNode', 'kill']);
  });

  it('omits settings that are back at their defaults', () => {
    const changed = applySettingsToScenario(
      { ...scenario(), network: { loss: 0.1 }, rulesOff: ['raft/rule'] },
      { network: {}, parameters: {}, rulesOff: [] },
    );
    expect(changed).not.toHaveProperty('network');
    expect(changed).not.toHaveProperty('parameters');
    expect(changed).not.toHaveProperty('rulesOff');
  });

  it('leaves the original scenario unchanged', () => {
    const before = scenario({ kind: 'kill', node: 'n5' });
    const copy = structuredClone(before);
    applySettingsToScenario(before, { nodes: 3 });
    expect(before).toEqual(copy);
  });
});
