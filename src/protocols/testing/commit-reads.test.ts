import { describe, expect, it } from 'vitest';
import { judgeRun } from '../../check/run/judge-run.ts';
import { resultText } from '../../kit/presentation/words.ts';
import type { Run } from '../../sim/run/run.ts';
import { writesOf } from '../families/commit/transactions.ts';
import { paxosCommit } from '../paxos-commit/index.ts';
import { threePhaseCommit } from '../three-phase-commit/index.ts';
import { twoPhaseCommit } from '../two-phase-commit/index.ts';
import { randomRun } from './every-folder/folders.ts';
import { runOf, storyRun } from './scenario-runs.ts';

const readsIn = ({ operations }: Run) =>
  operations.filter(({ operation }) => operation.kind === 'get');

const repliesIn = (run: Run) =>
  readsIn(run).map(({ answeredBy, outcome, result }) =>
    result === null ? outcome : `${resultText(result)} from ${answeredBy}`,
  );

const play = (protocol, lines: string): Run => {
  const run = storyRun(
    protocol,
    `# (ends 3 s)\nwith by-hand, latency 10 ms, attempts 1, timeout 2 s\n${lines}`,
  );
  expect(judgeRun(run).filter(({ status }) => status === 'violated')).toEqual([]);
  return run;
};

const COMMITTED = '20 ms c1 transaction b=1 c=1 to n1';
/** At 325 ms, n2 and n3 have just voted yes on b=2 and c=2. */
const SECOND = `${COMMITTED}\n300 ms c1 transaction b=2 c=2 to n1`;

describe.each([twoPhaseCommit, threePhaseCommit, paxosCommit])('a read in $id', (protocol) => {
  it('returns the committed value from the shard, whichever server is asked', () => {
    const run = play(
      protocol,
      `${COMMITTED}\n300 ms c2 get b to n2\n400 ms c2 get b to n4\n500 ms c2 get a to n2`,
    );
    expect(repliesIn(run)).toEqual(['1 from n2', '1 from n2', 'nothing from n1']);
  });

  it('waits for a lock, and returns the new value after a commit', () => {
    const run = play(protocol, `${SECOND}\n315 ms c2 get b to n2`);
    expect(repliesIn(run)).toEqual(['2 from n2']);
  });

  it('returns the old value after an abort', () => {
    const run = play(protocol, `${SECOND}\n300 ms crash n3\n315 ms c2 get b to n2`);
    expect(repliesIn(run)).toEqual(['1 from n2']);
  });

  it('does not wait for a lock on another key of the shard', () => {
    const run = play(protocol, `${SECOND}\n315 ms c2 get f to n2`);
    const [, second, read] = run.operations;
    expect(repliesIn(run)).toEqual(['nothing from n2']);
    expect(read.completedByEvent).toBeLessThan(second.completedByEvent);
  });

  it('returns the committed value after the shard restarts', () => {
    const run = play(
      protocol,
      `${COMMITTED}\n300 ms crash n2\n400 ms restart n2\n450 ms c2 get b to n2`,
    );
    expect(repliesIn(run)).toEqual(['1 from n2']);
  });

  it.each(['crash n2', 'partition n2 | n1 n3 n4 c1 c2'])('has no reply after %s', (fault) => {
    const run = play(protocol, `${COMMITTED}\n300 ms ${fault}\n400 ms c2 get b to n1`);
    expect(repliesIn(run)).toEqual(['unknown']);
  });

  it.each([1, 2, 3, 4, 5, 6])('sees only the latest committed write, with seed %i', (seed) => {
    const scenario = randomRun({ ...protocol, manualOperations: [] }, seed);
    const run = runOf(protocol, {
      ...scenario,
      // A duplicate or a retry can commit a second time, and so bring an old value back.
      clientSettings: { attempts: 1 },
      // The basic termination protocol is unsafe in a partition.
      parameters: protocol === threePhaseCommit ? { termination: 'majority' } : {},
    });
    const reads = readsIn(run).filter(({ outcome }) => outcome === 'ok');
    expect(reads.length).toBeGreaterThan(0);
    for (const { invokedByEvent, operation, result } of reads) {
      const valueIn = (record) =>
        writesOf(record.operation)?.find(({ key }) => key === operation.key)?.value;
      const writes = run.operations.filter((record) => valueIn(record) !== undefined);
      const source = writes.find((record) => valueIn(record) === result.value);
      if (result.value !== null) expect(['ok', 'unknown', 'open']).toContain(source?.outcome);
      const endOfSource =
        source === undefined ? -1 : source.outcome === 'ok' ? source.completedByEvent : Infinity;
      const missed = writes.filter(
        (write) =>
          write.outcome === 'ok' &&
          write.invokedByEvent > endOfSource &&
          write.completedByEvent < invokedByEvent,
      );
      expect(missed).toEqual([]);
    }
  });
});

describe('a read after the coordinator crashes', () => {
  const CRASH = `${SECOND}\n325 ms crash n1\n340 ms c2 get b to n2`;

  it('blocks in two-phase commit until the coordinator restarts', () => {
    expect(repliesIn(play(twoPhaseCommit, CRASH))).toEqual(['unknown']);
    expect(repliesIn(play(twoPhaseCommit, `${CRASH}\n1 s restart n1`))).toEqual(['1 from n2']);
  });

  it('blocks again on the lock that a restarted participant recovers', () => {
    const restart = '325 ms crash n1\n400 ms crash n2\n500 ms restart n2\n600 ms c2 get b to n2';
    expect(repliesIn(play(twoPhaseCommit, `${SECOND}\n${restart}`))).toEqual(['unknown']);
  });

  it.each([threePhaseCommit, paxosCommit])('is answered without it in $id', (protocol) => {
    expect(readsIn(play(protocol, CRASH)).map(({ outcome }) => outcome)).toEqual(['ok']);
  });
});

it('two-phase commit does not count a read as an acknowledged commit', () => {
  const run = play(twoPhaseCommit, '20 ms c1 get b to n1');
  const [durability] = judgeRun(run, { properties: ['two-phase-commit/acknowledged-stays'] });
  expect(repliesIn(run)).toEqual(['nothing from n2']);
  expect(durability.status).toBe('not-applicable');
});
