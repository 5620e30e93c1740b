import { describe, expect, it } from 'vitest';
import { lostWritesOf } from '../../check/durability/run-lost-writes.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { libraryRun, storyRun } from '../../protocols/testing/scenario-runs.ts';
import { storedCopiesAt } from '../cluster/copies.ts';
import { loadNarrator } from '../index.ts';
import { violationToMarkAt } from './choose-harm.ts';
import { declareDurabilityTests } from './testing/describe-durability.ts';
import { defineOutboxStore } from './testing/outbox-store.ts';
import { verifyWritesByReadingBack } from './testing/read-back.ts';
import { failoverProtocol, journalProtocol } from './testing/user-protocols.ts';

const play = (protocol, script: string) => storyRun(protocol, `# Writes (ends 9 s)\n${script}`);
const judge = async (id: string, script: string) =>
  lostWritesOf(play(await loadProtocol(id), script));

it.each(['off', 'on'])(
  'does not take an earlier “on” for a lost one, after “%s”',
  async (second) => {
    const { ids } = await judge(
      'primary-backup',
      `with free-play, nodes 3, acknowledge "none"
    1.5 s c1 put light=on
    2.5 s c1 put light=${second}
    3.5 s partition n1 c1 | n2 n3
    3.6 s c1 put light=on to n1
    4.5 s crash n1`,
    );
    expect(ids).toEqual(['c1#3']);
  },
);

it('does not take a parameter for a key of the same name', async () => {
  const { ids } = await judge(
    'gossip',
    `with free-play, nodes 5
    1 s c1 put k=1 to n1
    3 s partition n1 c1 | n2 n3 n4 n5
    3.5 s c1 put k=2 to n1
    4.5 s destroy n1`,
  );
  expect(ids).toEqual(['c1#2']);
});

it('keeps a queued write whose value was applied before', async () => {
  const { verdict } = await judge(
    'partial-replication',
    `with free-play, seed 42, nodes 4
    1.5 s c1 put x=1 to n1
    2 s c1 put x=2 to n1
    3 s partition n3 c1 | n1 n2 n4
    4 s c1 put x=1 to n3`,
  );
  expect(verdict.kind).toBe('holds');
});

it('calls a lost delete a delete', async () => {
  const run = libraryRun(await loadProtocol('dynamo'), 'zombie');
  expect(violationToMarkAt(run)?.label).toMatch(/^An acknowledged delete is /);
});

it('names a discarded write where the last writer wins', async () => {
  const { verdict } = await judge(
    'session-guarantees',
    `with free-play, nodes 3
    1.5 s partition n1 c1 | n2 n3 c2
    2 s c1 put x=1 to n1
    3 s c2 put x=2 to n2
    4 s heal`,
  );
  expect(verdict).toMatchObject({
    kind: 'holds',
    evidence: {
      text: '2 acknowledged writes, including x=1, which was discarded in favour of x=2',
    },
  });
});

it.each([
  ['overwritten', '2 s c1 put x=1 to n1\n5 s c2 put x=2 to n2'],
  [
    'still kept by one side',
    '1 s partition n1 c1 | n2 n3 c2\n2 s c1 put x=1 to n1\n3 s c2 put x=2 to n2',
  ],
])('does not name a write that is %s as discarded', async (_, script) => {
  const { verdict } = await judge('session-guarantees', `with free-play, nodes 3\n${script}`);
  expect(verdict.evidence.text).not.toContain('x=1');
});

describe.each([
  ['tea', 'milk', 'jam'],
  ['tea', 'milk', 'tea'],
  ['tea', 'tea', 'tea'],
])('a user’s log of %s and %s, with %s in an outbox', (first, second, third) => {
  const lostAfter = (ending: string, declared = {}) =>
    lostWritesOf(
      storyRun(
        defineOutboxStore(declared),
        `# Outbox (ends 6 s)
        with nodes 3
        1 s c1 put x=${first} to n1
        3 s c1 put x=${second} to n1
        5.2 s c1 put x=${third} to n1
        ${ending}`,
      ),
    ).ids;

  it.each(['', '5.5 s c1 get x to n1', '5.5 s crash n1'])(
    'keeps the write after “%s”',
    (ending) => {
      expect(lostAfter(ending)).toEqual([]);
    },
  );

  it('loses the write with its server', () => {
    expect(lostAfter('5.5 s destroy n1')).toEqual(['c1#3']);
  });

  it('is not searched once it declares `queued`', () => {
    expect(lostAfter('', { queued: () => [] })).toEqual(['c1#3']);
  });
});

it('counts a copy that no read reaches as kept, as the manual says', async () => {
  const protocol = await loadProtocol('chain-replication');
  const { phases } = await loadNarrator(protocol);
  expect(verifyWritesByReadingBack(protocol, phases, 1008)).toMatchObject([
    { kind: 'unreachable copy' },
  ]);
});

it('takes a stale read for no loss in a protocol without `replicas`', () => {
  const run = play(
    journalProtocol,
    `with nodes 3
    0 ms link n1>n2 latency 100 ms
    100 ms c1 put x=tea to n1
    500 ms c2 put x=milk to n1
    540 ms c1 get x to n2`,
  );
  expect(run.operations.at(-1).result.value).toBe('tea');
  expect(lostWritesOf(run).verdict.kind).toBe('holds');
});

it('finds a user’s plain object for both the stage and the verdict', () => {
  const run = play(
    failoverProtocol,
    `with nodes 2
    500 ms c1 put epoch=1 to n1
    1 s partition n1 c1 | n2
    2 s c1 put epoch=2 to n1
    3 s heal`,
  );
  expect(storedCopiesAt(run, 'n1').copies).toMatchObject([{ key: 'epoch', value: '1' }]);
  expect(lostWritesOf(run).ids).toEqual(['c1#2']);
});

describe.each([failoverProtocol, journalProtocol])('a user’s $id', (protocol) =>
  declareDurabilityTests(protocol, 24),
);
