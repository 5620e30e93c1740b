import { expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import type { PropertyVerdict } from '../../../check/run/property-verdict.ts';
import { RunObserver } from '../../../check/run/run-observer.ts';
import type { AnyEffect } from '../../../sim/machine/effect.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import type { EventRecord } from '../../../sim/run/record.ts';
import type { Run } from '../../../sim/run/run.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { World } from '../../../sim/world/world.ts';
import { randomRun } from './folders.ts';
import { storiesUnderTest } from './selected.ts';
import type { SharedTests } from './shared-runs.ts';

const blankEffect = (effect: AnyEffect): AnyEffect => {
  if (effect.kind === 'note') return { ...effect, text: '', section: '' };
  return effect.kind === 'complete' && effect.reason !== null ? { ...effect, reason: '' } : effect;
};

const withoutProse = (protocol: Protocol): Protocol => ({
  ...protocol,
  narrate: () => null,
  describeNode: (state) => ({
    ...protocol.describeNode(state),
    role: '',
    belief: '',
    value: '',
    fields: [],
  }),
});

/** Some random histories are hard to judge, and a long search would say nothing more about narration. */
const RANDOM_BUDGET_STEPS = 100_000;

const summarise = (verdicts: readonly PropertyVerdict[]) =>
  verdicts.map(({ atEvent, id, status }) => [id, status, atEvent]);

const measuresOf = ({ protocol, records, scenario }: Run) => {
  const measuring = protocol.measuring?.(scenario);
  if (measuring !== undefined) for (const record of records) measuring.observe(record);
  return measuring?.measures();
};

/** Plays a scenario with every sentence removed, and returns its verdicts and measures. */
const resultsWithoutProse = (original: Protocol, scenario: Scenario, budgetSteps?: number) => {
  const protocol = withoutProse(original);
  const observer = new RunObserver(protocol, scenario, { budgetSteps });
  const measuring = protocol.measuring?.(scenario);
  const onRecord = (record: EventRecord): void => {
    const blank = { ...record, effects: record.effects.map(blankEffect) };
    observer.observe(blank);
    measuring?.observe(blank);
  };
  const world = new World(protocol, scenario, { onRecord });
  world.advanceTo(scenario.untilMicros);
  return [summarise(observer.judge(world)), measuring?.measures()];
};

export const tests: SharedTests = (protocol, runs) => {
  it('has stories whose verdicts and measures do not depend on narration', () => {
    for (const { id, scenario } of storiesUnderTest(protocol)) {
      if (id === 'playground') continue;
      expect(resultsWithoutProse(protocol, scenario), id).toEqual([
        summarise(runs.verdictsOf(scenario)),
        measuresOf(runs.of(scenario)),
      ]);
    }
  });

  it('has verdicts and measures that do not depend on narration under random faults', () => {
    const scenario = randomRun(protocol, 1);
    const run = runs.of(scenario);
    expect(resultsWithoutProse(protocol, scenario, RANDOM_BUDGET_STEPS)).toEqual([
      summarise(judgeRun(run, { budgetSteps: RANDOM_BUDGET_STEPS })),
      measuresOf(run),
    ]);
  });
};
