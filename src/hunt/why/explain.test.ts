import { expect, it } from 'vitest';
import { blockedRequests } from '../../check/metrics/blocked-requests.ts';
import { endingOfLastAction } from '../../narration/index.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { scenarioOf, storyRun } from '../../protocols/testing/scenario-runs.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { parametersOf } from '../../sim/world/nodes.ts';
import { explain } from './explain.ts';
import { type Explanation, type ResultToExplain, WHY_BUDGET } from './explanation.ts';
import { listResults } from './results.ts';
import { describeSet } from './sentences.ts';
import { suspectsOf, withOnly } from './suspects.ts';
import { playActions, runTrial } from './trial.ts';

const why = async (
  id: string,
  story: string,
  result: ResultToExplain,
  replays: number = WHY_BUDGET.replays,
) => {
  const { nowMicros, protocol, scenario } = storyRun(
    (await loadProtocol(id))!,
    `# (ends 3 s)\n${story}`,
  );
  return explain(protocol, { scenario, result, nowMicros }, undefined, { ...WHY_BUDGET, replays });
};
const labels = (found: Explanation | null) =>
  found?.sets.map(({ causes }) => causes.map(({ label }) => label.split(' at ')[0]));
const SPLIT_BRAIN: ResultToExplain = { kind: 'violation', id: 'leader-election/one-leader' };
const BLOCKED: ResultToExplain = { kind: 'blocked', id: 'c1#1' };
const jumps = Array.from({ length: 9 }, (_, index) => `${index + 1}00 ms jump n2 by 1 ms`);
const TEN_ACTIONS = `with nodes 5\n${jumps.join('\n')}\n1 s partition n1 n2 | n3 n4 n5`;

it('finds the one fault of ten that matters, within thirty replays', async () => {
  const found = await why('leader-election', TEN_ACTIONS, SPLIT_BRAIN);
  expect(labels(found)).toEqual([[expect.stringContaining('partition')]]);
  expect(found?.unneeded).toHaveLength(9);
  expect(found?.replays).toBeLessThanOrEqual(30);
});

it('says when the budget runs out', async () => {
  expect(await why('leader-election', TEN_ACTIONS, SPLIT_BRAIN, 3)).toMatchObject({
    isComplete: false,
    replays: 3,
  });
});

it('names faults that are needed together', async () => {
  const found = await why('abd', 'with nodes 3\n1 s crash n2 n3\n2 s c1 put x=1 to n1', BLOCKED);
  expect(labels(found)).toEqual([['crash n2', 'crash n3']]);
  expect(found?.sets[0]?.causes.map(({ isNecessary }) => isNecessary)).toEqual([true, true]);
});

it('lists faults that each suffice, and plays each without the other', async () => {
  const found = await why(
    'abd',
    'with nodes 2\n1 s cut n1>n2\n1.5 s crash n2\n2 s c1 put x=1 to n1',
    BLOCKED,
  );
  expect(labels(found)).toEqual([['cut n1>n2'], ['crash n2']]);
  const cause = found?.sets[1]?.causes[0];
  expect(cause?.isNecessary).toBe(false);
  expect(cause?.runs.map(({ script }) => script.length)).toEqual([2, 1]);
});

it('blames nothing if the settings are enough', async () => {
  const story = 'with nodes 3, latency 400 ms\n1 s crash n3\n2 s c1 put x=1 to n1';
  expect(labels(await why('abd', story, BLOCKED))).toEqual([[]]);
});

it('does not blame a fault that only moves the violation', async () => {
  const story = 'with nodes 5\n500 ms clock n2 rate 1.2\n1 s partition n1 n2 | n3 n4 n5';
  const found = await why('leader-election', story, SPLIT_BRAIN);
  expect(labels(found)).toEqual([[expect.stringContaining('partition')]]);
  expect(found?.sets[0]?.atMicros).not.toBe(found?.atMicros);
});

