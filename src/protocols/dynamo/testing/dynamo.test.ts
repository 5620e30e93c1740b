import { describe, expect, it } from 'vitest';
import { operationCosts } from '../../../check/metrics/messages-per-operation.ts';
import { DrivenNode, type DrivenNodeOptions } from '../../../kit/testing/driven-node.ts';
import type { Operation } from '../../../sim/clients/operation.ts';
import { milliseconds, seconds } from '../../../sim/data/time.ts';
import type { ParameterValue } from '../../../sim/protocol/protocol-setup.ts';
import { Run } from '../../../sim/run/run.ts';
import {
  describedIn,
  forcedWritesIn,
  libraryRun,
  serversOf,
  storyRun,
  verdictOf,
} from '../../testing/scenario-runs.ts';
import { dynamoNode } from '../algorithm/dynamo.ts';
import type { Item } from '../algorithm/versions.ts';
import { dynamo } from '../index.ts';
import type { RuleId } from '../paper.ts';
import { topology } from '../teaching/topology.ts';

/** Drives n1 of five nodes. The replicas of x are n1, n2 and n3. */
const drive = (options?: DrivenNodeOptions<RuleId>) =>
  new DrivenNode(dynamo, dynamoNode, { nodes: 5, ...options });
const item = (by: string, count: number, value: string | null): Item => ({
  versions: [{ dot: { by, count }, value, time: count }],
  known: { [by]: [count] },
});
const get: Operation = { kind: 'get', key: 'x' };
const put: Operation = { kind: 'put', key: 'x', value: '7' };

const due = (node: ReturnType<typeof drive>) => {
  node.now += milliseconds(60);
  return node.fire('answersDue');
};

describe('put and get (section 4.5)', () => {
  it('sends a write to N replicas and acknowledges it after W', () => {
    const node = drive().ask(put);
    expect(node.sentTo('write')).toEqual(['n2', 'n3']);
    expect(node.order[0]).toBe('persist');
    expect(node.replies).toEqual([]);
    node.deliver('n3', { type: 'writeAck', operation: 'c1#1' });
    expect(node.replies).toEqual([
      { client: 'c1', outcome: { kind: 'ok', result: { kind: 'done' } }, token: { n1: [1] } },
    ]);
  });

  it('forwards a write from outside the preference list and relays the reply', () => {
    const node = drive({ id: 'n5' }).ask(put, undefined, { n2: [3] });
    expect(node.sent).toMatchObject([
      { to: 'n1', message: { type: 'forward', token: { n2: [3] } } },
    ]);
    const request = { client: 'c1', sequence: 1 };
    const outcome = { kind: 'ok', result: { kind: 'done' } } as const;
    node.deliver('n1', { type: 'forwardReply', request, outcome, token: { n1: [1] } });
    expect(node.replies).toEqual([{ client: 'c1', outcome, token: { n1: [1] } }]);
  });

  it('returns all siblings with one causal context', () => {
    const node = drive().ask(get);
    expect(node.sentTo('read')).toEqual(['n2', 'n3']);
    node.deliver('n2', { type: 'readReply', operation: 'c1#1', item: item('n2', 1, '5') });
    const repaired = drive().ask(get);
    repaired.deliver('n2', { type: 'readReply', operation: 'c1#1', item: item('n2', 1, '5') });
    repaired.deliver('n3', { type: 'readReply', operation: 'c1#1', item: item('n3', 1, '6') });
    expect(node.replies[0]).toMatchObject({
      outcome: { result: { value: '5' } },
      token: { n2: [1] },
    });
    expect(repaired.readonlyState.items.get('x')?.versions).toHaveLength(2);
    expect(repaired.ask(get, { client: 'c2', sequence: 1 }).role).toBe('coordinator');
    repaired.deliver('n2', { type: 'readReply', operation: 'c2#1', item: item('n2', 1, '5') });
    expect(repaired.replies[0]?.outcome).toMatchObject({ result: { value: '5,6' } });
  });

  it('creates one version for a duplicated request', () => {
    const node = drive().ask(put).deliver('n2', { type: 'writeAck', operation: 'c1#1' });
    node.deliver('n3', { type: 'writeAck', operation: 'c1#1' }).ask(put);
    expect(node.readonlyState.items.get('x')?.versions).toHaveLength(1);
    expect(node.sentTo('write')).toEqual(['n2', 'n3']);
  });
});

