import { expect, it } from 'vitest';
import { exampleTrialOfFailure, findTimeThatShowsClaim } from '../../narration/what-if.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { Run } from '../../sim/run/run.ts';
import { roundTripMicros, WORLD_REGIONS } from '../../sim/scenario/world-regions.ts';
import { findConflicts } from './conflicts.ts';
import { describeDesign } from './describe-design.ts';
import { judgeRequest } from './worker.ts';

const REGIONS = { va: 'virginia', du: 'dublin', ca: 'california' };
const USERS = ['virginia', 'dublin'];
const FRESH = { kind: 'fresh-reads', failures: [] };
const DURABLE = { kind: 'no-loss', failures: ['region-destroyed'] };

const designOf = (protocol, sites, modes = {}) => ({
  protocol,
  modes,
  servers: sites.split(' ').map((each) => REGIONS[each]),
});
const time = (request, user, limitMillis, ...failures) => ({
  kind: 'time',
  request,
  users: [user],
  limitMillis,
  failures,
});
const service = (...failures) => ({
  kind: 'service',
  requests: ['write', 'read'],
  users: USERS,
  failures,
});

const judge = async (design, requirement) => {
  const problem = { title: '', users: USERS, requirements: [requirement] };
  return (
    await judgeRequest(
      { problem, design },
      () => {},
      ({ verdicts }) => verdicts[0] !== null,
    )
  ).verdicts[0];
};

it.each([
  ['dynamo', { R: 1, W: 1 }],
  ['multi-master', {}],
  ['primary-backup', { acknowledge: 'none', backupReads: true }],
])('reads at every equally near server of %s', async (id, modes) => {
  const design = designOf(id, 'va va va', modes);
  expect((await judge(design, FRESH)).isMet).toBe(false);
});

it('says that reads are fresh only because every user asks one server', async () => {
  expect(await judge(designOf('multi-master', 'va ca'), FRESH)).toMatchObject({
    isMet: true,
    caveat: {
      label: 'Only because every user asks n1',
      detail: expect.stringContaining('n2 in California'),
    },
  });
  expect((await judge(designOf('abd', 'va ca ca'), FRESH)).caveat).toBeUndefined();
});

it.each([
  ['raft', {}],
  ['raft', { reads: 'lease' }],
  ['zab', {}],
  ['primary-backup', {}],
])('times the worst successor of %s with %o', async (id, modes) => {
  for (const sites of ['va ca du', 'va du ca'])
    expect(
      (await judge(designOf(id, sites, modes), time('write', 'dublin', 200, 'region-destroyed')))
        .reason,
    ).toMatch(/takes 27\d ms .* in California has taken over/);
});

it('reads at the nearest replica, although a controller is nearer', async () => {
  const design = designOf('primary-backup', 'ca va du', {
    failover: 'controller',
    backupReads: true,
  });
  expect((await judge(design, time('read', 'dublin', 100))).worstMicros).toBe(74_000);
});

it('keeps to a fixed order of succession', async () => {
  const design = designOf('primary-backup', 'va du ca', { failover: 'order' });
  expect((await judge(design, time('write', 'dublin', 200, 'region-destroyed'))).isMet).toBe(true);
});

it.each([
  {
    ...designOf('primary-backup', 'va du ca', { failover: 'controller', minInSync: 1 }),
    words: 'first loses touch with n2, but still reaches its controller, and is then destroyed',
  },
  {
    ...designOf('dynamo', 'va du va du', { N: 2, R: 1, W: 2 }),
    words: 'is first cut off, and then destroyed',
  },
])(
  'gives $protocol a caveat for a loss that needs an earlier cut',
  async ({ words, ...design }) => {
    const { caveat, isMet } = await judge(design, DURABLE);
    expect([isMet, `${caveat.label}, ${caveat.detail}`]).toEqual([
      true,
      `Lost if Virginia ${words}`,
    ]);
    expect(caveat.witness.claim).toMatch(
      /^Virginia is first cut off from n2.* had not left Virginia/,
    );
  },
);

it('shows the minimum ISR where it decides, and whom a controller’s primary waits for', async () => {
  const withModes = (modes) =>
    designOf('primary-backup', 'va du ca', { failover: 'controller', ...modes });
  for (const minInSync of [1, 2])
    expect((await judge(withModes({ minInSync }), service('region-destroyed'))).isMet).toBe(
      minInSync === 1,
    );
  for (const acknowledge of ['one', 'majority', 'all'])
    expect(describeDesign(withModes({ acknowledge }))).toMatch(
      /all in-sync replicas.*Minimum in sync 2/,
    );
  for (const modes of [{ acknowledge: 'none' }, { failover: 'election' }])
    expect(describeDesign(withModes(modes))).not.toContain('sync');
});

