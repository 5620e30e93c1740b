import { describe, expect, it } from 'vitest';
import { DrivenNode, type DrivenNodeOptions } from '../../../kit/testing/driven-node.ts';
import type { Operation } from '../../../sim/clients/operation.ts';
import { milliseconds, seconds } from '../../../sim/data/time.ts';
import { Run } from '../../../sim/run/run.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { MAX_PARTICIPANTS } from '../../families/commit/transactions.ts';
import { libraryRun, runOf, storyRun, verdictOf } from '../../testing/scenario-runs.ts';
import { assignRoles, ballotAbove } from '../algorithm/configuration.ts';
import type { Accepted, Value } from '../algorithm/log.ts';
import { paxosCommitNode } from '../algorithm/paxos-commit.ts';
import type { Message } from '../algorithm/server.ts';
import { paxosCommit } from '../index.ts';
import type { RuleId } from '../paper.ts';
import { instancesOf } from '../teaching/instances.ts';

const transaction = 'c1#1@n1';
const rms = ['n2', 'n3', 'n4'];

/** A server of four that has read its log, by default n1; n1, n2 and n3 are acceptors. */
const drive = (options: DrivenNodeOptions<RuleId> = {}) =>
  new DrivenNode(paxosCommit, paxosCommitNode, { nodes: 4, ...options }).fire('silence');
type Driven = ReturnType<typeof drive>;

const writesTo = (keys: string): Operation & { kind: 'transaction' } => ({
  kind: 'transaction',
  writes: [...keys].map((key) => ({ key, value: '1' })),
});

const told = ({ sent }: Driven): readonly string[] =>
  sent.map(({ message, to }) => `${message.type} to ${to}`);

const prepare: Message = {
  type: 'prepare',
  transaction,
  rms,
  writes: writesTo('b').writes,
};
/** Returns an RM's vote in ballot 0. */
const says = (rm: string, value: Value = 'Prepared'): Message => ({
  type: 'phase2a',
  transaction,
  ballot: 0,
  rms,
  values: { [rm]: value },
});
const votes = (ballot: number, ...managers: readonly string[]): Accepted =>
  Object.fromEntries(managers.map((rm) => [rm, { ballot, value: 'Prepared' as const }]));

describe('ballot 0 (section 4.2)', () => {
  it('the leader sends Prepare and each RM sends its vote to F + 1 acceptors', () => {
    expect(told(drive().ask(writesTo('bcd')))).toEqual(rms.map((rm) => `prepare to ${rm}`));
    const manager = drive({ id: 'n4' }).deliver('n1', prepare);
    expect(told(manager)).toEqual(['phase2a to n1', 'phase2a to n2']);
    expect(manager.order[0]).toBe('persist');
    expect(manager.deliver('n1', prepare).effects).toEqual([]);
  });

  it('an acceptor batches all votes into one record and one message', () => {
    const acceptor = drive({ id: 'n2' });
    expect(acceptor.deliver('n2', says('n2')).deliver('n3', says('n3')).order).toEqual([]);
    acceptor.deliver('n4', says('n4'));
    expect(acceptor.order).toEqual(['persist', 'send']);
    expect(acceptor.message('phase2b')?.accepted).toEqual(votes(0, ...rms));
    expect(acceptor.deliver('n4', says('n4')).effects).toEqual([]);
  });

  it('an acceptor reports Aborted immediately', () => {
    const acceptor = drive({ id: 'n2' }).deliver('n3', says('n3', 'Aborted'));
    expect(told(acceptor)).toEqual(['phase2b to n1']);
  });

  it('the leader commits when F+1 acceptors, itself among them, have accepted that all are prepared', () => {
    const leader = drive().ask(writesTo('bcd'));
    for (const rm of rms) leader.deliver(rm, says(rm));
    expect(leader.replies).toEqual([]);
    leader.deliver('n2', {
      type: 'phase2b',
      transaction,
      ballot: 0,
      accepted: votes(0, ...rms),
    });
    expect(told(leader)).toEqual(rms.map((rm) => `commit to ${rm}`));
    expect(leader.replies[0]?.outcome.kind).toBe('ok');
  });

  it('an RM that is not an acceptor sends BeginCommit with its vote', () => {
    const manager = drive({ id: 'n4' }).ask(writesTo('bd'));
    expect(told(manager)).toEqual(['beginCommit to n1', 'phase2a to n2']);
    const begin = manager.message('beginCommit');
    if (begin === undefined) throw new Error('It has not begun.');
    expect(told(drive().deliver('n4', begin))).toEqual(['prepare to n2']);
  });
});

