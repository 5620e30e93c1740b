import { expect, it } from 'vitest';
import { seconds } from '../../../sim/data/time.ts';
import { Run } from '../../../sim/run/run.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import type { SharedTests } from './shared-runs.ts';

export const tests: SharedTests = (protocol) => {
  const stories = (protocol.ruleScenarios?.() ?? []).map(({ rule, scenario }) => ({
    ...scenario,
    rulesOff: [rule],
  }));
  const start = (scenario: Scenario): Run =>
    Run.start(protocol, scenario, { monitors: false, eventsBetweenCheckpoints: 50 });
  const fingerprintAt = (run: Run, micros = seconds(3)): string => {
    run.seekTo(micros);
    return run.fingerprint();
  };
  const firstEffectsOf = (scenario: Scenario): string => {
    const run = start(scenario);
    run.advanceTo(0);
    return JSON.stringify(
      [...run.records].map(({ effects }) => effects.filter(({ kind }) => kind !== 'note')),
    );
  };

  it.runIf(stories.length > 0)(
    'refreshes, with deriveFromRules, whatever it has cached of a rule',
    () => {
      for (const off of stories) {
        const late = { ...off, rulesOffFromMicros: 1 };
        // A rule that has acted at time 0 leads to another run.
        if (firstEffectsOf(late) !== firstEffectsOf(off)) continue;
        expect.soft(fingerprintAt(start(late)), off.rulesOff[0]).toBe(fingerprintAt(start(off)));
      }
    },
  );

  it.runIf(stories.length > 0)(
    'switches a rule off at the same step after a seek and in live play',
    () => {
      const [off] = stories;
      const micros = Math.floor(Math.min(off.untilMicros, seconds(3)) / 4);
      const [run, live] = [0, 1].map(() => start({ ...off, rulesOffFromMicros: micros }));
      const end = fingerprintAt(run);
      expect(fingerprintAt(run, micros - 1)).toBe(
        fingerprintAt(start({ ...off, rulesOff: [] }), micros - 1),
      );
      expect(fingerprintAt(run)).toBe(end);
      expect(live.live(() => fingerprintAt(live))).toBe(end);
    },
  );
};
