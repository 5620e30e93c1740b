import { expect, it } from 'vitest';
import { milliseconds } from '../../../sim/data/time.ts';
import { randomRuns } from '../../testing/random-runs.ts';
import { primaryBackup } from '../index.ts';
import type { Parameters } from '../paper.ts';

const operations = ['put', 'get', 'append', 'cas', 'add'] as const;

it.each<Partial<Parameters>>([
  { acknowledge: 'majority', failover: 'election' },
  { acknowledge: 'majority', failover: 'election', transfer: 'pull', logKept: 3 },
  { preVote: true, checkQuorum: true, transfer: 'pull' },
  { preVote: true, checkQuorum: true, transfer: 'pull', fetchMode: 'stream', logKept: 3 },
  { transfer: 'pull', fetchMode: 'longPoll' },
  { acknowledge: 'all', failover: 'election', ship: 'state', logKept: 2 },
  { acknowledge: 'all', failover: 'order', shipDelay: milliseconds(20) },
])('stays safe and converges under random faults with %o', (parameters) => {
  expect(randomRuns(primaryBackup, { parameters, operations })).toEqual({
    broken: [],
    unequal: [],
  });
});

it.each<Partial<Parameters>>([
  { acknowledge: 'none', failover: 'order' },
  { acknowledge: 'none', failover: 'election', logKept: 2 },
  { acknowledge: 'one', failover: 'order', transfer: 'pull' },
  { acknowledge: 'majority', failover: 'order', ship: 'state' },
])('loses acknowledged writes but converges with %o', (parameters) => {
  const { broken, unequal } = randomRuns(primaryBackup, { parameters, operations });
  expect(broken).toContain('primary-backup/acknowledged-writes-last');
  expect(unequal).toEqual([]);
});

it('loses only durability, and still converges, with data in memory', () => {
  const parameters = {
    acknowledge: 'none',
    backupReads: true,
    inMemory: true,
    logKept: 3,
    preVote: true,
  };
  expect(randomRuns(primaryBackup, { parameters, operations })).toEqual({
    broken: ['primary-backup/acknowledged-writes-last', 'primary-backup/reads-last'],
    unequal: [],
  });
});
