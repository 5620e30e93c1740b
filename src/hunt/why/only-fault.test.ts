import { expect, it } from 'vitest';
import { blockedRequests } from '../../check/metrics/blocked-requests.ts';
import { endingOfLastAction, loadNarrator } from '../../narration/index.ts';
import {
  applyPresetPlacement,
  changeSetup,
  mainModeParametersOf,
  manualTimeoutsChange,
  scenarioForRegionPlacement,
  setupVariantsOf,
  THREE_REGION_PLACEMENT,
} from '../../narration/setup.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { storyRun } from '../../protocols/testing/scenario-runs.ts';
import { seconds } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { serverIds } from '../../sim/world/nodes.ts';
import { explain } from './explain.ts';
import { type ResultToExplain, WHY_BUDGET } from './explanation.ts';
import { listResults } from './results.ts';
import { judgeEnding, runTrial } from './trial.ts';

/** Lists free play in each main mode, with three servers and on three regions, with both kinds of timeout. */
const listSetups = (protocol: Protocol): readonly Scenario[] => {
  const { scenario } = freePlayOf(protocol);
  const modes = setupVariantsOf(protocol, scenario).filter(({ id }) =>
    mainModeParametersOf(protocol).some(({ name }) => name === id),
  );
  return [
    scenario,
    changeSetup(protocol, scenario, { nodes: 3 }),
    scenarioForRegionPlacement(
      protocol,
      scenario,
      applyPresetPlacement(THREE_REGION_PLACEMENT, scenario.nodes),
    ),
    ...modes.map(({ changes }) => changeSetup(protocol, scenario, changes)),
  ].flatMap((setup) => [
    setup,
    changeSetup(protocol, setup, manualTimeoutsChange(protocol, setup, true)),
  ]);
};

/** Plays an election if there is no leader, then one fault and one write. */
const play = (protocol: Protocol, setup: Scenario, fault: Intervention): Run => {
  const run = Run.start(protocol, setup);
  run.advanceTo(seconds(0.1));
  const timer = run.world.node('n1').timers.find(({ name }) => name === protocol.ringTimer);
  if (timer) run.intervene({ kind: 'fireTimer', node: 'n1', timer: timer.name });
  run.advanceTo(seconds(1));
  run.intervene(fault);
  run.intervene({
    kind: 'operation',
    client: 'c1',
    operation: { kind: 'put', key: 'x', value: '1' },
  });
  run.advanceTo(seconds(6));
  return run;
};

const listCauses = async (
  { nowMicros, protocol, scenario }: Run,
  result: ResultToExplain,
  replays: number,
) => {
  const found = await explain(protocol, { scenario, result, nowMicros }, undefined, {
    ...WHY_BUDGET,
    replays,
  });
  return found?.sets.map(({ causes }) => causes.map(({ label }) => label.split(' at ')[0]));
};

it.each(['raft', 'multi-paxos', 'viewstamped-replication', 'primary-backup', 'dynamo'])(
  'names the only fault of a run of %s if removing it removes the result, in every mode',
  async (id) => {
    const protocol = (await loadProtocol(id))!;
    const narrator = await loadNarrator(protocol);
    let explained = 0;
    for (const [index, setup] of listSetups(protocol).entries()) {
      const faults: readonly Intervention[] = [
        { kind: 'partition', groups: serverIds(setup).map((node) => [node]) },
        { kind: 'kill', node: 'n1' },
        { kind: 'pause', node: 'n1' },
      ];
      const fault = faults[index % faults.length]!;
      const run = play(protocol, { ...setup, seed: index + 1 }, fault);
      const sources = {
        violations: [],
        blocked: blockedRequests(run),
        ending: await endingOfLastAction(run),
      };
      const result = listResults(run, sources)[0]?.result;
      if (result === undefined) continue;
      const script = run.scenario.script.filter(
        ({ intervention }) => intervention.kind !== fault.kind,
      );
      const trial = runTrial(protocol, { ...run.scenario, script }, result, [run.nowMicros]);
      if (
        (result.kind === 'ending' ? judgeEnding(protocol, narrator, trial, result) : trial)
          .occurrence
      )
        continue;
      // This budget leaves little for the remedies, which are not tested here.
      const sets = await listCauses(run, result, 6);
      expect
        .soft(sets, `setup ${index}`)
        .toEqual([expect.arrayContaining([expect.stringMatching(/^(partition|crash|pause) /)])]);
      explained++;
    }
    expect(explained).toBeGreaterThan(1);
  },
);

it('keeps a later election too, and so names the crash of the second leader', async () => {
  const raft = (await loadProtocol('raft'))!;
  const { scenario } = storyRun(
    raft,
    `# (ends 6 s)
    with by-hand, nodes 3
    0.1 s campaign n1
    0.3 s crash n1
    0.4 s campaign n2
    0.7 s crash n2
    0.8 s c1 put x=1 to n2`,
  );
  const run = Run.start(raft, { ...scenario, ...manualTimeoutsChange(raft, scenario, true) });
  run.advanceTo(seconds(6));
  const sets = await listCauses(run, { kind: 'blocked', id: 'c1#1' }, 30);
  expect(sets).toEqual([['crash n2']]);
});