it('tells one lost write from another', async () => {
  const protocol = (await loadProtocol('primary-backup'))!;
  const scenario = scenarioOf(protocol, 'asynchronous');
  const result: ResultToExplain = { kind: 'violation', id: 'no-lost-writes' };
  const found = await explain(protocol, { scenario, result, nowMicros: scenario.untilMicros });
  expect(labels(found)).toEqual([['crash n1']]);
  expect(found?.sets[0]?.atMicros).toBe(found?.atMicros);
  const other = { atMicros: 0, lostWrites: ['c1#99'] };
  expect(runTrial(protocol, scenario, result, [scenario.untilMicros], other).occurrence).toBeNull();
});

it('has no explanation for a result that did not occur', async () => {
  expect(await why('leader-election', 'with nodes 3', SPLIT_BRAIN)).toBeNull();
});

it.each([
  ['partition', '500 ms partition n1 | n2 | n3\n700 ms partition n1 n2 | n3'],
  ['pause', '500 ms pause n1\n600 ms crash n1\n700 ms restart n1\n800 ms crash n3'],
])('does not blame a %s that a later fault had ended', async (_, faults) => {
  const found = await why(
    'abd',
    `with nodes 3\n${faults}\n1 s crash n2\n2 s c1 put x=1 to n1`,
    BLOCKED,
  );
  expect(found?.sets).toHaveLength(1);
  expect(found?.unneeded[0]).toContain('at 0.500 s');
});

it('never leaves a link cut or a server stopped for longer by leaving out faults', async () => {
  const protocol = (await loadProtocol('abd'))!;
  const actions = [
    'partition n1 | n2 n3',
    'partition n1 n2 | n3 c1',
    'cut n1>n2',
    'cut c1>n1',
    'pause n1',
    'crash n1, restart n1',
  ];
  const faultsIn = (scenario: Scenario) => {
    const { world } = playActions(
      protocol,
      runTrial(protocol, scenario, BLOCKED, [9_000]).scenario,
    )!;
    return [...world.cutLinks(), ...world.nodeIds.filter((id) => world.node(id).status !== 'up')];
  };
  for (const story of actions.flatMap((one) =>
    actions.map((other) => `1 ms ${one}\n2 ms ${other}`),
  )) {
    const { scenario } = storyRun(protocol, `# (ends 9 ms)\nwith nodes 3\n${story}\n3 ms c1 get x`);
    const fewer = withOnly(scenario, suspectsOf(protocol, scenario).slice(0, 1));
    expect(faultsIn(scenario), story).toEqual(expect.arrayContaining(faultsIn(fewer)));
  }
});

it('says that any three of four crashes are enough', async () => {
  const found = await why(
    'abd',
    'with nodes 5\n1 s crash n2 n3 n4 n5\n2 s c1 put x=1 to n1',
    BLOCKED,
  );
  expect(describeSet(found!, found!.sets[0]!)).toMatch(/^Any 3 of these 4 actions/);
});

it('names the setting that a lost write needs, and plays it without the harmless fault', async () => {
  const story =
    'with nodes 3, acknowledge none\n300 ms jump n3 by 2 ms\n1 s cut n1>n2 n1>n3\n1010 ms c1 put x=1 to n1\n1100 ms crash n1';
  const found = await why('primary-backup', story, { kind: 'violation', id: 'no-lost-writes' });
  const [setting] = found!.alternatives;
  expect(setting?.kind).toBe('setting');
  expect(setting?.runs.map(({ parameters }) => parameters?.['acknowledge'])).toEqual([
    'none',
    undefined,
  ]);
  expect(JSON.stringify([setting, found?.sets])).not.toContain('jumpClock');
});

it('explains an abort', async () => {
  const story =
    'with nodes 3\n200 ms jump n2 by 1 ms\n500 ms crash n3\n1 s c1 transaction a=1 b=2 c=3 to n1';
  const found = await why('two-phase-commit', story, { kind: 'ending', id: 'refused:c1#1' });
  expect(labels(found)).toEqual([['crash n3']]);
  expect(found?.ending).toMatch(/abort/);
});

/** Explains the result that Why? opens with. */
const whyItEnds = async (id: string, story: string) => {
  const run = storyRun((await loadProtocol(id))!, `# (ends 8 s)\n${story}`);
  const { nowMicros, protocol, scenario } = run;
  const [first] = listResults(run, {
    violations: [],
    blocked: blockedRequests(run),
    ending: await endingOfLastAction(run),
  });
  return explain(protocol, { scenario, result: first!.result, nowMicros });
};

