import { describe, expect, it } from 'vitest';
import { raft } from '../../protocols/raft/index.ts';
import { Run } from '../../sim/run/run.ts';
import { explainNodeWaits, explainUnreachedCoverageCheck } from './why-not.ts';
import { explainUncommittedEntry } from './why-uncommitted.ts';

describe('a client’s reason for waiting', () => {
  const cluster = (): Run => {
    const run = Run.start(raft, {
      protocol: 'raft',
      seed: 42,
      nodes: 5,
      clients: [{}],
      script: [],
      untilMicros: 20_000_000,
    });
    run.advanceTo(1_500_000);
    return run;
  };

  it('is that of the server it contacted', () => {
    const run = cluster();
    run.intervene({ kind: 'partition', groups: [['n3', 'n4', 'c1']] });
    run.intervene({
      kind: 'operation',
      client: 'c1',
      operation: { kind: 'put', key: 'x', value: '9' },
      to: 'n3',
    });
    run.advanceTo(run.nowMicros + 60_000);
    expect(explainNodeWaits(run, 'c1')).toEqual([
      {
        question: 'Why has c1 had no reply to put x=9?',
        answer:
          'It is waiting for n3. The entry is on n3 and n4. Index 2 needs one more of n1, n2 or n5, and all three links are cut.',
      },
    ]);
    expect(explainNodeWaits(run, 'n3')[0]?.question).toBe('Why has n3 not committed x=9?');
  });

  it('concerns its own read, not another client’s write', () => {
    const put = { kind: 'put', key: 'x', value: '9' } as const;
    const asked = [
      { kind: 'partition', groups: [['n3', 'c1', 'c2']] },
      { kind: 'operation', client: 'c2', operation: put, to: 'n3' },
      { kind: 'operation', client: 'c1', operation: { kind: 'get', key: 'x' }, to: 'n3' },
    ] as const;
    const run = Run.start(raft, {
      protocol: 'raft',
      seed: 42,
      nodes: 5,
      clients: [{}, {}],
      untilMicros: 2_000_000,
      parameters: { reads: 'index' },
      script: asked.map((intervention) => ({ atMicros: 1_500_000, intervention })),
    });
    run.advanceTo(1_560_000);
    expect(explainNodeWaits(run, 'c2')[0]?.answer).toContain('The entry is on n3.');
    expect(explainNodeWaits(run, 'c1')[0]?.answer).toContain(
      'It must confirm that it is still the leader.',
    );
  });

  it('is the cut link, or the server that is down', () => {
    const run = cluster();
    run.intervene({ kind: 'cut', from: 'n3', to: 'c1' });
    run.intervene({
      kind: 'operation',
      client: 'c1',
      operation: { kind: 'put', key: 'x', value: '9' },
      to: 'n3',
    });
    run.advanceTo(run.nowMicros);
    expect(explainNodeWaits(run, 'c1')[0]?.answer).toBe(
      'It is waiting for n3. The link between c1 and n3 is cut in one direction.',
    );
    run.intervene({ kind: 'kill', node: 'n3' });
    run.intervene({ kind: 'heal' });
    expect(explainNodeWaits(run, 'c1')[0]?.answer).toBe('It is waiting for n3. n3 is down.');
    expect(explainNodeWaits(run, 'n3')[0]?.answer).toBe(
      'It has crashed, and only the state on its disk remains.',
    );
  });

  it('is empty while it has no pending request', () => {
    expect(explainNodeWaits(cluster(), 'c1')).toEqual([]);
  });
});

describe('why an entry is not committed', () => {
  const put = (value: string, to: string) =>
    ({
      kind: 'operation',
      client: 'c1',
      operation: { kind: 'put', key: 'x', value },
      to,
    }) as const;

  /** n3 leads term 1 with n4 and the client on its side, and has written 7 and 9 there. */
  const parted = (): Run => {
    const run = Run.start(raft, {
      protocol: 'raft',
      seed: 42,
      nodes: 5,
      untilMicros: 20_000_000,
      clients: [{}],
      script: [],
    });
    run.advanceTo(1_500_000);
    run.intervene({ kind: 'partition', groups: [['n3', 'n4', 'c1']] });
    run.intervene(put('7', 'n3'));
    run.advanceTo(run.nowMicros + 40_000);
    return run;
  };

  it('names its replicas, the number still needed and the obstacle', () => {
    const run = parted();
    const answer =
      'The entry is on n3 and n4. Index 2 needs one more of n1, n2 or n5, and all three links are cut.';
    expect(explainUncommittedEntry(run, 'n3', 2)).toMatchObject({
      question: 'Why has n3 not committed x=7?',
      answer,
    });
    expect(explainUncommittedEntry(run, 'n4', 2)).toMatchObject({
      question: 'Why is x=7 not committed at n4?',
      answer,
    });
    expect(explainUncommittedEntry(run, 'n3', 1), 'committed').toBeNull();
    expect(explainUncommittedEntry(run, 'n1', 2), 'not there').toBeNull();
  });

  it('names the entry that a later leader has at its index', () => {
    const run = parted();
    run.advanceTo(run.nowMicros + 1_000_000);
    expect(explainUncommittedEntry(run, 'n3', 2)?.answer).toMatch(
      /^The entry is on n3 and n4\. n\d is the leader and has .+ at index 2\. .*cut\.$/,
    );
  });
});

describe('the reason that a coverage check has not fired', () => {
  it('is the wait of a server that is working towards it', () => {
    const run = Run.start(raft, {
      protocol: 'raft',
      seed: 42,
      nodes: 3,
      clients: [],
      untilMicros: 9_000_000,
      script: [
        { atMicros: 0, intervention: { kind: 'kill', node: 'n2' } },
        { atMicros: 0, intervention: { kind: 'kill', node: 'n3' } },
      ],
    });
    run.advanceTo(2_000_000);
    expect(explainUnreachedCoverageCheck(run, 'raft/leader-elected')).toMatchObject({
      question: expect.stringMatching(/^Why has n1 not won term \d+\?$/),
      answer: expect.stringContaining('both are down'),
    });
    expect(explainUnreachedCoverageCheck(run, 'raft/entry-committed')).toBeNull();
  });
});
