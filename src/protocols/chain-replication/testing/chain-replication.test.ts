import { describe, expect, it } from 'vitest';
import { operationCosts } from '../../../check/metrics/messages-per-operation.ts';
import { ReplicaHistory } from '../../../check/replicas/replica-history.ts';
import { convergenceOf } from '../../../check/replicas/run-convergence.ts';
import { DrivenNode, type DrivenNodeOptions } from '../../../kit/testing/driven-node.ts';
import type { Operation } from '../../../sim/clients/operation.ts';
import { milliseconds, seconds } from '../../../sim/data/time.ts';
import type { ParameterValue } from '../../../sim/protocol/protocol-setup.ts';
import { Run } from '../../../sim/run/run.ts';
import type { ScriptEntry } from '../../../sim/scenario/intervention.ts';
import { describedIn, serversOf } from '../../testing/scenario-runs.ts';
import { chainNode } from '../algorithm/chain-replication.ts';
import type { Message } from '../algorithm/state.ts';
import type { Update } from '../algorithm/store.ts';
import { chainReplication } from '../index.ts';
import type { RuleId } from '../paper.ts';
import { chainPicture } from '../teaching/chain-picture.ts';

const get: Operation = { kind: 'get', key: 'x' };
const put: Operation = { kind: 'put', key: 'x', value: '7' };

/** Returns a server of the chain n1, n2, n3 that holds a lease from the master n4. */
const drive = (id: string, options: DrivenNodeOptions<RuleId> = {}) => {
  const node = new DrivenNode(chainReplication, chainNode, { nodes: 4, id, ...options });
  const word = node.readonlyState.word;
  return node.fire('aliveDue').deliver('n4', { type: 'goOn', atMicros: 0, word });
};

const update = (sn: number, value = `${sn}`): Update => ({
  sn,
  configuration: 1,
  request: { client: 'c1', sequence: sn },
  operation: { kind: 'put', key: 'x', value },
});
const sent = (sn: number, since = 1): Message => ({ type: 'update', since, update: update(sn) });

describe('the protocol', () => {
  it('the head numbers updates and passes them on; only the tail answers', () => {
    const head = drive('n1').ask(put);
    expect(head.sentTo('update')).toEqual(['n2']);
    expect(head.message('update')?.update.sn).toBe(1);
    expect(head.replies).toEqual([]);
    const tail = drive('n3').deliver('n2', sent(1));
    expect(tail.replies).toEqual([
      { client: 'c1', outcome: { kind: 'ok', result: { kind: 'done' } } },
    ]);
    expect(tail.sentTo('ack')).toEqual(['n2']);
  });

  it('sends writes to the head and reads to the tail', () => {
    expect(drive('n2').ask(put).replies[0]?.outcome).toEqual({ kind: 'redirect', to: 'n1' });
    expect(drive('n2').ask(get).replies[0]?.outcome).toEqual({ kind: 'redirect', to: 'n3' });
  });

  it('orders a request once, and answers a retry after it commits', () => {
    const head = drive('n1').ask(put);
    expect(head.ask(put).effects).toEqual([]);
    head.deliver('n2', { type: 'ack', since: 1, sn: 1 });
    expect(head.ask(put).replies).toHaveLength(1);
  });
});

describe('coping with server failures', () => {
  const word = { configuration: 2, chain: ['n1', 'n3'] };

  it('resends missing updates to a new successor and ignores acknowledgements from an earlier link', () => {
    const head = drive('n1').ask(put).ask(put, { client: 'c2', sequence: 1 });
    const neighbour = { node: 'n3', since: 2 };
    head.deliver('n4', { type: 'newSuccessor', neighbour, last: 1, word });
    expect(head.message('catchUp')?.updates.map(({ sn }) => sn)).toEqual([2]);
    const before = head.readonlyState.committed;
    expect(head.deliver('n3', { type: 'ack', since: 1, sn: 2 }).readonlyState.committed).toBe(
      before,
    );
    expect(head.deliver('n3', { type: 'ack', since: 2, sn: 2 }).readonlyState.committed).toBe(2);
  });

  it('a new tail commits its pending updates', () => {
    const middle = drive('n2').deliver('n1', sent(1));
    expect(middle.replies).toEqual([]);
    const neighbour = { node: null, since: 2 };
    middle.deliver('n4', { type: 'newSuccessor', neighbour, last: null, word });
    expect(middle.replies).toHaveLength(1);
    expect(middle.readonlyState.committed).toBe(1);
  });

  it('a rejoining server discards its data and waits for a state transfer', () => {
    const node = drive('n3').deliver('n2', sent(1));
    const joins = { type: 'newPredecessor', incarnation: 0, joins: true, word } as const;
    node.deliver('n4', { ...joins, neighbour: { node: 'n1', since: 2 } });
    expect([node.role, node.readonlyState.copy.history]).toEqual(['joining', []]);
    const updates = [update(1, 'a'), update(2, 'b')];
    const catchUp = { type: 'catchUp', since: 2, committed: 2, whole: null, updates } as const;
    node.deliver('n1', catchUp);
    expect([node.role, node.replies]).toEqual(['server', []]);
    expect(node.readonlyState.copy.versions.get('x')?.at(-1)?.value).toBe('b');
  });
});