describe('read repair (section 5)', () => {
  const answered = (readRepair: string) => {
    const node = drive({ parameters: { readRepair } }).ask(get);
    return node.deliver('n2', { type: 'readReply', operation: 'c1#1', item: item('n2', 1, '5') });
  };

  it('updates stale replicas once all have replied', () => {
    const node = answered('after');
    expect(node.replies).toHaveLength(1);
    node.deliver('n3', { type: 'readReply', operation: 'c1#1', item: { versions: [], known: {} } });
    expect(node.sentTo('repair')).toEqual(['n3']);
    expect(node.readonlyState.items.get('x')?.versions[0]?.value).toBe('5');
  });

  it('can repair a read quorum before replying', () => {
    const node = answered('before');
    expect(node.order[0]).toBe('persist');
    expect(node.readonlyState.items.get('x')?.versions[0]?.value).toBe('5');
    expect(node.replies).toHaveLength(1);
  });
});

describe('hinted handoff (section 4.6)', () => {
  it('uses a fallback node when a replica times out', () => {
    const node = drive({ parameters: { W: 3 } }).ask(put);
    node.deliver('n3', { type: 'writeAck', operation: 'c1#1' });
    due(node);
    expect(node.sent).toMatchObject([
      { to: 'n2', message: { hintFor: null } },
      { to: 'n4', message: { hintFor: 'n2' } },
    ]);
    node.deliver('n4', { type: 'writeAck', operation: 'c1#1' });
    expect(node.replies).toHaveLength(1);
    node.ask(put, { client: 'c2', sequence: 1 });
    expect(node.sentTo('write')).toEqual(['n4', 'n3']);
  });

  it('keeps trying fallback nodes after the acknowledgement, then stores the hint itself', () => {
    const node = drive().ask(put).deliver('n2', { type: 'writeAck', operation: 'c1#1' });
    expect(node.replies).toHaveLength(1);
    expect(due(node).sent).toMatchObject([{ to: 'n4', message: { hintFor: 'n3' } }]);
    expect(due(node).sent).toMatchObject([{ to: 'n5', message: { hintFor: 'n3' } }]);
    expect(due(node).sent).toEqual([]);
    expect([...node.readonlyState.hints.values()].map(({ home }) => home)).toEqual(['n3']);
    expect(node.role).toBe('replica');
  });

  it('keeps a hint until its latest version is acknowledged', () => {
    const node = drive({ id: 'n4' });
    const write = { type: 'write', operation: 'c1#1', key: 'x', hintFor: 'n2' } as const;
    node.deliver('n1', { ...write, item: item('n1', 1, '7') });
    expect(node.fire('handoffDue').sentTo('handoff')).toEqual(['n2']);
    node.deliver('n1', { ...write, item: item('n1', 2, '8') });
    node.deliver('n2', { type: 'handoffAck', key: 'x', mark: 'n1.1' });
    expect(node.readonlyState.hints.size).toBe(1);
  });

  it('stores the hint on the coordinator under a strict quorum', () => {
    const node = drive({ parameters: { quorum: 'strict' } }).ask(put);
    node.deliver('n3', { type: 'writeAck', operation: 'c1#1' });
    due(node);
    expect(node.sent).toEqual([]);
    expect([...node.readonlyState.hints.values()].map(({ home }) => home)).toEqual(['n2']);
  });
});

describe('the same story with another setting', () => {
  /** One client reads x at n1, which alone has it, and then at n3, which cannot hear n1. */
  const readTwice = (readRepair: string) =>
    storyRun(
      dynamo,
      `# (ends 600 ms)
      with by-hand, nodes 3, quorum strict, readRepair ${readRepair}, answerWithin 400 ms
      20 ms   c1 put x=1 to n1
      32 ms   drop n1>n2#1, drop n1>n3#1
      40 ms   cut n1<>n3
      50 ms   c2 get x to n1
      200 ms  c2 get x to n3`,
    );

  it('reads are monotonic only if read repair precedes the reply', () => {
    expect(verdictOf(readTwice('never'), 'monotonic-reads')).toBe(false);
    const repaired = readTwice('before');
    expect(verdictOf(repaired, 'monotonic-reads')).toBe(true);
    expect(verdictOf(repaired, 'linearizable')).toBe(true);
  });

  it('dots prevent false siblings', () => {
    const run = libraryRun(dynamo, 'siblings-explode', { parameters: { versions: 'dotted' } });
    expect(verdictOf(run, 'dynamo/no-false-sibling')).toBe(true);
  });

  it('both sides of a partition can write only with a sloppy quorum', () => {
    const doneWith = (quorum: string) =>
      libraryRun(dynamo, 'sloppy-is-not-a-quorum', { parameters: { quorum } })
        .operations.slice(0, 2)
        .map(({ outcome }) => outcome === 'ok');
    expect([doneWith('sloppy'), doneWith('strict')]).toEqual([
      [true, true],
      [true, false],
    ]);
  });
});

