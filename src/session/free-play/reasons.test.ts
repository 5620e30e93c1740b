import { describe, expect, it } from 'vitest';
import { crdt } from '../../protocols/crdt/index.ts';
import { dynamo } from '../../protocols/dynamo/index.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { gossip } from '../../protocols/gossip/index.ts';
import { multiPaxos } from '../../protocols/multi-paxos/index.ts';
import { paxos } from '../../protocols/paxos/index.ts';
import { pbft } from '../../protocols/pbft/index.ts';
import { primaryBackup } from '../../protocols/primary-backup/index.ts';
import { raft } from '../../protocols/raft/index.ts';
import { threePhaseCommit } from '../../protocols/three-phase-commit/index.ts';
import { twoPhaseCommit } from '../../protocols/two-phase-commit/index.ts';
import { Run } from '../../sim/run/run.ts';
import { sendOperation } from '../actions/commands.ts';
import { sendDefaultWrite } from '../actions/instant-requests.ts';
import { checkStop } from '../testing/check-stop.ts';
import { openFreePlay } from '../testing/open-free-play.ts';

const checkFiles = import.meta.glob('../../protocols/*/testing/claims.testing.ts');

/** Takes steps such as `write, next, kill n1, end`, checks every stop, and returns the captions of the last `end`. */
const play = async (protocol, steps, { parameters, ...settings } = {}) => {
  const { checks } = await checkFiles[`../../protocols/${protocol.id}/testing/claims.testing.ts`]();
  const { follow, next, run, session } = await openFreePlay(
    protocol,
    (stop, at) => checkStop(stop, at, checks),
    {
      ...settings,
      parameters: { ...freePlayOf(protocol).scenario.parameters, ...parameters },
    },
  );
  let captions = [];
  for (const [kind, ...nodes] of steps.split(', ').map((step) => step.split(' '))) {
    if (kind === 'end') captions = follow();
    else if (kind === 'next') next();
    else if (kind === 'write')
      sendDefaultWrite({ client: null, server: nodes[0] ?? null }, session);
    else if (kind === 'isolate') session.intervene({ kind: 'partition', groups: [nodes] });
    else if (kind === 'heal') session.intervene({ kind });
    else if (kind === 'members')
      sendOperation(
        run(),
        { kind: 'administer', action: { kind: 'changeMembers', members: nodes } },
        { client: null, server: null },
        'stage',
        session,
      );
    else session.interveneAll(nodes.map((node) => ({ kind, node })));
  }
  return captions.join('\n');
};

describe('the reason in a caption', () => {
  it('commits an entry of an earlier term only through the new leader’s no-op', async () => {
    const text = await play(raft, 'write, next, next, isolate n3, end');
    expect(text).toMatch(/commits its no-op of term \d, .* and with it x=1 from term 1/);
    expect(text).not.toContain('The entry is on n3.');
  });

  it('calls it unsafe to count the replicas of such an entry', async () => {
    const settings = {
      rulesOff: ['raft/commit-only-own-term'],
      parameters: { noOpOnElection: false },
    };
    expect(await play(raft, 'write, next, next, kill n3, end', settings)).toMatch(
      /commits x=1 from term 1 merely because/,
    );
  });

  it('blames split votes, not a missing quorum, without randomised timeouts', async () => {
    const text = await play(raft, 'kill n3, end', { rulesOff: ['raft/randomised-timeouts'] });
    expect(text).toMatch(/the vote is split/);
    expect(text).not.toMatch(/No server can/);
  });

  it('blames a removed server for the elections that it starts', async () => {
    const steps = 'members n2 n3 n4 n5, end';
    expect(await play(raft, steps)).toMatch(/disregard a removed server/);
    expect(await play(raft, steps, { parameters: { stickyAfterRemoval: false } })).toMatch(
      /n1 was removed/,
    );
  });

  it('does not rely on overlapping quorums without majorities', async () => {
    expect(await play(paxos, 'write, end, kill n1, end', { rulesOff: ['paxos/majority'] })).toMatch(
      /nothing guarantees/,
    );
  });

  it('suggests a route that does lead to adoption', async () => {
    const crash = 'write, next, next, next, kill n1, end';
    expect(await play(paxos, `${crash}, write, end`)).toMatch(/restart: propose there/);
    expect(await play(paxos, `${crash}, restart n1, end, write n1, end`)).toMatch(
      /n1 adopts A instead of its own B/,
    );
  });

  it('reports that Dynamo has lost its quorum and every copy', async () => {
    expect(await play(dynamo, 'write, end, kill n1 n2 n3 n4, end')).toMatch(
      /no quorum.* W = 2 .* No running server has a copy of x/,
    );
  });

  it('does not take a retry for a lost update', async () => {
    const parameters = { quorum: 'strict', versions: 'lww', coordinator: 'any' };
    const text = await play(dynamo, 'write, next, kill n2 n3, end', { parameters });
    expect(text).toMatch(/’s retry/);
    expect(text).not.toMatch(/discarded/);
  });
});

it.each(
  [
    [
      raft,
      'kill n3, end, restart n3, end',
      /n3 learns that n\d leads the newer term 2.*n3 catches up/s,
    ],
    [raft, 'pause n3, end, write, end, resume n3, end', /n3 sees term 2 and steps down.*x=1/s],
    [
      paxos,
      'write, end, kill n2, end, restart n2, end',
      /a disk keeps promises and votes, but not the result/,
    ],
    [
      multiPaxos,
      'isolate n5 c1, write n5, end, write n2, end, heal, end',
      /missed decisions, including x=2 for slot 1.*discards x=1/s,
    ],
    [
      twoPhaseCommit,
      'write, next, next, next, kill n3, end, restart n3, end',
      /n3 finds its Yes vote.*the decision to commit c1#1\. It commits/s,
    ],
    [
      threePhaseCommit,
      'write, next, next, kill n3, end, restart n3, end',
      /n3 learns from n\d the decision to commit/,
    ],
    [
      primaryBackup,
      'kill n1, end, restart n1, end',
      /n1 has learned that n\d is the primary of epoch/,
    ],
    [dynamo, 'write, end, kill n2, write, end, restart n2, end', /That replaces x=1/],
    [
      pbft,
      'kill n1, write, end, restart n1, end',
      /n1 learns from a NEW-VIEW.*n1 catches up on x=1/s,
    ],
    [
      gossip,
      'write, end, kill n2, write, end, restart n2, end',
      /The restarted n2 gets x=2 in place of x=1/,
    ],
    [crdt, 'write, end, kill n2, write, end, restart n2, end', /likes=2 in place of 1/],
  ].map(([protocol, steps, expected]) => ({ id: protocol.id, protocol, steps, expected })),
)(
  'tells what a server of $id learns on its return: $steps',
  async ({ expected, protocol, steps }) => {
    expect(await play(protocol, steps)).toMatch(expected);
  },
);

it('shows a blocked participant’s state in the transaction that blocks it', () => {
  const run = Run.start(
    twoPhaseCommit,
    twoPhaseCommit.scenarios.find(({ id }) => id === 'first-visit').scenario,
  );
  run.advanceTo(760_000);
  const { belief, fields, role } = twoPhaseCommit.describeNode(run.world.node('n2').state);
  const { state, transaction } = Object.fromEntries(fields.map(({ name, value }) => [name, value]));
  expect([role, state]).toEqual(['Blocked', 'prepared']);
  expect(belief).toContain(transaction);
});
