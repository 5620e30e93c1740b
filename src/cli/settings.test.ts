import { describe, expect, it } from 'vitest';
import { loadProtocol } from '../protocols/index.ts';
import {
  fileProblemText,
  fileVocabulary,
  lineText,
  readRunnableFile,
} from '../scenario/files/read-file.ts';
import { printStory, storyOfScenario } from '../story/print-story.ts';
import { applySettings } from './settings.ts';

const read = async (system: string, settings = 'seed 1') => {
  const file = await readRunnableFile(`# (ends 1 s)\non ${system}\nwith ${settings}`, loadProtocol);
  if (file.kind === 'problem') throw new Error(fileProblemText(file.problem));
  const errors = (file.notices ?? []).filter(({ isError }) => isError);
  if (errors.length > 0) throw new Error(errors.map(lineText).join('\n'));
  return { ...file, warnings: (file.notices ?? []).map(lineText) };
};

const set = async (system: string, settings: string) => {
  const file = await read(system);
  return { scenario: applySettings(file, file.scenario, settings.split(', ')) };
};

describe.each([
  ['a story', read],
  ['--set', set],
])('a real system’s words in %s', (_, apply) => {
  it.each([
    ['kafka', 'acks=1', { acknowledge: 'none' }],
    ['kafka', 'acks=1, acks=-1', { acknowledge: 'all' }],
    ['kafka', 'acks=1, acknowledge=all', { acknowledge: 'all' }],
    ['kafka', 'MIN_INSYNC_REPLICAS=3', { minInSync: 3 }],
    ['kafka', 'replica.lag.time.max.ms=800', { failureTimeout: 800_000 }],
    ['mongodb', '{w: 1}', { acknowledge: 'none' }],
    ['mongodb', 'w=3', { acknowledge: 'all' }],
    ['mongodb', 'electionTimeoutMillis=1s', { failureTimeout: 1_000_000 }],
    ['postgresql', "synchronous_standby_names='ANY 2 (*)'", { acknowledge: 'all' }],
    ['postgresql', 'acks=all', { acknowledge: 'all' }],
    ['redis', 'WAIT 1 0', { acknowledge: 'one' }],
    ['cassandra', 'W=QUORUM, R=ALL, replication_factor=5', { N: 5, R: 5, W: 3 }],
    ['cassandra', 'W=QUORUM, W=2, R=1, N=5', { W: 2 }],
    ['cassandra', 'read_repair=NONE', { readRepair: 'never' }],
    ['etcd', '--snapshot-count=20, snapshots=on', { snapshotAfter: 20 }],
  ])('are read on %s: %s', async (system, settings, parameters) => {
    expect((await apply(system, settings)).scenario.parameters).toMatchObject(parameters);
  });

  it.each([
    ['kafka', 'acks=0', /^.*Use one of: acks=1, acks=all, acks=-1\.$/],
    ['mongodb', 'w=4', /^.*Use one of: w: 1, .*$/],
    ['postgresql', "synchronous_standby_names='*'", /ANY 1/],
    ['postgresql', 'wal_keep_size=64', /Set "logKept" instead/],
  ])('are refused with the alternatives on %s: %s', async (system, settings, message) => {
    await expect(apply(system, settings)).rejects.toThrow(message);
  });

  it.each([
    ['replication_factor=5', /R = 2 and W = 2 are no longer QUORUM/],
    ['N=4, R=1', /, W = 2 is no longer/],
  ])('refuse a level that would silently stop being QUORUM: %s', async (settings, message) => {
    await expect(apply('cassandra', settings)).rejects.toThrow(message);
  });

  it.each(['replication_factor=5, R=QUORUM, W=2', 'replication_factor=2'])(
    'keep a level that is given, or is still QUORUM: %s',
    async (settings) => {
      expect((await apply('cassandra', settings)).scenario.parameters).toMatchObject({ W: 2 });
    },
  );
});

it.each(['acks=1 // the leader only', 'acks=1 and 5 nodes', 'acks=1.', 'acks=1; seed 2'])(
  'reads %j like any other setting',
  async (settings) => {
    expect((await read('kafka', settings)).scenario.parameters).toMatchObject({
      acknowledge: 'none',
    });
  },
);

it.each([
  "acknowledge='one, synchronous_standby_names=''",
  "acknowledge='one, acks=1'",
  "acknowledge=one', acks='1'",
  "ship 'log, w: '1', seed 2",
])('reads a system’s setting after a stray apostrophe: %s', async (settings) => {
  const { scenario } = await read('primary-backup', settings);
  expect(scenario.parameters).toMatchObject({ acknowledge: 'none' });
});

it.each([
  `'It is lost, acks=1'`,
  `"The backups' copies lag, acks=1"`,
  `“It is lost, {w: 1}, or not”`,
])('keeps a system’s setting inside a quotation as text: %s', async (quotation) => {
  const { scenario } = await read('primary-backup', `free-play claim ${quotation}`);
  expect(scenario.freePlay.claim).toBe(quotation.slice(1, -1));
});

it.each([
  ['cassandra', 'without keep-hints', /^Line 3: Cassandra .* dynamo\/stamp-after-seen/],
  ['dynamo', 'without stamp-after-seen', /^$/],
])('warns of rules-off-from only if it misleads: %s %s', async (system, line, warning) => {
  expect((await read(system, `rules-off-from 900 ms\n${line}`)).warnings.join()).toMatch(warning);
});

it('creates the clients that a story places', async () => {
  const { scenario } = await read('etcd', 'world virginia n1 n2 n3 c1 | dublin n4 n5 c2');
  expect(scenario.clients).toHaveLength(2);
});

it('does not print MongoDB with Kafka’s preset', async () => {
  for (const nodes of [3, 4]) {
    const { protocol, scenario } = await read('mongodb', `w: ${nodes}, nodes ${nodes}`);
    expect(printStory(storyOfScenario(scenario), fileVocabulary(protocol))).not.toContain('kafka');
  }
});

it.each([
  ['mongodb', 'w=3'],
  ['postgresql', "synchronous_standby_names='ANY 2 (*)'"],
])('reads %s’s %s as a majority of five servers', async (system, setting) => {
  const { scenario } = await read(system, `nodes 5, ${setting}`);
  expect(scenario.parameters).toMatchObject({ acknowledge: 'majority' });
});