interface Measured {
  readonly nodes: number;
  readonly script: readonly ScriptEntry[];
  readonly parameters?: Readonly<Record<string, ParameterValue>>;
}

/** Plays a second in which every message takes 10 ms and disks take no time. */
const play = ({ nodes, parameters = {}, script }: Measured): Run => {
  const untilMicros = seconds(1);
  const run = Run.start(chainReplication, {
    protocol: 'chain-replication',
    seed: 1,
    nodes,
    parameters,
    script,
    untilMicros,
    clients: [{}, {}],
    network: { latencyMicros: [10_000, 10_000] },
    diskMicros: [0, 0],
  });
  run.advanceTo(untilMicros);
  return run;
};

const asked = (
  atMillis: number,
  client: string,
  operation: Operation,
  to: string,
): ScriptEntry => ({
  atMicros: milliseconds(atMillis),
  intervention: { kind: 'operation', client, operation, to },
});

const countOf = (run: Run, types: readonly string[], from = 0): number =>
  [...run.records]
    .flatMap((record) => (record.atMicros < from ? [] : record.sent))
    .filter(({ message }) => types.includes(message.type)).length;

describe.each([2, 3, 5])('costs of a chain of %i', (t) => {
  it('a write takes t+1 delays and 2(t−1) messages, a read two delays and none', () => {
    const script = [asked(100, 'c1', put, 'n1'), asked(300, 'c2', get, `n${t}`)];
    const run = play({ nodes: t + 1, script });
    const costs = operationCosts(run.records, run.operations);
    expect(costs.map(({ messageDelays }) => messageDelays)).toEqual([t + 1, 2]);
    expect(countOf(run, ['update', 'ack'])).toBe(2 * (t - 1));
  });

  it('CRAQ: a clean read takes two delays and no message, a dirty one four and two', () => {
    const parameters = { reads: 'apportioned' };
    const script = [
      ...[asked(100, 'c1', put, 'n1'), asked(101, 'c2', get, 'n1')],
      asked(300, 'c2', get, 'n1'),
    ];
    const run = play({ nodes: t + 1, parameters, script });
    const costs = operationCosts(run.records, run.operations);
    expect(costs.map(({ messageDelays }) => messageDelays)).toEqual([t + 1, 4, 2]);
    expect(countOf(run, ['versionQuery', 'versionReply'])).toBe(2);
  });
});

it('an update takes 94 ms where servers take 50, 20 and 20 ms and links 1 ms (section 5.1)', () => {
  const disk = (millis: number) => ({ latencyMicros: [millis * 1_000, millis * 1_000] as const });
  const run = Run.start(chainReplication, {
    protocol: 'chain-replication',
    seed: 1,
    nodes: 4,
    clients: [{}],
    network: { latencyMicros: [1_000, 1_000] },
    diskSettings: { n1: disk(50), n2: disk(20), n3: disk(20) },
    script: [asked(100, 'c1', put, 'n1')],
    untilMicros: seconds(1),
  });
  run.advanceTo(seconds(1));
  expect(run.operations[0]?.completedAtMicros).toBe(milliseconds(194));
});

it('closes the gap in the middle with four messages (Figure 3)', () => {
  const script: ScriptEntry[] = [
    { atMicros: milliseconds(105), intervention: { kind: 'kill', node: 'n2' } },
  ];
  const run = play({ nodes: 4, script });
  expect(countOf(run, ['newPredecessor', 'newSuccessor', 'catchUp'])).toBe(3);
  const told = [...run.records].find(({ sent }) =>
    sent.some(({ message }) => message.type === 'newPredecessor'),
  );
  const answer = [...run.records].find(
    ({ atMicros, sent }) =>
      atMicros > (told?.atMicros ?? 0) && sent.some(({ message }) => message.type === 'alive'),
  );
  expect(answer?.node).toBe('n3');
});