it('an RM takes no locks if Abort overtakes Prepare', () => {
  const manager = drive({ id: 'n4' }).deliver('n1', { type: 'abort', transaction });
  expect(manager.deliver('n1', prepare).effects).toEqual([]);
  expect(manager.readonlyState.open.size).toBe(0);
});

describe('higher ballots (sections 4.1 and 4.2)', () => {
  /** n1 has timed out on n4, and leads ballot 1. */
  const leading = () =>
    drive()
      .ask(writesTo('bcd'))
      .deliver('n2', says('n2'))
      .deliver('n3', says('n3'))
      .fire('silence');

  it('the leader asks all acceptors, and stores its own promise first', () => {
    const leader = leading();
    expect(told(leader)).toEqual(['phase1a to n2', 'phase1a to n3']);
    expect(leader.order[0]).toBe('persist');
  });

  it('it proposes what was accepted, and Aborted where nothing was', () => {
    const leader = leading().deliver('n3', {
      type: 'phase1b',
      transaction,
      ballot: 1,
      accepted: {},
    });
    expect(leader.message('phase2a')?.values).toEqual({
      n2: 'Prepared',
      n3: 'Prepared',
      n4: 'Aborted',
    });
  });

  it('an acceptor remembers its promise in a crash, and refuses what is lower', () => {
    const before = drive({ id: 'n2' }).deliver('n3', { type: 'phase1a', transaction, ballot: 3 });
    const acceptor = drive({ id: 'n2', durable: before.disk, incarnation: 1 });
    expect(told(acceptor.deliver('n1', { type: 'phase1a', transaction, ballot: 1 }))).toEqual([
      'refusal to n1',
    ]);
    for (const rm of rms) expect(acceptor.deliver(rm, says(rm)).stored).toBeNull();
  });

  it('an RM that times out asks the next acceptor, which reports a known decision', () => {
    const manager = drive({ id: 'n4' }).deliver('n1', prepare).fire('silence');
    expect(told(manager)).toEqual(['inquiry to n2']);
    expect(told(manager.fire('silence'))).toEqual(['inquiry to n3']);
    const inquiry: Message = { type: 'inquiry', transaction, rms };
    const acceptor = drive({ id: 'n2' }).deliver('n1', prepare);
    acceptor.deliver('n1', { type: 'commit', transaction });
    expect(told(acceptor.deliver('n4', inquiry))).toEqual(['commit to n4']);
  });

  it('no two acceptors ever lead the same ballot', () => {
    const configuration = { acceptors: ['n1', 'n2', 'n3'] };
    const ballots = [0, 1, 2, 3].map((above) =>
      configuration.acceptors.map((leader) => ballotAbove(configuration, leader, above)),
    );
    expect(ballots).toEqual([
      [1, 2, 3],
      [4, 2, 3],
      [4, 5, 3],
      [4, 5, 6],
    ]);
  });
});

