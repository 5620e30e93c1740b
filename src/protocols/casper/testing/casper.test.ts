import { expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import { randomFaultScript } from '../../../scenario/random-faults.ts';
import type { Run } from '../../../sim/run/run.ts';
import { libraryRun, runOf, storyRun } from '../../testing/scenario-runs.ts';
import { genesisOf, stakeOf, toleratedFaults } from '../algorithm/checkpoints.ts';
import { validatorNode } from '../algorithm/validator.ts';
import { conflictsWith, emptyHistory, offenceOf, type Vote, withVote } from '../algorithm/votes.ts';
import { casper } from '../index.ts';

const vote = (sourceHeight: number, targetHeight: number, fork = 'a'): Vote => ({
  type: 'vote',
  validator: 'n1',
  source: `a${sourceHeight}`,
  target: `${fork}${targetHeight}`,
  sourceHeight,
  targetHeight,
});
const stateOf = (run: Run, id: string) => validatorNode.of(run.world.node(id).state);

it.each([
  ['a repeated vote', vote(1, 4), null],
  ['another target of the same height', vote(1, 4, 'b'), 'double vote'],
  ['another source for the same target', vote(2, 4), 'double vote'],
  ['an inner span', vote(2, 3), 'surround vote'],
  ['an outer span', vote(0, 5), 'surround vote'],
  ['a shared source', vote(1, 3), null],
  ['an overlapping span', vote(2, 5), null],
])('judges %s', (_name, second, offence) => {
  expect(offenceOf(vote(1, 4), second)).toBe(offence);
  expect(conflictsWith(withVote(emptyHistory(), vote(1, 4)), second)).toHaveLength(
    offence === null ? 0 : 1,
  );
});

it('tolerates a third of the stake crashing, but not a third being Byzantine', () => {
  expect([3, 4, 6, 7].map((n) => toleratedFaults(n, 32, 'crash'))).toEqual([1, 1, 2, 2]);
  expect([3, 4, 6, 7].map((n) => toleratedFaults(n, 32, 'byzantine'))).toEqual([0, 1, 1, 2]);
  expect(toleratedFaults(4, 48, 'byzantine')).toBe(0);
});

it('slashes exactly the attackers on both finalised forks', () => {
  const run = libraryRun(casper, 'conflicting-finality');
  for (const id of ['n1', 'n2'])
    expect(stateOf(run, id).head.deposits).toEqual({ n1: 32, n2: 32, n3: 0, n4: 0 });
});

it('finalises nothing through a link that skips checkpoints', () => {
  const run = storyRun(
    casper,
    '# (ends 1.1 s)\nwith textbook\n0 ms partition n1 n2 | n3 n4\n900 ms heal',
  );
  expect(stateOf(run, 'n1')).toMatchObject({ justified: { height: 3 }, finalised: { height: 0 } });
});

it('catches up over several batches after a restart', () => {
  const run = storyRun(
    casper,
    '# (ends 5.7 s)\nwith textbook\n0 ms crash n4\n4 s c1 put x=1 to n1\n5.1 s restart n4',
  );
  expect(stateOf(run, 'n4').store.values.get('x')).toBe('1');
  expect(stateOf(run, 'n4').finalised).toEqual(stateOf(run, 'n1').finalised);
});

it('leaks enough stake for the last of ten validators to finalise alone', () => {
  const run = storyRun(
    casper,
    `# (ends 4 s)
    with textbook, nodes 10, inactivityLeak on, slotLength 20 ms
    0 ms crash n2 n3 n4 n5 n6 n7 n8 n9 n10`,
  );
  expect(stateOf(run, 'n1').finalised.height).toBeGreaterThan(0);
});

it('owes no finality while the quorum depends on slashed validators', () => {
  const run = storyRun(
    casper,
    `# (ends 3.5 s)
    with textbook, nodes 7, slotLength 50 ms
    0 ms byzantine n6 as equivocate, byzantine n7 as equivocate
    750 ms honest n6, honest n7
    900 ms crash n4 n5
    2.5 s restart n5`,
  );
  expect(stateOf(run, 'n1').head.deposits).toMatchObject({ n6: 0, n7: 0 });
  expect(run.broken).toEqual([]);
  expect(stateOf(run, 'n1').finalised.slot).toBeGreaterThan(50);
});

it.each([
  ['after a restart', '0 ms crash n4\n5 s restart n4, crash n3'],
  ['that grew without finality', '0 ms crash n3 n4\n5 s restart n4'],
])('waits for a validator to download a long chain %s', (_, script) => {
  const run = storyRun(
    casper,
    `# (ends 5.6 s)\nwith nodes 4, slotLength 5 ms, latency 1 ms, disks 0.2 ms\n${script}`,
  );
  expect(run.broken).toEqual([]);
  expect(stateOf(run, 'n4').finalised.slot).toBeGreaterThan(1_000);
});

it.each([
  ['firstDeposit 64', ['n3'], true],
  ['firstDeposit 64', ['n1'], false],
  ['firstDeposit 200', ['n2', 'n3', 'n4'], true],
  ['firstDeposit 48', ['n1'], false],
  ['firstDeposit 32', ['n3', 'n4'], false],
])('weighs Byzantine validators by stake: %s, %j', (setting, ids, isPromised) => {
  const actions = ids.map((id) => `byzantine ${id} as equivocate`).join(', ');
  const run = storyRun(casper, `# (ends 1 s)\nwith textbook, ${setting}\n0 ms ${actions}`);
  const properties = ['no-conflicting-finality', 'accountable-safety', 'honest-never-slashable'];
  expect(judgeRun(run, { properties: properties.map((name) => `casper/${name}`) })).toMatchObject([
    { promised: isPromised },
    { promised: true },
    { promised: true },
  ]);
});

/** Returns the validators that sent two slashable votes, judged from the messages alone. */
const offendersIn = (run: Run): readonly string[] => {
  const messages = [...run.records].flatMap(({ sent }) => sent.map(({ message }) => message));
  const votes = [...new Set(messages)].filter(({ type }) => type === 'vote') as Vote[];
  const slashable = votes.filter((a) =>
    votes.some((b) => a.validator === b.validator && offenceOf(a, b) !== null),
  );
  return [...new Set(slashable.map(({ validator }) => validator))];
};

it('keeps accountable safety when a third or more of the stake equivocates', () => {
  let conflicts = 0;
  for (let seed = 1; seed <= 30; seed++) {
    const nodes = [4, 5, 7][seed % 3];
    const firstDeposit = seed % 5 === 0 ? 16 : 32;
    const validators = Array.from({ length: nodes }, (_, index) => `n${index + 1}`);
    const attackers = validators.slice(seed % 4 === 0 && nodes === 7 ? 3 : 2);
    const actions = attackers.map((id) => `byzantine ${id} as equivocate`).join(', ');
    const { scenario } = storyRun(
      casper,
      `# (ends 1 ms)
      with seed ${seed}, nodes ${nodes}, firstDeposit ${firstDeposit}, slotLength 100 ms
      0 ms ${actions}, cut n1<>n2`,
    );
    const script = [...scenario.script, ...randomFaultScript(seed, nodes, 1_500_000)];
    const run = runOf(casper, { ...scenario, script, untilMicros: 2_000_000 });
    const verdicts = judgeRun(run);
    const violated = verdicts.filter(({ status }) => status === 'violated');
    expect(
      violated.filter(({ promised }) => promised),
      `seed ${seed}`,
    ).toEqual([]);
    if (!violated.some(({ id }) => id === 'casper/no-conflicting-finality')) continue;
    conflicts += 1;
    const accountable = verdicts.find(({ id }) => id === 'casper/accountable-safety');
    expect(accountable, `seed ${seed}`).toMatchObject({ status: 'holds', promised: true });
    const { deposits } = genesisOf(validators, firstDeposit);
    const offenders = offendersIn(run);
    expect(attackers).toEqual(expect.arrayContaining([...offenders]));
    expect(3 * stakeOf(deposits, offenders)).toBeGreaterThanOrEqual(stakeOf(deposits));
  }
  expect(conflicts).toBeGreaterThanOrEqual(10);
});

it.each([
  ['holds between two blocks', '1.1 s', '', 'holds'],
  ['holds while the votes of the current slot travel', '1.005 s', '', 'holds'],
  ['is pending at a validator that is cut off', '1.9 s', '1 s isolate n4', 'undecided'],
])('reports that finality %s', (_, end, script, status) => {
  const run = storyRun(casper, `# (ends ${end})\nwith textbook\n${script}`);
  expect(judgeRun(run, { properties: ['casper/finalises'] })).toMatchObject([{ status }]);
});

it.each([
  ['n4', true],
  ['n1', false],
])('owes finality by stake after %s crashes', (id, isOwed) => {
  const run = storyRun(casper, `# (ends 3 s)\nwith textbook, firstDeposit 64\n0 ms crash ${id}`);
  const [verdict] = judgeRun(run, { properties: ['casper/finalises'] });
  expect(/quorum/.test(verdict?.sentence ?? '')).toBe(!isOwed);
});
