import { describe, expect, it } from 'vitest';
import { operationCosts } from '../../../check/metrics/messages-per-operation.ts';
import { DrivenNode, type DrivenNodeOptions } from '../../../kit/testing/driven-node.ts';
import type { Operation } from '../../../sim/clients/operation.ts';
import { seconds } from '../../../sim/data/time.ts';
import { Run } from '../../../sim/run/run.ts';
import { forcedWritesIn } from '../../testing/scenario-runs.ts';
import { abdNode } from '../algorithm/abd.ts';
import type { Copy } from '../algorithm/timestamps.ts';
import { abd } from '../index.ts';
import type { RuleId } from '../paper.ts';

const drive = (options?: DrivenNodeOptions<RuleId>) => new DrivenNode(abd, abdNode, options);
const copy = (count: number, writer: string, value: string): Copy => ({
  stamp: { count, writer },
  value,
});
const get: Operation = { kind: 'get', key: 'x' };
const put: Operation = { kind: 'put', key: 'x', value: '7' };

describe('the reader', () => {
  it('returns the latest value of a majority, once a majority has stored it', () => {
    const node = drive().ask(get);
    expect(node.sentTo('query')).toEqual(['n2', 'n3']);
    node.deliver('n2', { type: 'queryReply', operation: 'c1#1', copy: copy(3, 'n3', '5') });
    expect(node.replies).toEqual([]);
    expect(node.order[0]).toBe('persist');
    expect(node.message('record')?.copy).toEqual(copy(3, 'n3', '5'));
    node.deliver('n2', { type: 'recordAck', operation: 'c1#1', stamp: { count: 3, writer: 'n3' } });
    expect(node.replies[0]?.outcome).toEqual({ kind: 'ok', result: { kind: 'value', value: '5' } });
  });

  it('skips the write-back when fast reads are on and the quorum agrees', () => {
    const node = drive({ parameters: { shortReads: true } }).ask(get);
    const unwritten: Copy = { stamp: { count: 0, writer: null }, value: null };
    node.deliver('n2', { type: 'queryReply', operation: 'c1#1', copy: unwritten });
    expect(node.replies).toHaveLength(1);
  });
});

describe('the writer', () => {
  it('picks a timestamp higher than any in the quorum', () => {
    const node = drive().ask(put);
    node.deliver('n3', { type: 'queryReply', operation: 'c1#1', copy: copy(3, 'n3', '5') });
    expect(node.message('record')?.copy).toEqual(copy(4, 'n1', '7'));
  });

  it('gives concurrent writes distinct timestamps', () => {
    const node = drive().ask(put).ask(put, { client: 'c2', sequence: 1 });
    const answer = copy(3, 'n3', '5');
    node.deliver('n2', { type: 'queryReply', operation: 'c1#1', copy: answer });
    node.deliver('n2', { type: 'queryReply', operation: 'c2#1', copy: answer });
    expect(node.message('record')?.copy.stamp).toEqual({ count: 5, writer: 'n1' });
  });

  it('writes once when the same request comes again after a crash', () => {
    const before = drive().ask(put);
    before.deliver('n2', { type: 'queryReply', operation: 'c1#1', copy: copy(3, 'n3', '5') });
    const node = drive({ durable: before.disk, incarnation: 1 }).ask(put);
    expect(node.message('record')?.copy).toEqual(copy(4, 'n1', '7'));
  });
});

it('says why it cannot compare and swap', () => {
  const operation: Operation = { kind: 'cas', key: 'x', expected: null, value: '7' };
  expect(() => costOf(operation, 3)).toThrow(/does not support cas\. A register cannot/);
});

describe('a replica', () => {
  it('keeps the highest timestamp, breaking ties by server ID', () => {
    const node = drive();
    for (const each of [
      copy(2, 'n2', 'b'),
      copy(2, 'n3', 'c'),
      copy(2, 'n2', 'b'),
      copy(1, 'n9', 'd'),
    ]) {
      node.deliver('n2', { type: 'record', operation: 'c1#1', key: 'x', copy: each });
      expect(node.message('recordAck')?.stamp).toEqual(each.stamp);
    }
    expect(node.readonlyState.copies.get('x')).toEqual(copy(2, 'n3', 'c'));
  });
});

/**
 * Returns the cost of one fault-free operation on `nodes` servers: messages between servers,
 * message delays including the client's two, and forced writes.
 */
const costOf = (operation: Operation, nodes: number, parameters = {}) => {
  const run = Run.start(abd, {
    protocol: 'abd',
    seed: 1,
    nodes,
    parameters,
    clients: [{}],
    network: { latencyMicros: [10_000, 10_000] },
    script: [{ atMicros: 0, intervention: { kind: 'operation', client: 'c1', operation } }],
    untilMicros: seconds(1),
  });
  run.advanceTo(seconds(1));
  const [cost] = operationCosts(run.records, run.operations);
  return [Number(cost?.messages) - 2, cost?.messageDelays, forcedWritesIn(run)];
};

describe.each([3, 5, 7])('costs among %i servers', (n) => {
  it('a read and a write take 4(n−1) messages and four delays between servers, and a write one forced write at each', () => {
    expect(costOf(get, n)).toEqual([4 * (n - 1), 6, 0]);
    expect(costOf(put, n)).toEqual([4 * (n - 1), 6, n]);
  });

  it('fast reads and single-writer writes take half as many messages', () => {
    expect(costOf(get, n, { shortReads: true })).toEqual([2 * (n - 1), 4, 0]);
    expect(costOf(put, n, { writers: 'one' })).toEqual([2 * (n - 1), 4, n]);
  });
});