it('explains an abort rather than the timeout, and keeps the fault without which it would block', async () => {
  const found = await whyItEnds(
    'two-phase-commit',
    'with nodes 4, latency 10 ms, attempts 1\n1 s c1 transaction b=1 c=1 d=1 to n1\n1015 ms drop n1>n3#1, crash n1',
  );
  expect(found?.result).toEqual({ kind: 'ending', id: 'refused:c1#1' });
  expect(labels(found)).toEqual([['the PREPARE from n1 reaches n2 and n4 but not n3']]);
});

it('explains replicas that differ', async () => {
  const found = await whyItEnds(
    'multi-master',
    'with nodes 3\n500 ms partition n1 c1 | n2 n3\n1 s c1 put x=1 to n1',
  );
  expect(labels(found)).toEqual([[expect.stringContaining('partition')]]);
});

it('recommends a fourth general against one liar', async () => {
  const found = await whyItEnds(
    'byzantine-generals',
    'with nodes 3\n100 ms byzantine n3 as liar\n1 s c1 put plan=attack to n1',
  );
  expect(found?.alternatives[0]?.other).toBe('4 servers');
});

it('names a race between requests where there is no fault', async () => {
  const found = await whyItEnds(
    'send-to-all',
    'with nodes 3\n1 s c1 put x=1 to n1, c2 put x=2 to n3',
  );
  expect(found?.alternatives[0]?.own).toContain('race');
});

it('does not recommend acknowledging a write that would then be lost', async () => {
  const found = await whyItEnds(
    'primary-backup',
    'with nodes 3, attempts 1\n1 s cut n1>n2 n1>n3\n1010 ms c1 put x=1 to n1\n1100 ms crash n1',
  );
  expect(found?.result.id).toBe('refused:c1#1');
  expect(found?.alternatives.map(({ runs }) => runs[1].parameters?.['acknowledge'])).not.toContain(
    'none',
  );
});

it.each([
  { kind: 'violation', id: 'three-phase-commit/atomicity' },
  { kind: 'ending', id: 'damage:c1#1' },
])('offers only setups that guarantee atomicity for a split decision, as $kind', async (result) => {
  const story =
    'with free-play, seed 911, nodes 5\n1 s c1 transaction x=1\n1.04 s partition n1 n2 | n3 n4 n5\n2.5 s heal';
  const { alternatives } = await why('three-phase-commit', story, result);
  expect(alternatives.map(({ runs }) => runs[1].parameters.termination)).toEqual(['majority']);
});

it.each([
  [
    'a lost write',
    'primary-backup',
    'nodes 3, acknowledge none\n1 s isolate n1\n1.01 s c1 put x=1 to n1\n2.5 s heal',
    { acknowledge: 'majority' },
  ],
  [
    'a stale read',
    'cache-consistency',
    'method expiry\n1 s c2 get x to n2\n1.1 s c1 put x=1 to n3\n1.2 s c2 get x to n2',
    { method: 'leases' },
  ],
])('offers for %s only the setup that rules it out', async (_, id, story, remedy) => {
  const { alternatives, result } = await whyItEnds(id, `with free-play, ${story}`);
  expect(result.kind).toBe('ending');
  const protocol = await loadProtocol(id);
  expect(alternatives.map(({ runs }) => parametersOf(protocol, runs[1]))).toMatchObject([remedy]);
});

const SPLIT_READ =
  'nodes 5\n1 s partition n1 n2 c1 | n3 n4 n5 c2\n1.2 s c1 put x=1 to n1\n2.5 s c2 get x to n3';

it.each([
  ['only strict quorums that overlap', 'dynamo', SPLIT_READ, ['“Quorum: strict”']],
  [
    'no quorum alone if timestamps can discard a write',
    'dynamo',
    `versions lww, ${SPLIT_READ}`,
    ['“Quorum: strict” and “Versioning: dotted version vectors”'],
  ],
  [
    'no sync, which a deposed leader can answer',
    'zab',
    'nodes 3\n1 s cut n3>n1\n1.001 s c1 put x=1 to n3\n1.06 s c2 get x to n1',
    [],
  ],
  [
    'no reads at a primary, which may be deposed',
    'primary-backup',
    'nodes 3, backupReads true, acknowledge none\n1 s cut n1>n3\n1.001 s c1 put x=1 to n1\n1.06 s c2 get x to n3',
    [],
  ],
])('offers for a stale read %s', async (_, id, story, remedies) => {
  const { alternatives, ending } = await whyItEnds(id, `with free-play, ${story}`);
  expect(ending).toContain('missed the acknowledged write');
  expect(alternatives.map(({ other }) => other)).toEqual(remedies);
});

