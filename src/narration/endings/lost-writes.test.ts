import { expect, it } from 'vitest';
import { lostWritesOf } from '../../check/durability/run-lost-writes.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { storyRun } from '../../protocols/testing/scenario-runs.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { Run } from '../../sim/run/run.ts';
import { tagMisleadingReplies } from '../clients/reply-tags.ts';
import { endingOfLastAction, loadNarrator } from '../index.ts';
import { violationToMarkAt } from '../violations/choose-harm.ts';

/** Leaves the leader with some followers, and writes cocoa on the other side and then milk at that leader. */
const writeOnBothSides = async (rule, { followers = 1, rulesOffFromMicros = 3_000_000 } = {}) => {
  const protocol = await loadProtocol(rule.split('/')[0]);
  const { phases } = await loadNarrator(protocol);
  const run = Run.start(protocol, {
    ...freePlayOf(protocol).scenario,
    rulesOff: [rule],
    rulesOffFromMicros,
  });
  run.advanceTo(1_500_000);
  const leaderOf = (ids) => ids.find((id) => protocol.describeNode(run.world.node(id).state).leads);
  const servers = run.world.nodeIds.filter(isServerId);
  const leader = leaderOf(servers);
  const others = servers.filter((id) => id !== leader).slice(followers);
  const sides = { c1: others, c2: servers.filter((id) => !others.includes(id)) };
  const act = (intervention) => {
    run.intervene(intervention);
    run.advanceTo(run.nowMicros + 2_000_000);
  };
  const write = (client, value) =>
    act({
      kind: 'operation',
      client,
      to: leaderOf(sides[client]),
      operation: { kind: 'put', key: 'x', value },
    });
  act({
    kind: 'partition',
    groups: Object.entries(sides).map(([client, ids]) => [...ids, client]),
  });
  write('c1', 'cocoa');
  write('c2', 'milk');
  const tags = () =>
    [...tagMisleadingReplies(run, phases, run.operations).values()].map(
      (tag) => tag.longLabel ?? tag.label,
    );
  return { run, write, tags, heal: () => act({ kind: 'heal' }) };
};

it('says that a minority’s write will be lost, and after the heal that it is', async () => {
  const { heal, run, tags } = await writeOnBothSides('raft/majority');
  const splitMicros = run.nowMicros;
  expect((await endingOfLastAction(run)).text).toContain(
    'x=milk was acknowledged, but will be lost',
  );
  heal();
  expect(tags()).toEqual(['milk is lost']);
  run.seekTo(splitMicros - 1);
  expect(tags()).toEqual(['will be lost']);
});

it('does not let a later write pass for a lost one’s successor', async () => {
  const { heal, tags, write } = await writeOnBothSides('multi-paxos/majority');
  write('c1', 'tea');
  heal();
  expect(tags()).toEqual(['milk is lost']);
});

it('calls neither branch of a forked log kept or lost, once the verdict lists no loss', async () => {
  const { heal, run, tags } = await writeOnBothSides('multi-paxos/majority');
  heal();
  expect([lostWritesOf(run).count, tags()]).toEqual([0, []]);
  expect((await endingOfLastAction(run)).ending.recap).toContain('but the replicas still differ');
});

it('says only that a server has discarded its copy of a write that returns', async () => {
  const { heal, run, tags } = await writeOnBothSides('raft/reject-stale-terms');
  heal();
  expect(lostWritesOf(run).verdict.sentence).toMatch(/x=cocoa is done, and n\d discards its copy/);
  expect(tags()).toEqual([]);
});

it('lists three holders with one “and”', async () => {
  const { run } = await writeOnBothSides('raft/majority', {
    followers: 2,
    rulesOffFromMicros: 1_500_000,
  });
  expect(lostWritesOf(run).verdict.sentence).toMatch(/only n\d, n\d and n\d stored it/);
});

it('names a lost write whose value the checker takes for a term', async () => {
  const raft = await loadProtocol('raft');
  await loadNarrator(raft);
  const run = storyRun(
    raft,
    `# (ends 1 s)
    with by-hand, noOpOnElection true
    without raft/majority
    10 ms campaign n1
    60 ms partition n1 n2 c1 | n3 n4 n5
    70 ms campaign n4
    180 ms c1 put x=1 to n1
    300 ms heal`,
  );
  run.advanceTo(1_000_000);
  expect(violationToMarkAt(run, { property: 'no-lost-writes' })).toMatchObject({
    label: 'x=1 is lost',
    evidence: [{ node: 'c1' }],
  });
});
