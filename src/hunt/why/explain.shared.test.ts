import { expect, it } from 'vitest';
import { judgeRun } from '../../check/run/judge-run.ts';
import {
  HARMLESS_MICROS,
  withHarmlessFault,
} from '../../protocols/testing/every-folder/conditions.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { isSoak } from '../../sim/testing/soak.ts';
import { explain } from './explain.ts';

const holdsMessages = ({ script }: Scenario): boolean =>
  script.some(({ intervention }) => intervention.kind === 'hold');

export const tests: SharedTests = (protocol) => {
  const cases = (protocol.ruleScenarios?.() ?? [])
    .filter(
      ({ breaks, scenario }) =>
        !holdsMessages(scenario) &&
        protocol.monitors.some(({ id, kind }) => id === breaks && kind === 'always'),
    )
    .toSorted((one, other) => one.scenario.untilMicros - other.scenario.untilMicros)
    .slice(0, isSoak ? undefined : 1);

  it.runIf(cases.length > 0)(
    'never blames a harmless fault, and pairs a run that has the violation with one that does not',
    async () => {
      for (const { breaks: id, rule, scenario: given } of cases) {
        const scenario = withHarmlessFault({ ...given, rulesOff: [rule] }, given.seed);
        const found = await explain(protocol, {
          scenario,
          result: { kind: 'violation', id },
          nowMicros: scenario.untilMicros,
        });
        const isViolatedIn = (each: Scenario): boolean => {
          const run = Run.start(protocol, each);
          run.seekTo(each.untilMicros);
          return judgeRun(run, { properties: [id] })[0]?.status === 'violated';
        };
        const harmlessSteps = ({ script }: Scenario) =>
          script.filter(({ atMicros }) => atMicros === HARMLESS_MICROS);
        expect(found, rule).not.toBeNull();
        for (const { label, runs } of found!.sets.flatMap(({ causes }) => causes)) {
          expect(harmlessSteps(runs[1]), label).toEqual(harmlessSteps(runs[0]));
          expect(runs.map(isViolatedIn), label).toEqual([true, false]);
        }
      }
    },
  );
};