describe('outages, from when the master has noticed a crash (section 3)', () => {
  /** Returns the latency of an operation that arrives `delays` message delays into the repair. */
  const latencyAfter = (killed: string, delays: number, operation: Operation, to: string) => {
    const crash: ScriptEntry = {
      atMicros: milliseconds(105),
      intervention: { kind: 'kill', node: killed },
    };
    const repair = [...play({ nodes: 4, script: [crash] }).records].find(({ sent }) =>
      sent.some(({ message }) => /^new(Predecessor|Successor)$/.test(message.type)),
    );
    const invokedAt = (repair?.atMicros ?? 0) / 1_000 + 10 * (delays - 1);
    const run = play({ nodes: 4, script: [crash, asked(invokedAt, 'c1', operation, to)] });
    const { completedAtMicros, invokedAtMicros = 0 } = run.operations[0] ?? {};
    return ((completedAtMicros ?? Infinity) - invokedAtMicros) / 10_000;
  };

  it('of the head: two delays later updates take three delays, the way down a chain of two', () => {
    expect(latencyAfter('n1', 0, put, 'n2')).toBeGreaterThan(3);
    expect(latencyAfter('n1', 2, put, 'n2')).toBe(3);
  });

  it('of the tail: two delays later reads and updates have their normal latency', () => {
    expect(latencyAfter('n3', 0, get, 'n2')).toBeGreaterThan(2);
    expect(latencyAfter('n3', 2, get, 'n2')).toBe(2);
    expect(latencyAfter('n3', 2, put, 'n1')).toBe(3);
  });

  it('in the middle: reads go on, and updates come four delays later', () => {
    expect(latencyAfter('n2', 0, get, 'n3')).toBe(2);
    expect(latencyAfter('n2', 0, put, 'n1')).toBeLessThanOrEqual(3 + 4);
  });
});

it('excludes the master from convergence', () => {
  const parameters = { aliveEvery: milliseconds(10), suspectAfter: milliseconds(50) };
  const run = play({ nodes: 4, parameters, script: [asked(100, 'c1', put, 'n1')] });
  const history = new ReplicaHistory(chainReplication, ['n1', 'n2', 'n3', 'n4']);
  for (const record of run.records) history.take(record);
  expect(history.divergences.at(-1)).toMatchObject({ states: 1, live: 3 });
  expect(convergenceOf(run, history).kind).toBe('holds');
});

it('does not describe chain members as voters', () => {
  const run = play({ nodes: 4, script: [] });
  const standings = serversOf(run).map((id) => describedIn(run, id).standing);
  expect(standings).toEqual([undefined, undefined, undefined, undefined]);
});

it('draws the chain in order, with dirty versions and Sent lists', () => {
  const script: ScriptEntry[] = [
    ...[asked(100, 'c1', put, 'n1'), asked(980, 'c1', { ...put, value: '8' }, 'n1')],
    { atMicros: milliseconds(200), intervention: { kind: 'kill', node: 'n2' } },
    { atMicros: milliseconds(600), intervention: { kind: 'restart', node: 'n2' } },
  ];
  const run = play({ nodes: 4, script });
  const { links, sentences } = chainPicture(run.world.nodeIds.map((id) => run.world.node(id)));
  expect(links.map(({ id, role }) => `${id} ${role}`)).toEqual(['n1 Head', 'n3 Middle', 'n2 Tail']);
  expect(links[0]?.keys[0]?.versions.map(({ isDirty, value }) => [value, isDirty])).toEqual([
    ['7', false],
    ['8', true],
  ]);
  expect(links.map(({ sent }) => sent.length)).toEqual([1, 1, 0]);
  expect(sentences).toEqual(['The tail, n2, has committed up to update 1.']);
});

it('explains that only a running master can remove a crashed tail', () => {
  const script: ScriptEntry[] = [
    { atMicros: milliseconds(940), intervention: { kind: 'kill', node: 'n3' } },
    asked(950, 'c1', put, 'n1'),
  ];
  const { state } = play({ nodes: 4, script }).world.node('n1');
  const answerWhere = (down: readonly string[]): string | undefined =>
    chainReplication.whyNot?.(state, {
      id: 'n1',
      others: ['n2', 'n3', 'n4'],
      reach: (other) => (down.includes(other) ? 'down' : 'open'),
      stateOf: () => null,
      rulesOff: [],
    })[0]?.answer;
  expect(answerWhere(['n3'])).toMatch(
    /n3 is down.* The master n4 removes a server after \d+ ms without a heartbeat\.$/,
  );
  expect(answerWhere(['n3', 'n4'])).toMatch(/while its master n4 is down\.$/);
  expect(answerWhere([])).not.toContain('master');
});
