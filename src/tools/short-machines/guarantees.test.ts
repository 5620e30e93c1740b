import { expect, it } from 'vitest';
import { judgeRun } from '../../check/run/judge-run.ts';
import { scenarioOf } from '../../protocols/testing/scenario-runs.ts';
import { Draws } from '../../sim/data/draws.ts';
import { milliseconds, seconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { isSoak } from '../../sim/testing/soak.ts';
import { huntGuarantees, loadMachine, MACHINES } from './machines.testing.ts';

const RUNS = isSoak ? 2_000 : 8;
const FIRST_SEED = Number(process.env['QUORATE_FIRST_SEED'] ?? 1);

it.each(MACHINES)('finds no violated guarantee in %s', async (name) => {
  expect(huntGuarantees(await loadMachine(name), RUNS, FIRST_SEED)).toBeNull();
});

// The search restarts every server that it crashes, which these two do not tolerate.
it.each(['bully', 'primary-backup'])('has one leader in %s after lasting crashes', async (name) => {
  const protocol = await loadMachine(name);
  const scenario = scenarioOf(protocol, 'playground');
  for (let seed = FIRST_SEED; seed < FIRST_SEED + RUNS; seed++) {
    const draws = new Draws(seed, 'crashes');
    const servers = Array.from({ length: scenario.nodes }, (_, index) => `n${index + 1}`);
    const victims = draws.shuffled(servers).slice(draws.between(1, servers.length - 1));
    const script = victims
      .map((node) => ({
        atMicros: draws.below(milliseconds(900)),
        intervention: { kind: 'kill', node },
      }))
      .sort((one, other) => one.atMicros - other.atMicros);
    const run = Run.start(protocol, { ...scenario, seed, script });
    run.advanceTo(seconds(2));
    const leaders = servers.filter(
      (id) => !victims.includes(id) && protocol.describeNode(run.world.node(id).state).leads,
    );
    expect([seed, leaders.length, judgeRun(run)[0].status]).toEqual([seed, 1, 'holds']);
  }
});

// With this seed, a register that refused requests while it was busy made no progress.
it('serves the requests that reach a busy server of ABD', async () => {
  expect(huntGuarantees(await loadMachine('abd'), 1, 1_055)).toBeNull();
});

const ENQUEUE = "{ guard: 'isNewRequest', actions: 'enqueue' }";
const REFUSE =
  "({ context, event }) => context.node.reply(event.request, { kind: 'fail', reason: 'busy' })";

it.each([
  ['refuses the copy of a write that is under way', `[${ENQUEUE}, { actions: ${REFUSE} }]`],
  ['runs a late copy of a write again', "{ actions: 'enqueue' }"],
])('finds the bug of an ABD register that %s', async (_, transition) => {
  const changed = await loadMachine('abd', [ENQUEUE, transition]);
  expect(huntGuarantees(changed, 64)?.verdict).toBe('linearizable');
});
