import { describe, expect, it } from 'vitest';
import { raft } from '../../../protocols/raft/index.ts';
import { RunHistory } from '../../../session/history/run-history.ts';
import { feedEvents } from '../../../session/testing/records.ts';
import { Run } from '../../../sim/run/run.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { collectFlags } from './collect-flags.ts';

const scenario: Scenario = {
  protocol: 'raft',
  seed: 42,
  nodes: 3,
  clients: [],
  script: [
    { atMicros: 900_000, intervention: { kind: 'cut', from: 'n1', to: 'n2' } },
    { atMicros: 900_000, intervention: { kind: 'cut', from: 'n2', to: 'n1' } },
    { atMicros: 900_000, intervention: { kind: 'cut', from: 'n1', to: 'n3' } },
    { atMicros: 900_000, intervention: { kind: 'cut', from: 'n3', to: 'n1' } },
    { atMicros: 1_000_000, intervention: { kind: 'kill', node: 'n2' } },
  ],
  untilMicros: 2_000_000,
};

const flagsOf = (startMicros: number, spanMicros: number) => {
  const run = Run.start(raft, scenario);
  run.advanceTo(scenario.untilMicros);
  const history = new RunHistory(raft);
  feedEvents(history, run.records);
  const { protocol, records, broken } = run;
  return collectFlags(
    { protocol, scenario: run.scenario, records, broken, history },
    { startMicros, spanMicros },
  );
};

describe('the flags of a run', () => {
  it('mark interventions in their tones, grouping simultaneous cuts', () => {
    const done = flagsOf(890_000, 120_000).filter(({ tone }) => tone === 'harm');
    expect(done.map(({ label, sentence }) => [label, sentence])).toEqual([
      ['✂ partition n1', 'a partition separates n1 from n2 and n3'],
      ['crash n2', 'n2 crashes'],
    ]);
  });

  it('mark a new leader', () => {
    const [elected] = flagsOf(0, 800_000).filter(({ tone }) => tone === 'elected');
    expect(elected?.label).toMatch(/^n[123] wins term 1$/);
    expect(elected?.epoch).toBe(1);
  });

  it('are limited to the window', () => {
    expect(flagsOf(890_000, 50_000).every(({ atMicros }) => atMicros < 940_000)).toBe(true);
    expect(flagsOf(1_990_000, 5).length).toBe(0);
  });
});
