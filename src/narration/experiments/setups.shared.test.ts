import { expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { regressionSeedsOf } from '../../protocols/testing/every-folder/conformance-of.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { findStaleInterventions } from '../../session/branches/stale-interventions.ts';
import { checkStop } from '../../session/testing/check-stop.ts';
import { walkAtRandom } from '../../session/testing/walks.ts';
import { Run } from '../../sim/run/run.ts';
import { isManualWait } from '../../sim/scenario/manual-timeouts.ts';
import { parametersOf } from '../../sim/world/nodes.ts';
import { World } from '../../sim/world/world.ts';
import { loadNarrator } from '../episodes/load-narrator.ts';
import { runToCompletion } from '../lookahead/task.ts';
import { settingDifferencesOf } from '../setup/differences.ts';
import { applicableRulesOf, setupVariantsOf, validClusterSizesOf } from '../setup/modes.ts';
import {
  changeSetup,
  isSetupChangeValid,
  ruleSwitchChange,
  scenarioWithoutActions,
} from '../setup/setup.ts';
import { manualTimeoutsChange, manualTimeoutValuesOf } from '../setup/timeouts.ts';
import { episodeOfLastActionAt } from '../stops/narrator.ts';
import { advanceToEnding, sendRequest } from '../what-if/baseline.ts';
import { whatIfRequestsOf } from '../what-if/question.ts';
import { replayInOtherSetupIncrementally } from './ask-again.ts';
import { planExperiment } from './plan.ts';
import { parseStoryActions, startFreePlayRun } from './set-up.ts';

const checkFiles = import.meta.glob('../../protocols/*/testing/claims.testing.ts');

export const tests: SharedTests = async (protocol) => {
  const { experiments } = await loadNarrator(protocol);
  const { checks } =
    (await checkFiles[`../../protocols/${protocol.id}/testing/claims.testing.ts`]?.()) ?? {};
  const { scenario: base } = freePlayOf(protocol);
  const neighboursOf = (scenario, steps) => [
    ...setupVariantsOf(protocol, scenario),
    ...validClusterSizesOf(protocol, scenario)
      .filter((nodes) => steps.includes(nodes - scenario.nodes))
      .map((nodes) => ({ id: 'nodes', phrase: `${nodes} servers`, changes: { nodes } })),
  ];

  it.each(neighboursOf(base, [-1]))(
    'runs each experiment with $phrase, or names that setting',
    ({ changes, id }) => {
      const scenario = changeSetup(protocol, base, changes);
      for (const written of experiments) {
        const { adapted, needs } = planExperiment({ protocol, scenario }, written, experiments);
        const { experiment, run } = adapted;
        const isKept = settingDifferencesOf(protocol, run.scenario, scenario).every(
          (each) => each.id !== id,
        );
        expect(needs.map((each) => each.id)).toEqual(isKept ? [] : [id]);
        if (!isKept) continue;
        expect(
          episodeOfLastActionAt(run).stops.some(({ text }) => text.includes(experiment.scene)),
          written.title,
        ).toBe(true);
        for (const turn of experiment.turns ?? []) {
          const stop = episodeOfLastActionAt(run).stops.find((each) => each.turn);
          expect(stop.turn).toEqual(turn);
          run.advanceTo(stop.atMicros);
          for (const each of parseStoryActions(run, turn.action)) run.intervene(each);
        }
        const ending = episodeOfLastActionAt(run).stops.at(-1);
        run.advanceTo(ending.atMicros);
        checkStop(ending, run, checks);
      }
    },
  );

  const toManual = manualTimeoutsChange(protocol, base, true);
  const { request } = whatIfRequestsOf(protocol);
  if (
    request &&
    Object.keys(manualTimeoutValuesOf(protocol)).length > 0 &&
    !protocol.checkTimeouts?.(parametersOf(protocol, { ...base, ...toManual })) &&
    isSetupChangeValid(protocol, base, toManual)
  )
    it('never tells the length of a manual timeout', () => {
      const run = startFreePlayRun(protocol, changeSetup(protocol, base, toManual));
      const fire = () => {
        const { id, timers } = run.world.node('n1');
        const timer = timers.find((each) => isManualWait(each.firesAtMicros - each.setAtMicros));
        if (timer) run.intervene({ kind: 'fireTimer', node: id, timer: timer.name });
      };
      const isolate = () => run.intervene({ kind: 'partition', groups: [['n1', 'c1']] });
      const ask = () => sendRequest(run, request, 'c1', []);
      for (const act of [fire, isolate, ask, fire]) {
        act();
        for (const { text } of episodeOfLastActionAt(run).stops)
          expect(text).not.toMatch(/[\d,]{5}(\.\d+)? s\b|[\d,]{7}(\.\d+)? ms/);
        advanceToEnding(run);
      }
    });

  it('hides only rules that have no effect in a mode', () => {
    const fingerprintOf = (scenario) => {
      const stale = findStaleInterventions(protocol, scenario);
      const world = new World(protocol, {
        ...scenario,
        script: scenario.script.filter((each) => !stale.includes(each)),
      });
      while (world.eventCount < 2_000 && world.step(scenario.untilMicros));
      return world.fingerprint();
    };
    for (const { rule, scenario } of protocol.ruleScenarios?.() ?? []) {
      const applies = (setup) => applicableRulesOf(protocol, setup).some(({ id }) => id === rule);
      expect(applies(scenario), rule).toBe(true);
      for (const { changes, phrase } of setupVariantsOf(protocol, scenario)) {
        const setup = { ...scenario, ...changes };
        if (applies(setup)) continue;
        const [on, off] = [true, false].map((isOn) =>
          fingerprintOf({ ...setup, ...ruleSwitchChange(setup, rule, isOn) }),
        );
        expect(off, `${rule} with ${phrase}`).toBe(on);
      }
    }
  });

  randomSearch(
    'replays actions exactly in their own setup, and loses none in silence in another',
    { count: 1, cost: 60, regressions: regressionSeedsOf(protocol, 'setups') },
    async (seeds) => {
      for (const seed of seeds) {
        const run = (await walkAtRandom(protocol, seed, () => {})).run();
        const setup = scenarioWithoutActions(run.scenario);
        const same = runToCompletion(replayInOtherSetupIncrementally(run, setup));
        // A step such as "drop the next multicast" may find its message after the last action.
        same.run.seekTo(same.atMicros);
        const actionsOf = ({ interventions }) =>
          interventions.map(({ atMicros, entry }) => [atMicros, entry.intervention]);
        expect([actionsOf(same.run), same.atMicros, same.gaps]).toEqual([
          actionsOf(run),
          run.nowMicros,
          [],
        ]);
        const others = [...neighboursOf(setup, [-1, 2]), { changes: { seed } }].reverse();
        const other = runToCompletion(
          replayInOtherSetupIncrementally(
            run,
            changeSetup(protocol, setup, others[seed % others.length].changes),
          ),
        );
        const kindsOf = ({ scenario }) =>
          scenario.script
            .map(({ intervention }) => intervention.kind)
            .filter((kind, index, all) => kind !== all[index - 1]);
        if (other.gaps.length === 0) expect(kindsOf(other.run)).toEqual(kindsOf(run));
        const reloaded = Run.start(protocol, JSON.parse(JSON.stringify(other.run.scenario)));
        reloaded.advanceTo(other.run.nowMicros);
        expect(reloaded.fingerprint()).toBe(other.run.fingerprint());
      }
    },
  );
};