describe('role assignment', () => {
  const parts = (servers: number, failures: number, placement: 'together' | 'apart') =>
    assignRoles(
      Array.from({ length: servers }, (_, place) => `n${place + 1}`),
      { failures, placement },
    );

  it('assigns up to 2F + 1 acceptors, co-located or separate', () => {
    expect(parts(4, 1, 'together')).toMatchObject({ acceptors: ['n1', 'n2', 'n3'], quorum: 2 });
    expect(parts(4, 3, 'together').acceptors).toHaveLength(3);
    expect(parts(5, 1, 'apart')).toEqual({
      managers: ['n1', 'n2'],
      acceptors: ['n3', 'n4', 'n5'],
      quorum: 2,
    });
    expect(parts(2, 1, 'apart')).toEqual({ managers: ['n1'], acceptors: ['n2'], quorum: 1 });
  });
});

// ---- Figure 4: what a commit costs

const LATENCY = milliseconds(10);
const WRITE = milliseconds(1);

/**
 * Returns the cost of one transaction over `managers` RMs, sent to the first, until all have
 * learned of the commit.
 */
const costOf = (managers: number, parameters: Scenario['parameters'] = {}) => {
  const { failures = 1, placement } = parameters;
  const nodes = managers + (placement === 'apart' ? 2 * Number(failures) + 1 : 0);
  const operation = writesTo('abcdefg'.slice(0, managers));
  const run = Run.start(paxosCommit, {
    protocol: 'paxos-commit',
    seed: 1,
    nodes,
    parameters,
    clients: [{}],
    network: { latencyMicros: [LATENCY, LATENCY] },
    diskMicros: [WRITE, WRITE],
    script: [
      { atMicros: 0, intervention: { kind: 'operation', client: 'c1', operation, to: 'n1' } },
    ],
    untilMicros: seconds(1),
  });
  run.advanceTo(seconds(1));
  const records = [...run.records];
  const sent = records.flatMap((record) => record.sent);
  const known = records.filter(({ after, before, node }) => {
    const [was, is] = [paxosCommitNode.read(before), paxosCommitNode.read(after)];
    return node !== null && was?.open.size === 1 && is?.open.size === 0;
  });
  expect(known).toHaveLength(managers);
  // Excludes the client's request, which takes one delay. The rest is sequential messages and disk
  // writes.
  const took = Math.max(...known.map(({ atMicros }) => atMicros)) - LATENCY;
  return {
    messages: sent.filter(({ from, to }) => !from.startsWith('c') && !to.startsWith('c')).length,
    delays: Math.floor(took / LATENCY),
    writeDelays: (took % LATENCY) / WRITE,
    writes: records.flatMap(({ effects, node }) =>
      effects.filter(({ kind }) => kind === 'persist' && node?.startsWith('n')),
    ).length,
  };
};

describe.each([
  [2, 0],
  [5, 0],
  [3, 1],
  [5, 1],
  [5, 2],
  [7, 3],
])('Figure 4: a commit with N = %i and F = %i', (n, f) => {
  const cost = (placement: string, faster: boolean) =>
    costOf(n, { failures: f, placement, faster });
  const writes = n + f + 1;

  it('with acceptors on the nodes of resource managers', () => {
    const delays = f === 0 ? 3 : 4;
    const messages = f === 0 ? 3 * n - 3 : n * (f + 3) - 3;
    expect(cost('together', false)).toEqual({ messages, delays, writeDelays: 2, writes });
    const faster = { messages: (n - 1) * (2 * f + 3), delays: 3, writeDelays: 2, writes };
    expect(cost('together', true)).toEqual(faster);
  });

  // The transaction's keys and the acceptors must fit on nine servers.
  it.runIf(n + 2 * f + 1 <= MAX_PARTICIPANTS)('with acceptors of their own', () => {
    const delays = f === 0 ? 4 : 5;
    const messages = f === 0 ? 3 * n - 1 : (n + 1) * (f + 3) - 4;
    expect(cost('apart', false)).toEqual({ messages, delays, writeDelays: 3, writes });
    const faster = { messages: n * (2 * f + 3) - 1, delays: 4, writeDelays: 3, writes };
    expect(cost('apart', true)).toEqual(faster);
  });
});

// ---- Guarantees and their limits

