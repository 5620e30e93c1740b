import { describe, expect, it } from 'vitest';
import { DrivenNode, type DrivenNodeOptions } from '../../../kit/testing/driven-node.ts';
import type { NodeId, RequestId } from '../../../sim/data/identifiers.ts';
import type { Micros } from '../../../sim/data/time.ts';
import type { EventRecord, MessageInFlight } from '../../../sim/run/record.ts';
import type { Run } from '../../../sim/run/run.ts';
import {
  coordinatorOf,
  operationOf,
  type TransactionId,
} from '../../families/commit/transactions.ts';
import { storyRun } from '../../testing/scenario-runs.ts';
import type { Message, TwoPhase } from '../algorithm/state.ts';
import { twoPhaseNode } from '../algorithm/two-phase-commit.ts';
import { twoPhaseCommit } from '../index.ts';
import type { RuleId } from '../paper.ts';
import { describeNode } from '../teaching/explain.ts';

type Options = DrivenNodeOptions<RuleId>;
const transaction = 'c1#1@n1';
const writesTo = (keys: readonly string[]) => keys.map((key) => ({ key, value: '1' }));

/** By default n1 of four nodes, so a is on n1, … d on n4. It has replayed its log. */
class Node extends DrivenNode<TwoPhase> {
  readonly #options: Options;

  constructor(options: Options = {}) {
    super(twoPhaseCommit, twoPhaseNode, { nodes: 4, ...options });
    this.#options = options;
    this.fire('recovery');
  }