it('does not offer a default that fails under the faults that the result did not need', async () => {
  const story =
    'with free-play, nodes 5, quorum strict\n1 s crash n2 n3 n4 n5\n1.5 s c1 put x=1 to n1';
  const { alternatives } = await why('dynamo', story, BLOCKED);
  expect(alternatives.filter(({ runs }) => runs[1].parameters?.quorum !== 'strict')).toEqual([]);
});

it('opens on the headline’s stale read, and not on an anomaly that the protocol allows', async () => {
  const story =
    '# (ends 3 s)\nwith free-play, nodes 3\n1 s isolate n3\n1.4 s c2 add likes 3 to n3\n2 s c1 get likes to n1';
  const run = storyRun(await loadProtocol('crdt'), story);
  const violations = [{ id: 'no-lost-writes', title: 'Durability', isExpected: true }];
  const [first] = listResults(run, {
    violations,
    blocked: [],
    ending: await endingOfLastAction(run),
  });
  expect(first.result).toEqual({ kind: 'ending', id: 'damage:c1#1' });
});

it('opens on the headline’s stale read, and then lists the violation that led to it', async () => {
  const story =
    '# (ends 5 s)\nwith free-play, nodes 3\n1 s isolate n3\n1.2 s c1 put x=1 to n1\n2 s c2 get x to n3';
  const run = storyRun(await loadProtocol('send-to-all'), story);
  const violations = [{ id: 'send-to-all/agreement', title: 'Agreement', isExpected: true }];
  const results = listResults(run, {
    violations,
    blocked: [],
    ending: await endingOfLastAction(run),
  });
  expect(results.slice(0, 2).map(({ result }) => result.id)).toEqual([
    'damage:c2#1',
    'send-to-all/agreement',
  ]);
});

it('keeps the fault without which the request succeeds in a blocked cluster', async () => {
  const found = await whyItEnds(
    'chain-replication',
    'with four-in-a-row, free-play\n1 s crash n5\n1.3 s crash n2\n1.8 s c1 put x=1',
  );
  expect(labels(found)).toEqual([['crash n5', 'crash n2']]);
});

it('recommends 3f + 1 replicas against f silent Byzantine ones', async () => {
  const found = await whyItEnds(
    'pbft',
    'with free-play, nodes 4\n1 s byzantine n2 as silent\n1.2 s byzantine n3 as silent\n1.5 s c1 put x=1',
  );
  expect(found?.alternatives.map(({ other }) => other)).toEqual(['7 servers']);
});

it('offers the remedy of a lost write for the read that misses it', async () => {
  const found = await whyItEnds(
    'primary-backup',
    'with free-play, nodes 3, acknowledge none\n1 s isolate n1\n1.02 s c1 put x=1 to n1\n1.1 s crash n1\n2.2 s c2 get x',
  );
  expect(found?.result.id).toBe('damage:c2#1');
  expect(found?.alternatives[0]?.other).toContain('a majority');
});

it('changes two modes together if neither avoids a stale read alone', async () => {
  const found = await whyItEnds(
    'dynamo',
    'with free-play, nodes 3, R 1, W 1\n1 s isolate n1\n1.1 s c1 put x=1 to n1\n1.4 s c2 get x to n3',
  );
  expect(found?.alternatives[0]?.other).toMatch(/^[RW] = 3 and .*strict/);
});

it('does not call a fault enough without the requests and repairs that every replay keeps', async () => {
  const found = await why(
    'abd',
    'with nodes 2\n0.5 s crash n1\n0.7 s restart n1\n1 s crash n2\n2 s c1 put x=1 to n1',
    BLOCKED,
  );
  expect(describeSet(found!, found!.sets[0]!)).toBe(
    'This action is enough to make it happen, given the run’s restarts and requests:',
  );
});
