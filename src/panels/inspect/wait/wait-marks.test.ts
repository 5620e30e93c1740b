import { expect, it } from 'vitest';
import { scenarioForRegionPlacement } from '../../../narration/setup.ts';
import {
  describeClientWait,
  listCriticalPathRounds,
  listWaitStepsAsText,
  traceRequestWait,
} from '../../../narration/waits.ts';
import { loadProtocol } from '../../../protocols/index.ts';
import { systemSetupOf } from '../../../scenario/real-systems.ts';
import { Run } from '../../../sim/run/run.ts';
import { criticalPathLinksOf } from '../../../stage/links/wait-links.ts';
import { layoutWaitDiagram } from './layout-wait.ts';
import { waitAxisOf } from './wait-axis.ts';

const TWO = 'virginia virginia virginia dublin dublin';
const WORLD = 'virginia california tokyo pune dublin';

const put = { kind: 'put', key: 'x', value: '1' };
const transaction = {
  kind: 'transaction',
  writes: [...'abcde'].map((key) => ({ key, value: '1' })),
};

/** Places a protocol, or `protocol/system`, with its client in Virginia. */
const start = async (name, regions, leaderRegion = 'virginia', parameters = {}) => {
  const [id, system] = name.split('/');
  const protocol = await loadProtocol(id);
  const base = systemSetupOf(protocol, system);
  const placement = Object.fromEntries([
    ...regions.split(' ').map((region, index) => [`n${index + 1}`, region]),
    ['c1', 'virginia'],
  ]);
  const setup = { ...base, parameters: { ...base.parameters, ...parameters } };
  const run = Run.start(
    protocol,
    scenarioForRegionPlacement(protocol, setup, placement, leaderRegion),
    {
      monitors: false,
    },
  );
  run.advanceTo(8_000_000);
  return run;
};

/** Sends a request, takes any action 0.1 ms later, and returns the wait at the end. */
const send = (run, operation, action) => {
  run.intervene({ kind: 'operation', client: 'c1', operation });
  run.advanceTo(run.nowMicros + 100);
  if (action) run.intervene(action);
  run.advanceTo(run.nowMicros + 6_000_000);
  return traceRequestWait(run, run.operations.at(-1).id);
};

const shapesOf = (wait) =>
  layoutWaitDiagram(wait, waitAxisOf([wait]), { width: 420, height: 220 }, 'green').sections[0]
    .shapes;
const textsOf = (wait) => shapesOf(wait).flatMap(({ text }) => text ?? []);
const remarksOf = (wait) => describeClientWait(wait).remarks.join(' ');

it.each([
  ['three-phase-commit', transaction, ['VOTE-REQ', 'PRE-COMMIT']],
  ['abd', put, ['QUERY', 'STORE']],
  ['chain-replication', put, ['UPDATE']],
  ['pbft', put, ['PRE-PREPARE', 'PREPARE', 'COMMIT']],
])('names the rounds of %s', async (name, operation, rounds) => {
  const wait = send(await start(name, WORLD), operation);
  expect(listCriticalPathRounds(wait).map((round) => round.name)).toEqual(rounds);
  expect(textsOf(wait)).toEqual(expect.arrayContaining(rounds));
});

it('tells a forwarded write from its replication and from the news of its commit', async () => {
  const wait = send(await start('raft/etcd', WORLD, 'tokyo'), put);
  expect(listCriticalPathRounds(wait).map(({ name }) => name)).toEqual([
    'Forward',
    'AppendEntries',
    'commit index',
  ]);
});

it.each([
  ['raft/etcd', 'tokyo', { kind: 'get', key: 'x' }, '3 of 5'],
  ['raft/etcd', 'virginia', { kind: 'get', key: 'x' }, '3 of 5'],
  ['primary-backup/mongodb', 'virginia', put, '3 of 5'],
  ['primary-backup/kafka', 'virginia', put, '4 of 4'],
])('marks the quorum of %s led from %s, for %o', async (name, region, operation, quorum) => {
  const wait = send(await start(name, WORLD, region), operation);
  expect(textsOf(wait)).toContain(quorum);
  const counted = wait.messages.filter(({ role }) => role === 'counted');
  expect(counted).toHaveLength(2 * (Number.parseInt(quorum, 10) - 2));
});

it('goes on until the write reaches a second region, and leaves the wait most of the axis', async () => {
  const wait = send(await start('raft', TWO), put);
  // The entry leaves after the leader's disk write, and takes half of the round trip of 74 ms.
  const carrier = wait.messages.find(({ id }) => id === wait.spread.message.id);
  expect(wait.spread.atMicros - carrier.fromMicros).toBe(37_000);
  expect(remarksOf(wait)).toMatch(/only in Virginia until it reached Dublin at 3\d ms/);
  const xOf = (text) => shapesOf(wait).find((shape) => shape.text === text).x;
  expect(xOf('only in Virginia')).toBeGreaterThan(300);
  expect(xOf('reaches Dublin')).toBeGreaterThan(300);
});

it('follows a write that only a later exchange carries, but knows nothing of it beforehand', async () => {
  const run = await start('session-guarantees', TWO);
  const { request, spread } = send(run, put);
  expect(spread.message.fromMicros).toBeGreaterThan(request.completedAtMicros);
  run.seekTo(spread.atMicros - 1);
  expect(traceRequestWait(run, request.id).spread).toBeNull();
});

it('adds nothing for a read, or a write that a second region had before the reply', async () => {
  expect(send(await start('raft', TWO), { kind: 'get', key: 'x' }).spread).toBeNull();
  expect(send(await start('raft', WORLD), put).spread).toBeNull();
});

it('gives equal links equal times on the stage', async () => {
  const run = await start('raft', TWO);
  const times = criticalPathLinksOf(send(run, put)).flatMap(({ time }) => time ?? []);
  expect(times.length).toBeGreaterThan(1);
  expect(new Set(times)).toEqual(new Set(['1 ms']));
});

it.each([
  ['primary-backup', 'elected primary', /was elected primary at/],
  ['chain-replication', 'new head', /n2 became the head at/],
])('shows the crash and its successor in %s', async (name, election, sentence) => {
  const wait = send(await start(name, TWO), put, { kind: 'kill', node: 'n1' });
  expect(textsOf(wait)).toEqual(expect.arrayContaining(['crashed', election]));
  expect(listWaitStepsAsText(wait)).toContain('n1 crashed at 0.1 ms');
  expect(listWaitStepsAsText(wait).at(-1)).toMatch(sentence);
});

it.each([
  [{ kind: 'kill', node: 'n1' }, 'down'],
  [{ kind: 'partition', groups: [['n1'], ['n2', 'n3', 'n4', 'n5', 'c1']] }, 'cut off'],
])('says that skipping a server saved a timeout, after %o', async (fault, state) => {
  const run = await start('multi-master', WORLD);
  expect(remarksOf(send(run, put))).not.toContain('assumed');
  run.intervene(fault);
  const wait = send(run, put);
  expect(remarksOf(wait)).toContain(
    `c1 is assumed to know that n1 is ${state}. Skipping it saved a timeout.`,
  );
  expect(textsOf(wait)).toContain(`${state}, skipped`);
});

it('shows no outage that ended before the request or began after its diagram', async () => {
  const run = await start('abd', WORLD);
  run.intervene({ kind: 'pause', node: 'n2' });
  run.intervene({ kind: 'resume', node: 'n2' });
  const { request } = send(run, put);
  run.intervene({ kind: 'kill', node: 'n2' });
  expect(traceRequestWait(run, request.id).outages).toEqual([]);
});