it.each([
  [designOf('chain-replication', 'va va va'), 'server-destroyed', 'no read lease is renewed'],
  [designOf('zab', 'va du ca'), 'region-cut-off', 'On that side, no leader can gather a quorum'],
  [
    designOf('multi-master', 'va va du', { masters: 'two' }),
    'region-cut-off',
    'No server that accepts writes',
  ],
  [designOf('dynamo', 'va du', { N: 1, quorum: 'strict' }), 'region-destroyed', 'No replica of'],
])('gives the cause of an outage (%#)', async (design, failure, cause) => {
  expect((await judge(design, service(failure))).reason).toContain(cause);
});

it('accepts a time that equals its limit, and ends a slower one on its route', async () => {
  const design = designOf('raft', 'va du du');
  expect((await judge(design, time('write', 'virginia', 76))).isMet).toBe(true);
  const { isMet, reason, witness } = await judge(design, time('write', 'virginia', 75));
  expect(isMet).toBe(false);
  expect(reason).toContain('takes 76 ms. It travels Virginia → Dublin → Virginia.');
  expect(witness.scenario.script.at(-1).intervention.operation.kind).toBe('put');
});

it('shows a stale read without a slow link if it can, and stops at its reply', async () => {
  const protocol = await loadProtocol('zab');
  const { failure, witness } = await judge(designOf('zab', 'va va du'), FRESH);
  const { scenario } = exampleTrialOfFailure(protocol, failure, witness);
  expect(scenario.script.map(({ intervention }) => intervention.client)).toEqual(['c1', 'c2']);
  const run = Run.start(protocol, scenario);
  run.advanceTo(await findTimeThatShowsClaim(protocol, scenario));
  expect(run.nowMicros - run.operations[1].completedAtMicros).toBeLessThan(1_000);
});

it('measures the distance from the writer to the reader, which no detour shortens', () => {
  const withRead = (limit) => [time('write', 'virginia', 20), time('read', 'tokyo', limit), FRESH];
  expect([65, 66].map((limit) => findConflicts(withRead(limit)).length)).toEqual([1, 0]);
  for (const a of WORLD_REGIONS)
    for (const b of WORLD_REGIONS)
      for (const via of WORLD_REGIONS)
        expect(roundTripMicros(a, b)).toBeLessThanOrEqual(
          roundTripMicros(a, via) + roundTripMicros(via, b),
        );
});

it.each([
  [false, expect.stringMatching(/^Only because every user asks/)],
  [true, undefined],
])(
  'qualifies Zab’s fresh reads at the leader, unless they sync (%s)',
  async (syncBeforeRead, label) => {
    const problem = { title: '', users: ['virginia'], requirements: [FRESH] };
    const design = designOf('zab', 'va du ca', { syncBeforeRead });
    const { verdicts } = await judgeRequest(
      { problem, design },
      () => {},
      () => true,
    );
    expect([verdicts[0].isMet, verdicts[0].caveat?.label]).toEqual([true, label]);
  },
);

it.each([
  ['raft', 'va va du du ca', {}],
  ['abd', 'va du ca', {}],
])(
  'gives each tick of %s a run that puts its own requirement to the test',
  async (id, sites, modes) => {
    const design = designOf(id, sites, modes);
    const play = async (requirement) => {
      const { isMet, witness } = await judge(design, requirement);
      expect(isMet).toBe(true);
      const run = Run.start(await loadProtocol(id), witness.scenario);
      run.advanceTo(witness.untilMicros);
      const fault = witness.scenario.script.find(({ intervention }) =>
        ['kill', 'partition'].includes(intervention.kind),
      );
      return { claim: witness.claim, faultMicros: fault.atMicros, requests: run.operations };
    };
    const kept = await play(DURABLE);
    expect(kept.requests[0].completedAtMicros).toBeLessThanOrEqual(kept.faultMicros);
    expect(kept.requests.at(-1).result).toMatchObject({ value: kept.requests[0].operation.value });
    expect(kept.claim).toMatch(/^The write of tea is saved, and it is not lost after Virginia’s/);
    const fresh = await play({ ...FRESH, failures: ['region-cut-off'] });
    const [write, read] = fresh.requests.slice(-2);
    expect([write.outcome, read.operation.kind]).toEqual(['ok', 'get']);
    expect(read.outcome).not.toBe('ok');
    expect(fresh.claim).toMatch(/while Virginia is cut off, and gets no result/);
  },
);
