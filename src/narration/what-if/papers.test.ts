import { describe, expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { changeSetup } from '../setup/setup.ts';
import { fillWhatIfTable } from './fill-table.ts';
import { DEFAULT_WHAT_IF_QUESTION } from './question.ts';
import { whatIfTableRequestOf } from './table.ts';

/** Returns a table's rows as `phase: no server | one server | all`, with a majority before `all` where the table has one. */
const ask = async (id: string, question = {}, changes = {}) => {
  const protocol = await loadProtocol(id);
  const setup = changeSetup(protocol, freePlayOf(protocol).scenario, changes);
  const { rows } = await fillWhatIfTable(
    protocol,
    whatIfTableRequestOf(protocol, setup, { ...DEFAULT_WHAT_IF_QUESTION, ...question }),
  );
  const format = ({ results }) =>
    results
      .map(({ label }) => label)
      .sort()
      .join(' or ');
  return rows.map(({ cells, label }) => `${label}: ${cells.map(format).join(' | ')}`);
};

describe('two-phase commit (Bernstein, Hadzilacos and Goodman, §7.4)', () => {
  it('blocks exactly if every survivor is uncertain', async () => {
    expect(await ask('two-phase-commit')).toEqual([
      'Sending PREPARE: Undecided | Aborted | Blocked',
      'Before YES arrives: Blocked',
      'Sending COMMIT: Blocked | Committed | Committed',
    ]);
  });

  it('blocks if any survivor is uncertain, without cooperative termination', async () => {
    expect(
      await ask('two-phase-commit', {}, { parameters: { cooperativeTermination: false } }),
    ).toEqual([
      'Sending PREPARE: Undecided | Blocked | Blocked',
      'Before YES arrives: Blocked',
      'Sending COMMIT: Blocked | Blocked | Committed',
    ]);
  });

  it('commits after a restart exactly if the coordinator logged the decision', async () => {
    expect(await ask('two-phase-commit', { fault: 'restart' })).toEqual([
      'Sending PREPARE: Aborted | Aborted | Aborted',
      'Before YES arrives: Aborted',
      'Sending COMMIT: Committed | Committed | Committed',
    ]);
  });

  it('aborts if a vote is lost, but recovers from a lost decision', async () => {
    expect(await ask('two-phase-commit', { role: 'participant', fault: 'lose' })).toEqual([
      'Sending YES: Aborted | Committed',
    ]);
    expect((await ask('two-phase-commit', { fault: 'lose' })).at(-1)).toBe(
      'Sending COMMIT: Committed | Committed | Committed',
    );
  });

  it('aborts if a participant crashes before its vote gets out', async () => {
    expect(await ask('two-phase-commit', { role: 'participant' })).toEqual([
      'Before PREPARE arrives: Aborted',
      'Sending YES: Aborted | Committed',
      'Before COMMIT arrives: Committed',
    ]);
  });
});

describe('three-phase commit (the same book, §7.5)', () => {
  it('never blocks, and commits exactly if a survivor is committable', async () => {
    expect(await ask('three-phase-commit')).toEqual([
      'Sending VOTE-REQ: Undecided | Aborted | Aborted',
      'Before YES arrives: Aborted',
      'Sending PRE-COMMIT: Aborted | Committed | Committed',
      'Before ACK arrives: Committed',
      'Sending COMMIT: Committed | Committed | Committed',
    ]);
  });

  it('decides both ways if a partition leaves one side uncertain', async () => {
    expect((await ask('three-phase-commit', { fault: 'isolate' }))[2]).toMatch(
      /^Sending PRE-COMMIT: Split decision \| Committed \| Committed$/,
    );
  });
});

describe('Paxos Commit (Gray and Lamport, §4.2)', () => {
  it('commits without the leader once every participant has prepared', async () => {
    expect(await ask('paxos-commit')).toEqual([
      'Sending Prepare: Undecided | Aborted | Committed',
      'Before phase2a arrives: Committed',
      'Before phase2b arrives: Committed',
      'Sending Commit: Committed | Committed | Committed',
    ]);
  });
});

describe('Paxos (Paxos Made Simple, §2.2)', () => {
  it('must adopt a value that a majority accepted, and may adopt one that a minority did', async () => {
    expect(await ask('paxos', { sequel: 'request' })).toEqual([
      'Sending PREPARE: Second value | Second value | Second value | Second value',
      'Before PROMISE arrives: Second value',
      'Sending ACCEPT: Second value | First value or Second value | First value | First value',
      'Before ACCEPTED arrives: First value',
      'After the reply: First value',
    ]);
  });
});

describe('Raft (§5.4)', () => {
  it('may keep or discard an entry that one of four followers stores, and keeps one on a majority', async () => {
    expect(await ask('raft', { fault: 'restart' })).toEqual([
      'Sending AppendEntries: Discarded | Committed or Discarded | Committed | Committed',
      'Before ack arrives: Committed',
      'After the reply: Committed',
    ]);
  });

  it('keeps an entry that one of two followers stores, because the other cannot win', async () => {
    expect((await ask('raft', {}, { nodes: 3 }))[0]).toBe(
      'Sending AppendEntries: Not committed | Committed | Committed',
    );
  });
});
