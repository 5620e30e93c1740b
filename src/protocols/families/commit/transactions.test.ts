import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  coordinatorOf,
  operationOf,
  requestOf,
  shardLabel,
  shardOf,
  transactionIdOf,
  writesByShard,
} from './transactions.ts';

const servers = ['n1', 'n2', 'n3', 'n4'];

describe('sharding', () => {
  it.each([
    ['a', 'n1'],
    ['b', 'n2'],
    ['d', 'n4'],
    ['e', 'n1'],
    ['balance', 'n2'],
  ])('%s is stored on %s of four', (key, home) => {
    expect(shardOf(key, servers)).toBe(home);
  });

  it('a shard’s label lists the first letters of its keys', () => {
    expect(shardLabel('n1', ['n1', 'n2', 'n3', 'n4', 'n5'])).toBe('a f k p u z');
  });

  it('every key has exactly one shard, whatever its first character', () => {
    fc.assert(
      fc.property(fc.string(), (key) => {
        expect(servers).toContain(shardOf(key, servers));
      }),
    );
  });

  it('writes are grouped by shard, in server order', () => {
    const writes = ['d', 'b', 'f'].map((key) => ({ key, value: '1' }));
    expect([...writesByShard(writes, servers)]).toEqual([
      ['n2', [writes[1], writes[2]]],
      ['n4', [writes[0]]],
    ]);
  });
});

describe('a transaction ID', () => {
  it('contains the request and the coordinator', () => {
    const transaction = transactionIdOf({ client: 'c2', sequence: 12 }, 'n3', 0);
    expect(transaction).toBe('c2#12@n3');
    expect(operationOf(transaction)).toBe('c2#12');
    expect(requestOf(transaction)).toEqual({ client: 'c2', sequence: 12 });
    expect(coordinatorOf(transaction)).toBe('n3');
  });

  it('changes after the coordinator restarts', () => {
    const transaction = transactionIdOf({ client: 'c2', sequence: 12 }, 'n3', 2);
    expect(transaction).toBe('c2#12@n3.2');
    expect(coordinatorOf(transaction)).toBe('n3');
  });
});