  /** Returns the node after a crash, with only its disk. */
  restarted(): Node {
    return new Node({ ...this.#options, incarnation: 1, durable: this.disk });
  }

  /** Fires a timeout this long after the last event. */
  waits(micros: Micros, timeOut: Exclude<TwoPhase['timer'], 'recovery'>): this {
    this.now += micros;
    return this.fire(timeOut);
  }

  /** A client's transaction writes 1 to each of these keys. */
  begin(keys: readonly string[], request?: RequestId): this {
    return this.ask({ kind: 'transaction', writes: writesTo(keys) }, request);
  }

  /** PREPARE from a transaction's coordinator; n2 and n3 take part. */
  prepare(name: TransactionId = transaction, keys: readonly string[] = ['b']): this {
    const [participants, writes] = [['n2', 'n3'], writesTo(keys)];
    const type = 'prepare';
    return this.deliver(coordinatorOf(name), { type, transaction: name, participants, writes });
  }

  no(from: NodeId, elsewhere: NodeId | null = null): this {
    return this.deliver(from, { type: 'noVote', transaction, reason: 'it refuses', elsewhere });
  }

  hear(
    from: NodeId,
    type: Exclude<Message['type'], 'prepare' | 'noVote'>,
    name = transaction,
  ): this {
    return this.deliver(from, { type, transaction: name });
  }

  /** What the last event did, in order: `force`, `commit to n2`, `answer ok`. */
  get did(): readonly string[] {
    return this.effects.flatMap((effect) => {
      if (effect.kind === 'send') return [`${effect.message.type} to ${effect.to}`];
      if (effect.kind === 'reply') return [`answer ${effect.outcome.kind}`];
      return effect.kind === 'persist' ? ['force'] : [];
    });
  }

  /** Its log: a star for a forced record, brackets for one in memory only. */
  get log(): readonly string[] {
    const { log, forcedLength } = this.readonlyState;
    return log.slice(0).map(({ forced, kind, transaction }, index) => {
      const text = `${kind}${forced ? '*' : ''} ${operationOf(transaction)}`;
      return index < forcedLength ? text : `(${text})`;
    });
  }

  /** Its written values and locked keys. */
  get keys(): string {
    return [
      ...[...this.readonlyState.values].map(([key, { value }]) => `${key}=${value}`),
      ...[...this.readonlyState.locks].map(([key, holder]) => `${key} locked by ${holder}`),
    ].join(', ');
  }
}

// ---- The coordinator

const committed = (options: Options = {}): Node =>
  new Node(options).begin(['a', 'b', 'c']).hear('n2', 'yesVote').hear('n3', 'yesVote');

describe('phase one: the coordinator', () => {
  it('sends PREPARE to every other node that holds a key, locks its own keys, and logs nothing yet', () => {
    const node = new Node().begin(['a', 'b', 'd', 'f']);
    expect(node.did).toEqual(['prepare to n2', 'prepare to n4']);
    const participants = ['n2', 'n4'];
    const writes = writesTo(['b', 'f']);
    expect(node.message('prepare')).toEqual({ type: 'prepare', transaction, participants, writes });
    expect([node.role, node.keys, node.log]).toEqual(['coordinating', 'a locked by c1#1@n1', []]);
  });

  it('coordinates a single put on another node’s key', () => {
    const node = new Node({ id: 'n4' }).ask({ kind: 'put', key: 'c', value: '7' });
    expect(node.did).toEqual(['prepare to n3']);
    expect(node.message('prepare')?.writes).toEqual([{ key: 'c', value: '7' }]);
  });

  it('commits a local transaction with one forced record and no message', () => {
    const node = new Node().begin(['a', 'e']);
    expect(node.did).toEqual(['force', 'answer ok']);
    expect([node.log, node.keys, node.role]).toEqual([['commit* c1#1'], 'a=1, e=1', 'idle']);
  });

  it('rejects lock conflicts and unsupported operations immediately', () => {
    const node = new Node().begin(['a', 'b']).begin(['a', 'c'], { client: 'c2', sequence: 1 });
    expect(node.replies[0]?.outcome).toEqual({ kind: 'fail', reason: 'a is locked by c1#1' });
    expect(new Node().ask({ kind: 'delete', key: 'a' }).did).toEqual(['answer fail']);
  });

  it('deduplicates requests, repeats the reply and ignores superseded ones', () => {
    const node = new Node().begin(['b']);
    expect(node.begin(['b']).did).toEqual([]);
    expect(node.hear('n2', 'yesVote').begin(['b']).did).toEqual(['answer ok']);
    node.begin(['c'], { client: 'c1', sequence: 2 });
    expect(node.begin(['b']).did).toEqual([]);
  });
});

describe('phase two: commit', () => {
  it('needs the yes of every participant, each counted once', () => {
    const node = new Node().begin(['b', 'c']).hear('n2', 'yesVote').hear('n2', 'yesVote');
    expect(node.did).toEqual([]);
  });

  it('forces the commit record before announcing the decision', () => {
    const told = ['commit to n2', 'commit to n3', 'answer ok'];
    expect([committed().did, committed().log]).toEqual([['force', ...told], ['commit* c1#1']]);
    expect(committed().keys).toBe('a=1');
  });

  it('resends COMMIT until the last ACK, then forgets the transaction', () => {
    const node = committed().hear('n2', 'acknowledgement').hear('n2', 'acknowledgement');
    expect(node.waits(200_000, 'acknowledgementTimeout').did).toEqual(['commit to n3']);
    expect(node.timer('acknowledgementTimeout')).toBe(200_000);
    expect(node.hear('n3', 'acknowledgement').role).toBe('idle');
    expect([node.did, node.log]).toEqual([[], ['commit* c1#1', '(end c1#1)']]);
  });

  it('without acknowledgements waits for nothing, and keeps its record', () => {
    const node = committed({ parameters: { acknowledgements: false } });
    expect(node.role).toBe('idle');
    expect(node.hear('n3', 'inquiry').did).toEqual(['commit to n3']);
  });
});

describe('phase two: presumed abort', () => {
  it('aborts on one NO without forced writes or acknowledgements', () => {
    const node = new Node().begin(['a', 'b', 'c', 'd']).hear('n2', 'yesVote').no('n3');
    expect(node.did).toEqual(['abort to n2', 'abort to n4', 'answer fail']);
    expect(node.replies[0]?.outcome).toMatchObject({ reason: 'n3 voted no: it refuses' });
    expect([node.log, node.keys, node.role]).toEqual([['(abort c1#1)'], '', 'idle']);
    expect(node.hear('n4', 'yesVote').effects).toEqual([]);
  });

  it('times out each transaction separately', () => {
    const node = new Node().begin(['b']);
    expect(node.timer('voteTimeout')).toBe(150_000);
    node.now = 50_000;
    node.begin(['c'], { client: 'c2', sequence: 1 });
    expect(node.waits(100_000, 'voteTimeout').did).toEqual(['abort to n2', 'answer fail']);
    expect(node.replies[0]?.outcome).toMatchObject({ reason: 'no vote from n2 within 150 ms' });
    expect(node.timer('voteTimeout')).toBe(50_000);
  });

  it('aborts the oldest transaction when the timer is fired early', () => {
    const node = new Node().begin(['b']);
    node.now = 10_000;
    node.begin(['c'], { client: 'c2', sequence: 1 });
    expect(node.waits(10_000, 'voteTimeout').did).toEqual(['abort to n2', 'answer fail']);
  });

  it('redirects the client if another coordinator has the same request', () => {
    const node = new Node().begin(['b', 'c']).no('n2', 'n4');
    expect(node.replies[0]?.outcome).toEqual({ kind: 'redirect', to: 'n4' });
  });
});

// ---- A participant

const prepared = (options: Options = {}): Node => new Node({ id: 'n2', ...options }).prepare();

describe('phase one: voting', () => {
  it('the prepare record is forced before the yes leaves', () => {
    const node = prepared();
    expect([node.did, node.log]).toEqual([['force', 'yesVote to n1'], ['prepare* c1#1']]);
    expect([node.role, node.keys]).toEqual(['prepared', 'b locked by c1#1@n1']);
  });

  it('votes no when it has been told to refuse; its record is not forced', () => {
    const node = prepared({ parameters: { refuses: 'n2' } });
    expect([node.did, node.log]).toEqual([['noVote to n1'], ['(abort c1#1)']]);
  });

  it('votes no when another transaction has the key', () => {
    const node = prepared().prepare('c2#1@n4');
    expect(node.message('noVote')?.reason).toBe('b is locked by c1#1');
    expect(prepared().prepare('c2#1@n4', ['f']).did).toContain('yesVote to n4');
  });

  it('repeats its vote for a duplicate PREPARE, unless it has committed', () => {
    const node = prepared().prepare();
    expect([node.did, node.log]).toEqual([['yesVote to n1'], ['prepare* c1#1']]);
    expect(prepared().hear('n1', 'abort').prepare().did).toEqual(['noVote to n1']);
    expect(prepared().hear('n1', 'commit').prepare().did).toEqual([]);
  });

  it('rejects a second attempt and names the first coordinator unless the request is stale', () => {
    expect(prepared().prepare('c1#1@n4').message('noVote')?.elsewhere).toBe('n1');
    const later = prepared().hear('n1', 'commit').prepare('c1#2@n1');
    expect(later.prepare('c1#1@n3').message('noVote')?.elsewhere).toBeNull();
  });
});

describe('phase two: a participant learns the decision', () => {
  it('forces the commit record and acknowledges every COMMIT', () => {
    const node = prepared().hear('n1', 'commit');
    expect(node.did).toEqual(['force', 'acknowledgement to n1']);
    expect([node.log, node.keys]).toEqual([['prepare* c1#1', 'commit* c1#1'], 'b=1']);
    expect([node.role, node.timer('decisionTimeout')]).toEqual(['idle', null]);
    expect(node.hear('n1', 'commit').did).toEqual(['acknowledgement to n1']);
  });

  it('sends no ACK to a peer or when acknowledgements are disabled', () => {
    const node = prepared({ parameters: { acknowledgements: false } });
    expect(node.hear('n1', 'commit').did).toEqual(['force']);
    expect(prepared().hear('n3', 'commit').did).toEqual(['force']);
  });

  it('leaves an abort record in memory until the next forced write', () => {
    const node = prepared().hear('n1', 'abort');
    expect([node.did, node.log]).toEqual([[], ['prepare* c1#1', '(abort c1#1)']]);
    expect(node.keys).toBe('');
    expect(node.prepare('c2#1@n4').log[1]).toBe('abort c1#1');
  });
});

// ---- Timeouts and inquiries (BHG 7.4)

const waited = (options: Options = {}): Node => prepared(options).waits(200_000, 'decisionTimeout');
const blocked = (): Node => waited().waits(200_000, 'decisionTimeout');

describe('participant timeout actions (BHG 7.4)', () => {
  it('asks the coordinator and, with cooperative termination, its peers', () => {
    const node = waited();
    expect([node.did, node.role]).toEqual([['inquiry to n1', 'inquiry to n3'], 'prepared']);
    expect(node.timer('decisionTimeout')).toBe(200_000);
    const alone = waited({ parameters: { cooperativeTermination: false } });
    expect(alone.did).toEqual(['inquiry to n1']);
  });

  it('blocks and keeps asking after a failed inquiry', () => {
    expect([blocked().role, blocked().did.length]).toEqual(['blocked', 2]);
    expect(describeNode(blocked().state).value).toBe('b locked');
    expect(describeNode(blocked().state).belief).toBe(
      'has been blocked on c1#1 since 400 ms: n1 does not answer',
    );
  });

  it.each(['commit', 'abort'] as const)(
    '%s unblocks it and records the time blocked',
    (decision) => {
      const node = blocked();
      node.now += 80_000;
      expect(node.hear('n1', decision).role).toBe('idle');
      expect(node.readonlyState.blockedMicros).toBe(80_000);
    },
  );
});

describe('replies in cooperative termination (BHG 7.4)', () => {
  const asked = (node: Node) => node.hear('n3', 'inquiry').did;

  it('a coordinator: nothing while it collects votes, COMMIT as long as it remembers, else ABORT', () => {
    expect(asked(new Node().begin(['b', 'c']))).toEqual([]);
    expect(asked(committed())).toEqual(['commit to n3']);
    const through = committed().hear('n2', 'acknowledgement').hear('n3', 'acknowledgement');
    expect(asked(through)).toEqual(['abort to n3']);
    expect(asked(new Node())).toEqual(['abort to n3']);
  });

  it('a participant reports the decision after forcing it, or that it is in doubt', () => {
    expect(asked(prepared().hear('n1', 'commit'))).toEqual(['commit to n3']);
    const aborted = prepared().hear('n1', 'abort');
    expect([asked(aborted), asked(aborted)]).toEqual([['force', 'abort to n3'], ['abort to n3']]);
    expect(asked(prepared())).toEqual(['uncertain to n3']);
  });

  it('a participant that has not voted aborts durably', () => {
    const node = new Node({ id: 'n2' });
    expect([asked(node), node.log]).toEqual([['force', 'abort to n3'], ['abort* c1#1']]);
    expect(node.restarted().prepare().did).toEqual(['noVote to n1']);
  });

  it('the requester waits for a peer that knows the decision', () => {
    const node = waited().hear('n3', 'uncertain');
    expect(node.role).toBe('prepared');
    expect(describeNode(node.state).belief).toContain('n3 is also in doubt');
    expect(node.hear('n3', 'abort').role).toBe('idle');
  });
});

// ---- Recovery

describe('recovery from the log', () => {
  it('a participant in doubt locks its keys and asks at once', () => {
    const node = prepared().restarted();
    expect([node.role, node.keys]).toEqual(['prepared', 'b locked by c1#1@n1']);
    expect(node.did).toEqual(['inquiry to n1', 'inquiry to n3']);
  });

  it('a participant keeps what it has committed', () => {
    const node = prepared().hear('n1', 'commit').restarted();
    expect([node.role, node.keys, node.prepare().did]).toEqual(['idle', 'b=1', []]);
  });

  it('a coordinator without a commit record presumes abort and gives a retry a new ID', () => {
    const node = new Node().begin(['a', 'b']).restarted();
    expect([node.role, node.keys]).toEqual(['idle', '']);
    expect(node.hear('n2', 'yesVote').effects).toEqual([]);
    expect(node.begin(['b']).message('prepare')?.transaction).toBe('c1#1@n1.1');
  });

  it('a coordinator without an end record resends COMMIT and can repeat its reply', () => {
    const node = committed().hear('n2', 'acknowledgement').hear('n3', 'acknowledgement');
    const again = node.restarted();
    expect([again.role, again.keys]).toEqual(['coordinating', 'a=1']);
    expect(again.did).toEqual(['commit to n2', 'commit to n3']);
    expect(again.begin(['b']).did).toEqual(['answer ok']);
    // The next forced write also flushes the end record.
    node.begin(['a'], { client: 'c2', sequence: 1 });
    expect(node.restarted().did).toEqual([]);
  });
});

// ---- Costs

const keys = ['b', 'c', 'd', 'e', 'f', 'g', 'h'];

/** Plays one fault-free transaction of n1 over `participants` other nodes. */
const commitOver = (participants: number, acknowledgements = 'on'): Run =>
  storyRun(
    twoPhaseCommit,
    `# (ends 300 ms)
    with by-hand, nodes 8, acknowledgements ${acknowledgements}
    0 ms c1 transaction ${writesTo(keys.slice(0, participants))
      .map(({ key }) => `${key}=1`)
      .join(' ')} to n1`,
  );

const isBetweenServers = ({ from, to }: MessageInFlight): boolean =>
  from.startsWith('n') && to.startsWith('n');
const messagesOf = (run: Run): number =>
  [...run.records].flatMap(({ sent }) => sent).filter(isBetweenServers).length;

/** Returns the length of the longest message chain in an event's causal past. */
const delaysBefore = (run: Run, event: EventRecord): number => {
  let delays = 0;
  for (let at: EventRecord | undefined = event; at !== undefined; at = run.records.at(at.cause))
    if (at.kind === 'deliver' && isBetweenServers(at.message)) delays += 1;
  return delays;
};

/** Lists the node of each forced write. */
const forcedBy = (run: Run): readonly string[] =>
  [...run.records]
    .flatMap(({ effects, node }) => effects.map(({ kind }) => `${node} ${kind}`))
    .filter((each) => /^n\d persist/.test(each))
    .map((each) => each.slice(0, 2))
    .toSorted();

describe.each([1, 3, 7])('with n = %i participants besides the coordinator', (n) => {
  it('a commit takes 4n messages with acknowledgements, and 3n without', () => {
    expect(messagesOf(commitOver(n))).toBe(4 * n);
    expect(messagesOf(commitOver(n, 'off'))).toBe(3 * n);
  });

  it('the decision comes after two delays, participants know after three, the end after four', () => {
    const run = commitOver(n);
    const delaysOf = (type: string): readonly number[] =>
      [...run.records]
        .filter((record) => record.kind === 'deliver' && record.message.message.type === type)
        .map((record) => delaysBefore(run, record));
    expect(delaysOf('reply')).toEqual([2]);
    expect(delaysOf('commit')).toEqual(Array.from({ length: n }, () => 3));
    expect(delaysOf('acknowledgement')).toEqual(Array.from({ length: n }, () => 4));
  });

  it('the coordinator forces once, every participant twice', () => {
    const participants = keys.slice(0, n).flatMap((_, place) => [`n${place + 2}`, `n${place + 2}`]);
    expect(forcedBy(commitOver(n))).toEqual(['n1', ...participants]);
  });
});

it('an abort after one NO takes 3n − 1 messages', () => {
  const run = storyRun(
    twoPhaseCommit,
    `# (ends 300 ms)
    with by-hand, refuses n3
    0 ms c1 transaction b=1 c=1 d=1 to n1`,
  );
  expect(messagesOf(run)).toBe(3 + 3 + 2);
  expect(forcedBy(run)).toEqual(['n2', 'n4']);
});