it('losing an acknowledged disk write violates atomicity', () => {
  // From 51 to 52 ms, n2 stores that all RMs are prepared. n1 commits on that basis, and only c1
  // learns of it.
  const isConsistent = (action: string): boolean =>
    verdictOf(
      storyRun(
        paxosCommit,
        `# (ends 900 ms)
        with by-hand
        20 ms c1 transaction c=1 d=1 to n1
        51.5 ms ${action}
        60 ms cut n1>n3 n1>n4
        70 ms kill n1 n2
        100 ms restart n2`,
      ),
      'paxos-commit/consistency',
    );
  expect(isConsistent('lose-unsynced n2')).toBe(false);
  expect(isConsistent('mend n1>n2')).toBe(true);
});

it('a vote is not accepted if a crash interrupts its disk write', () => {
  // n2 tells n1 that it is prepared, and crashes. If it has not yet stored that vote as an
  // acceptor, it later aborts with n3.
  const ends = [1, 2, 3, 4, 5, 6, 7, 8].map((seed) => {
    const run = runOf(paxosCommit, {
      protocol: 'paxos-commit',
      seed,
      nodes: 4,
      clients: [{}],
      untilMicros: seconds(1),
      network: { latencyMicros: [LATENCY, LATENCY] },
      diskMicros: [WRITE, 20 * WRITE],
      script: [
        {
          atMicros: 0,
          intervention: { kind: 'operation', client: 'c1', to: 'n1', operation: writesTo('b') },
        },
        { atMicros: milliseconds(30), intervention: { kind: 'kill', node: 'n2' } },
        { atMicros: milliseconds(60), intervention: { kind: 'partition', groups: [['n1']] } },
        { atMicros: milliseconds(60), intervention: { kind: 'restart', node: 'n2' } },
      ],
    });
    expect(verdictOf(run, 'paxos-commit/one-value'), `seed ${seed}`).toBe(true);
    return paxosCommitNode.of(run.world.node('n2').state).log.last?.kind;
  });
  expect(ends).toContain('abort');
  expect(ends).toContain('commit');
});

describe('a request that arrives once more after its server has restarted', () => {
  it.each(['a=1 b=1', 'b=1 c=1'])('begins no second transaction (%s)', (writes) => {
    const run = storyRun(
      paxosCommit,
      `# (ends 900 ms)
      with by-hand
      20 ms c1 transaction ${writes} to n1
      25 ms duplicate c1>n1#1, delay c1>n1#1+1 by 40 ms
      45 ms kill n1
      60 ms restart n1`,
    );
    // All RMs are prepared, and n2 commits. The client must not be told that it failed.
    expect(run.operations[0]?.outcome).toBe('ok');
    expect(paxosCommitNode.of(run.world.node('n2').state).values.get('b')).toBe('1');
  });

  it('does not restart a rejected request', () => {
    const parameters = { refuses: 'n1' };
    const { disk, replies } = drive({ parameters }).ask(writesTo('ab'));
    expect(replies[0]?.outcome.kind).toBe('fail');
    expect(drive({ durable: disk, incarnation: 1 }).ask(writesTo('ab')).effects).toEqual([]);
  });
});

it('the figure shows the chosen votes and the decision', () => {
  const sentences = (id: string, untilMicros: number) => {
    const run = libraryRun(paxosCommit, id, { untilMicros });
    const nodes = ['n1', 'n2', 'n3', 'n4'].map((node) => run.world.node(node));
    return instancesOf(nodes).transactions.map(({ name, sentence }) => `${name} ${sentence}`);
  };
  expect(sentences('commit', milliseconds(45))).toEqual([
    'c1#1 undecided: no vote is chosen for n2, n3 and n4',
  ]);
  expect(sentences('commit', milliseconds(60))).toEqual([
    'c1#1 committed: every instance chose Prepared',
  ]);
  expect(sentences('silent-manager', milliseconds(300))).toEqual([
    'c1#1 aborted: Aborted was chosen for n4',
  ]);
});
