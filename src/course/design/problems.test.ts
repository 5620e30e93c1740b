import { describe, expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { findConflict, findConflicts } from './conflicts.ts';
import { judgeDesign } from './judge-design.ts';
import { describeRequirement } from './problem.ts';
import { PROBLEMS } from './problems.ts';
import { findOtherSolution, listCaveats, listTradeOffs } from './trade-offs.ts';

const REGIONS = { va: 'virginia', du: 'dublin', ca: 'california', to: 'tokyo' };

const designOf = (protocol, sites, modes = {}) => ({
  protocol,
  modes,
  servers: sites.split(' ').map((each) => REGIONS[each]),
});

const problemOf = (id) => PROBLEMS.find((each) => each.id === id);

const judge = async (problem, design) =>
  judgeDesign(await loadProtocol(design.protocol), problem, design);

/** Lists the indices of the requirements that a design does not meet. */
const unmetBy = async (problem, design) =>
  (await judge(problem, design)).verdicts.flatMap(({ isMet }, index) => (isMet ? [] : index));

const STARTS_FAIL = {
  blog: [1],
  orders: [2, 3],
  prices: [2],
  cart: [1],
  scores: [0],
  seats: [0, 1],
  ledger: [1],
  chat: [0, 1],
  bookings: [0, 1],
  permissions: [0],
};

const NEAR_MISSES = [
  [
    'blog',
    'one backup may not be the successor',
    'primary-backup',
    'va va va',
    { acknowledge: 'one', failover: 'order' },
    [2],
  ],
  [
    'blog',
    'a fixed successor may not be in the majority',
    'primary-backup',
    'va va va',
    { failover: 'order' },
    [2],
  ],
  [
    'blog',
    'two of five are no majority',
    'primary-backup',
    'va va va va va',
    { acknowledge: 'one' },
    [2],
  ],
  [
    'blog',
    'waiting for all stops with any',
    'primary-backup',
    'va va va',
    { acknowledge: 'all' },
    [1],
  ],
  ['blog', 'a chain’s master is a server too', 'chain-replication', 'va va va', {}, [1]],
  ['blog', 'a master saves alone', 'multi-master', 'va va va', {}, [2]],
  ['orders', 'a deposed primary answers a read', 'primary-backup', 'va du ca', {}, [1]],
  ['orders', 'a sync reaches a deposed leader', 'zab', 'va du ca', { syncBeforeRead: true }, [1]],
  ['orders', 'two round trips are too slow', 'abd', 'va du ca', {}, [0]],
  ['orders', 'the leader is too far away', 'raft', 'du va ca', {}, [0]],
  ['orders', 'an even split has no majority', 'raft', 'va va du du', {}, [2]],
  ['orders', 'a sloppy quorum stays in one region', 'dynamo', 'va du ca va du', {}, [1, 3]],
  ['prices', 'a sync leaves the region', 'zab', 'va va du', { syncBeforeRead: true }, [1]],
  ['prices', 'only the leader has a lease', 'raft', 'va va du', { reads: 'lease' }, [1]],
  [
    'prices',
    'a majority leaves out a reader’s backup',
    'primary-backup',
    'va du ca',
    { backupReads: true },
    [2],
  ],
  [
    'prices',
    'some keys have no replica nearby',
    'dynamo',
    'va va va du',
    { N: 2, R: 1, W: 2, quorum: 'strict' },
    [1],
  ],
  [
    'cart',
    'the last writer wins in Dynamo too',
    'dynamo',
    'va du',
    { R: 1, W: 1, versions: 'lww' },
    [1],
  ],
  [
    'cart',
    'Dublin has no master',
    'multi-master',
    'va va du',
    { masters: 'two', conflicts: 'keep-both' },
    [0],
  ],
  [
    'scores',
    'one of two cannot win an election',
    'primary-backup',
    'va du',
    { acknowledge: 'none' },
    [1],
  ],
  ['scores', 'local reads lag', 'multi-master', 'va du', {}, [2]],
  ['scores', 'a majority in Virginia goes with it', 'raft', 'va va du', {}, [1]],
  ['ledger', 'nobody is left to notice the loss', 'raft', 'va va va', {}, [1]],
];

describe.each(PROBLEMS)('$title', (problem) => {
  it('starts from a design that fails', async () => {
    expect(await unmetBy(problem, problem.start)).toEqual(STARTS_FAIL[problem.id]);
  });

  // Those with a time are judged together with it, in record-problems.test.ts.
  it.each(problem.objective ? [] : problem.solutions)(
    'is solved by $design.protocol, dropping $dropped',
    async ({ design, dropped }) => {
      expect(await unmetBy(problem, design)).toEqual(dropped === undefined ? [] : [dropped]);
    },
  );

  it('has an argument only if every solution drops a requirement', () => {
    const dropped = problem.solutions.flatMap((each) => each.dropped ?? []);
    expect(findConflicts(problem.requirements).map(({ indices }) => indices)).toEqual(
      dropped.length === 0 ? [] : [dropped],
    );
  });
});

it.each(NEAR_MISSES)('fails %s where %s', async (id, _reason, protocol, sites, modes, unmet) => {
  expect(await unmetBy(problemOf(id), designOf(protocol, sites, modes))).toEqual(unmet);
});

it('accepts a solution that no problem lists', async () => {
  const design = designOf('primary-backup', 'va du', { acknowledge: 'all', backupReads: true });
  expect(await unmetBy(problemOf('prices'), design)).toEqual([]);
  expect(listCaveats(problemOf('prices'), design)[0]).toContain('weaker than linearizability');
  expect(findOtherSolution(problemOf('prices'), design).design.protocol).toBe('chain-replication');
});

it('says what a solution gave up', async () => {
  const problem = problemOf('scores');
  const { rows } = await judge(problem, problem.solutions[0].design);
  expect(listTradeOffs(problem, rows)[0]).toMatch(
    /^A saved write can be lost if Virginia is destroyed/,
  );
});

it('gives no tick before the last of a requirement’s failures', async () => {
  const problem = problemOf('orders');
  const reports = [];
  await judgeDesign(await loadProtocol('raft'), problem, problem.solutions[0].design, (each) => {
    reports.push(each.verdicts.map((verdict) => verdict?.isMet));
  });
  expect(reports[0]).toEqual([true, undefined, undefined, undefined]);
  expect(reports.at(-1)).toEqual([true, undefined, true, undefined]);
});

describe('an argument', () => {
  const time = (request, user, limitMillis) => ({
    kind: 'time',
    request,
    users: [user],
    limitMillis,
    failures: [],
  });
  const durable = { kind: 'no-loss', failures: ['region-destroyed'] };
  const fresh = { kind: 'fresh-reads', failures: [] };

  it('needs all of the conflicting requirements, and no other', () => {
    const requirements = [...problemOf('seats').requirements, durable];
    expect(findConflict(requirements, [2, 0, 1]).title).toBe('The CAP theorem');
    expect(findConflict(requirements, [0, 2])).toBeUndefined();
    expect(findConflict(requirements, [0, 1, 2, 3])).toBeUndefined();
  });

  it('applies only to a limit below the distance', () => {
    expect(findConflicts([time('write', 'virginia', 73), durable])).toHaveLength(1);
    expect(findConflicts([time('write', 'virginia', 74), durable])).toEqual([]);
    expect(
      findConflicts([time('write', 'virginia', 10), time('read', 'dublin', 10), fresh]),
    ).toHaveLength(1);
    expect(
      findConflicts([time('write', 'virginia', 10), time('read', 'virginia', 10), fresh]),
    ).toEqual([]);
  });
});

it('names the failures that a requirement covers', () => {
  expect(problemOf('orders').requirements.map(describeRequirement)).toEqual([
    'A write in Virginia takes at most 100 ms while nothing fails',
    'No read misses a write that was saved before it began, also when a region is destroyed or cut off',
    'Users in Virginia and Dublin can write and read, also when a region is destroyed',
    'No saved write is lost or discarded, also when a region is destroyed or cut off',
  ]);
});