/** Returns the messages and delays between servers, and the forced writes, of one fault-free operation. */
const costOf = (
  operation: Operation,
  to: string,
  parameters: Readonly<Record<string, ParameterValue>>,
) => {
  const run = Run.start(dynamo, {
    protocol: 'dynamo',
    seed: 1,
    nodes: 7,
    parameters,
    clients: [{}],
    network: { latencyMicros: [10_000, 10_000] },
    script: [{ atMicros: 0, intervention: { kind: 'operation', client: 'c1', operation, to } }],
    untilMicros: seconds(0.3),
  });
  run.advanceTo(seconds(0.3));
  const [cost] = operationCosts(run.records, run.operations);
  return [Number(cost?.messages) - 2, Number(cost?.messageDelays) - 2, forcedWritesIn(run)];
};

describe.each([1, 3, 5])('costs with N = %i, at a server that has the key', (N) => {
  const quorum = { N, R: Math.min(2, N), W: Math.min(2, N) };

  it('a write and a read take 2(N−1) messages and two delays, and a write N forced writes', () => {
    expect(costOf(put, 'n1', quorum)).toEqual([2 * (N - 1), N === 1 ? 0 : 2, N]);
    expect(costOf(get, 'n1', quorum)).toEqual([2 * (N - 1), N === 1 ? 0 : 2, 0]);
  });

  it('W = 1 needs no round trip, and reading only R replicas takes 2(R−1) messages', () => {
    expect(costOf(put, 'n1', { ...quorum, W: 1 })).toEqual([2 * (N - 1), 0, N]);
    expect(costOf(get, 'n1', { ...quorum, readFrom: 'justR' })[0]).toBe(2 * (quorum.R - 1));
  });
});

it('forwarding adds two messages and two delays', () => {
  expect(costOf(put, 'n6', {})).toEqual([6, 4, 3]);
});

it.each(['n1', 'n2', 'n3'])('a read of just R replicas tries the third when %s is down', (down) => {
  const run = storyRun(
    dynamo,
    `# (ends 2 s)
    with nodes 5, quorum strict, readFrom justR, attempts 1, timeout 600 ms
    10 ms   c1 put x=1 to n1
    200 ms  kill ${down}
    300 ms  c1 get x to n5
    500 ms  c1 get x to n5`,
  );
  const read = { outcome: 'ok', result: { value: '1' } };
  expect(run.operations.slice(1)).toMatchObject([read, read]);
});

it.each([
  ['after', 'x=2'],
  ['never', 'x=1'],
])('with readRepair %s, a read leaves the stale replica at %s', (readRepair, value) => {
  const run = libraryRun(dynamo, 'read-repair', {
    parameters: { readRepair, answerWithin: milliseconds(500) },
  });
  expect(describedIn(run, 'n3').value).toBe(value);
});

it('is drawn as a ring only with 3 to 12 servers', () => {
  const kinds = [1, 2, 3, 12, 13].map((nodes) => {
    const run = storyRun(dynamo, `# (ends 1 ms)\nwith nodes ${nodes}`);
    const servers = serversOf(run).map((id) => run.world.node(id));
    return topology({ servers, latestKey: 'x' })?.kind ?? null;
  });
  expect(kinds).toEqual([null, null, 'ring', 'ring', null]);
});

it('acknowledges a retry with W copies after its coordinator has handed off the first attempt', () => {
  const run = storyRun(
    dynamo,
    `# (ends 1.2 s)
    with nodes 5, latency 10 ms, disks 1 ms, W 3, antiEntropyEvery 10 s, attempts 1, timeout 2 s
    0 ms partition n4 n5 c1 | n1 n2 n3, c1 put x=1 to n4
    1 ms duplicate c1>n4#1, delay c1>n4#1 by 700 ms
    220 ms crash n4
    250 ms restart n4, heal
    600 ms cut n4<>n1`,
  );
  expect(run.broken.map(({ monitor }) => monitor.id)).toEqual([]);
  expect(['n1', 'n2', 'n3'].map((id) => describedIn(run, id).value)).toEqual(['x=1', 'x=1', 'x=1']);
});
