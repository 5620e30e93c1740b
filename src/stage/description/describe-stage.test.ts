import { describe, expect, it } from 'vitest';
import { raft } from '../../protocols/raft/index.ts';
import { scenarioOf } from '../../protocols/testing/scenario-runs.ts';
import { interventionsFor } from '../../scenario/stories/awaited-action.ts';
import { stopsOf } from '../../scenario/stories/story-stops.ts';
import { Run } from '../../sim/run/run.ts';
import { StageViewModelBuilder } from '../stage-view.ts';
import { describeStage } from './describe-stage.ts';

const runAt = (micros: number): Run => {
  const run = Run.start(raft, scenarioOf(raft, 'first-visit'));
  for (const { atMicros, awaits } of stopsOf(run.scenario.captions ?? [])) {
    if (awaits === null || atMicros > micros) continue;
    run.advanceTo(atMicros);
    for (const intervention of interventionsFor(run, awaits)) run.intervene(intervention);
  }
  run.advanceTo(micros);
  return run;
};

const textOf = (run: Run, hidesConclusions = false): string =>
  describeStage(run, new StageViewModelBuilder().build(run), hidesConclusions).join('\n');

describe('the description of the stage', () => {
  it('names the leaders, the sides, the conflict and who is waiting', () => {
    const text = textOf(runAt(1_600_000));
    expect(text).toMatch(/^Leader in term 3: n3\. Leader \(stale\) in term 2: n5\./);
    expect(text).toMatch(/Side 2 has n4, n5 and c2 \(2 of 5: cannot/);
    expect(text).toMatch(/In conflict: n4 and n5\. .*index 4.*n4 and n5 have x=9/);
    expect(text).toContain('c2 is waiting for n5 to answer put x=9.');
  });

  it('keeps the facts but not the conclusions near a question', () => {
    const text = textOf(runAt(1_600_000), true);
    expect(text).toContain('Side 2 has n4, n5 and c2.');
    expect(text).not.toMatch(/cannot|conflict/);
  });

  it('gives the direction of a cut that separates no sides', () => {
    const run = runAt(100_000);
    run.intervene({ kind: 'cut', from: 'n1', to: 'n2' });
    run.intervene({ kind: 'cut', from: 'n3', to: 'n4' });
    run.intervene({ kind: 'cut', from: 'n4', to: 'n3' });
    run.intervene({ kind: 'kill', node: 'n5' });
    expect(textOf(run)).toContain('Down: n5.\nCut links: from n1 to n2 and between n3 and n4.');
  });
});
