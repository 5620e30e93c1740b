import { describe, expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { Run } from '../../sim/run/run.ts';
import { rolesOf } from './design-options.ts';
import { DESIGN_PROTOCOLS } from './problem.ts';
import { designSeeds, drawDesign, drawUsers } from './testing/random-design.ts';
import { runFailures, summariseRows } from './testing/run-failures.ts';

const MAX_SERVERS = 4;

/** Replays a harm, and lists the parts of its claim that the run contradicts. */
const checkClaim = (protocol, failure, { claim, requests, scenario, untilMicros }) => {
  const run = Run.start(protocol, scenario, { monitors: false });
  run.advanceTo(untilMicros);
  const { answeredBy, completedAtMicros, operation } = run.operations.find(
    ({ id }) => id === requests[0],
  );
  const timeOf = (kind) =>
    scenario.script.find((each) => each.intervention.kind === kind)?.atMicros;
  // A server has had a write if another server has sent it that word.
  const receivers = [...run.records]
    .filter(
      ({ kind, message }) =>
        kind === 'deliver' &&
        message.from[0] === 'n' &&
        JSON.stringify(message.message).includes(`"${operation.value}"`),
    )
    .map(({ node }) => node)
    .filter((id) => id[0] === 'n');
  const checks = [
    [/reads .* at (n\d)/, (id) => id === answeredBy],
    [/only (.*) had it/, (list) => list.match(/n\d/g).every((id) => receivers.includes(id))],
    [/had not left/, () => receivers.every((id) => failure.servers.includes(id))],
    [/(n\d) took over/, (id) => protocol.describeNode(run.world.node(id).state).leads],
    [/just before/, () => completedAtMicros <= timeOf('partition')],
    [
      /while .* cut off/,
      () => completedAtMicros > timeOf('partition') && !(completedAtMicros > timeOf('heal')),
    ],
  ];
  return checks.flatMap(([pattern, holds]) => {
    const found = pattern.exec(claim);
    return found && !holds(found[1]) ? `${found[0]}: ${claim}` : [];
  });
};

describe.each(DESIGN_PROTOCOLS)('a random design of %s', (id) => {
  const seeds = designSeeds(id === 'primary-backup' ? 6 : 2);

  it.each(seeds)(
    'has true reasons, and the same results with other names and another seed (%i)',
    async (seed) => {
      const protocol = await loadProtocol(id);
      const drawn = drawDesign(id, 2_000 + seed);
      const design = {
        ...drawn,
        servers: drawn.servers.slice(0, MAX_SERVERS),
        leader: drawn.servers[0],
      };
      const renamed = ['order', 'ring'].includes(rolesOf(design))
        ? design
        : { ...design, servers: design.servers.toReversed() };
      const problem = { users: drawUsers(seed) };
      const scope = seed % 4 === 0 ? 'server' : 'region';
      const summarise = (rows) =>
        (scope === 'server' ? [rows] : rows.map((row) => [row])).map(summariseRows);
      const rows = await runFailures(protocol, problem, design, scope);
      expect(
        summarise(await runFailures(protocol, problem, renamed, scope, 100 + seed)),
        JSON.stringify([design, problem]),
      ).toEqual(summarise(rows));
      for (const { cells, failure } of rows)
        for (const { witness } of cells.flatMap(({ caveat = [], harms }) => harms.concat(caveat)))
          expect(checkClaim(protocol, failure, witness)).toEqual([]);
    },
  );

  it.each(seeds)('has one result for one partition, whichever side names it (%i)', async (seed) => {
    const users = ['virginia', 'dublin'];
    const drawn = drawDesign(id, 3_000 + seed);
    const servers = drawn.servers
      .slice(0, MAX_SERVERS)
      .map((each) => (each === 'virginia' ? each : 'dublin'));
    const rows = await runFailures(
      await loadProtocol(id),
      { users },
      { ...drawn, servers },
      'region',
    );
    const [one, other] = rows.filter(({ failure }) => failure.kind === 'cut-off');
    expect(summariseRows([one])).toEqual(summariseRows([other]));
  });
});

it('times a read at a new primary that cannot commit, whichever server that is', async () => {
  const modes = { acknowledge: 'all', backupReads: true };
  const design = { protocol: 'primary-backup', modes, servers: Array(3).fill('virginia') };
  const protocol = await loadProtocol(design.protocol);
  const results = [];
  for (const seed of [1, 2, 3])
    results.push(
      ...summariseRows(await runFailures(protocol, { users: ['sydney'] }, design, 'server', seed)),
    );
  expect([...new Set(results)]).toHaveLength(1);
});

it('lets a lone Zab server succeed, although the others are a quorum in one region', async () => {
  const sites = ['pune', 'california', 'california', 'california', 'virginia'];
  for (const servers of [sites, sites.toReversed()]) {
    const design = { protocol: 'zab', modes: {}, servers, leader: 'pune' };
    const rows = await runFailures(
      await loadProtocol('zab'),
      { users: ['sydney'] },
      design,
      'region',
    );
    const { cells } = rows.find(({ failure }) => failure.name === 'Pune');
    expect(cells[0].service.witness.claim).toContain('in Virginia has taken over');
  }
});

it.each([
  ['sydney', false, true],
  ['virginia', false, true],
  ['sydney', true, false],
])(
  'lets a Zab user in %s miss a neighbour’s write (sync %s): %s',
  async (user, syncBeforeRead, isStale) => {
    const design = {
      protocol: 'zab',
      modes: { syncBeforeRead },
      servers: Array(3).fill('virginia'),
    };
    const protocol = await loadProtocol('zab');
    for (const seed of [1, 2, 3]) {
      const [healthy] = await runFailures(protocol, { users: [user] }, design, 'region', seed);
      expect(healthy.cells[0].harms.map(({ kind }) => kind)).toEqual(isStale ? ['stale'] : []);
    }
  },
);

it('lets a user miss a neighbour’s write once the Zab leader beside them is destroyed', async () => {
  const design = {
    protocol: 'zab',
    modes: { syncBeforeRead: false },
    servers: ['virginia', 'dublin', 'california'],
  };
  const [healthy, destroyed] = await runFailures(
    await loadProtocol('zab'),
    { users: ['virginia'] },
    design,
    'region',
  );
  expect(healthy.cells[0].harms).toEqual([]);
  expect(destroyed.cells[0].harms).toMatchObject([{ kind: 'stale' }]);
});

it.each([
  ['none', true],
  ['majority', false],
])(
  'loses a write with acknowledge = %s to a returning candidate, with any seed: %s',
  async (acknowledge, isLost) => {
    const design = {
      protocol: 'primary-backup',
      modes: { acknowledge, failover: 'election' },
      servers: ['virginia', 'virginia', 'dublin'],
    };
    const protocol = await loadProtocol(design.protocol);
    for (const seed of [1, 2, 3, 4]) {
      const rows = await runFailures(protocol, { users: ['virginia'] }, design, 'region', seed);
      expect(rows.at(-1).cells[0].harms.map(({ witness }) => witness.claim)).toEqual(
        isLost ? [expect.stringMatching(/Dublin was reconnected.*n3 took over without it/)] : [],
      );
    }
  },
);
