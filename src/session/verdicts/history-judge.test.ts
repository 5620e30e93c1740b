import { describe, expect, it } from 'vitest';
import type { Operation } from '../../sim/clients/operation.ts';
import { IncrementalHistoryChecker } from './history-judge.ts';
import type { HistoryCheckReply, OperationWithEvents } from './messages.ts';

const put = (key: string, value: string): Operation => ({ kind: 'put', key, value });
const get = (key: string): Operation => ({ kind: 'get', key });

/** A completed operation. Its event numbers equal its times. */
const answered = (
  id: string,
  operation: Operation,
  invokedAtMicros: number,
  completedAtMicros: number,
  read: string | null = null,
): OperationWithEvents => {
  if (operation.kind !== 'put' && operation.kind !== 'get') throw new Error('Not in these tests.');
  return {
    operation: {
      id,
      client: id.split('#')[0] ?? '',
      operation,
      invokedAtMicros,
      completedAtMicros,
      outcome: 'ok',
      result: operation.kind === 'get' ? { kind: 'value', value: read } : { kind: 'done' },
    },
    invokedAtMicros,
    completedAtMicros,
    invokedByEvent: invokedAtMicros,
    completedByEvent: completedAtMicros,
  };
};

const deskThatKnows = (
  ...operations: readonly OperationWithEvents[]
): IncrementalHistoryChecker => {
  const judge = new IncrementalHistoryChecker();
  judge.take({
    kind: 'learn',
    run: 1,
    length: operations.length,
    changes: operations.map((operation, place) => ({ place, operation })),
  });
  return judge;
};

const ask = (
  judge: IncrementalHistoryChecker,
  eventCount: number,
  nowMicros = eventCount - 1,
): HistoryCheckReply => {
  const judged = judge.take({ kind: 'judge', run: 1, question: 7, eventCount, nowMicros });
  if (judged === null) throw new Error('A question was not answered.');
  return judged;
};

const linearizable = (judged: HistoryCheckReply) =>
  judged.verdicts.find(({ criterion }) => criterion === 'linearizable');

const staleRead = [
  answered('c1#1', put('x', '7'), 10, 20),
  answered('c2#1', get('x'), 30, 40, null),
];

describe('the history checker', () => {
  it('identifies the request and the time in its reply', () => {
    expect(ask(deskThatKnows(), 5)).toMatchObject({ run: 1, question: 7, eventCount: 5 });
  });

  it('checks a run up to the requested time', () => {
    const judge = deskThatKnows(...staleRead);
    expect(linearizable(ask(judge, 40))).toMatchObject({ unjudged: 'vacuous' });
    expect(linearizable(ask(judge, 41))).toMatchObject({
      kind: 'violated',
      sentence: 'c2 found x empty after c1’s write of 7 had completed. This is a stale read.',
      operations: ['c1#1', 'c2#1'],
      atEvent: 40,
      atMicros: 40,
    });
    expect(linearizable(ask(judge, 40))).toMatchObject({ unjudged: 'vacuous' });
  });

  it('distinguishes simultaneous events', () => {
    const judge = deskThatKnows(
      ...staleRead.map((each) => ({ ...each, completedAtMicros: each.completedAtMicros })),
    );
    // The violating response is due at the current time but has not happened yet.
    expect(linearizable(ask(judge, 40, 40))).toMatchObject({ unjudged: 'vacuous' });
  });

  it('counts lost acknowledged writes', () => {
    expect(ask(deskThatKnows(...staleRead), 41).lostWrites).toBe(1);
    expect(ask(deskThatKnows(...staleRead), 40).lostWrites).toBe(0);
  });

  it('reports each operation’s linearization point by index', () => {
    const judged = ask(
      deskThatKnows(
        answered('c1#1', put('x', '7'), 10, 20),
        answered('c2#1', get('x'), 30, 40, '7'),
      ),
      100,
    );
    expect([...judged.effectPlaces]).toEqual([0, 1]);
    const [first = 0, second = 0] = judged.effectMicros;
    expect(first).toBeGreaterThanOrEqual(10);
    expect(first).toBeLessThanOrEqual(20);
    expect(second).toBeGreaterThanOrEqual(30);
  });

  it('applies changes and discards outdated operations', () => {
    const judge = deskThatKnows(...staleRead);
    judge.take({
      kind: 'learn',
      run: 1,
      length: 2,
      changes: [{ place: 1, operation: answered('c2#1', get('x'), 30, 40, '7') }],
    });
    expect(linearizable(ask(judge, 41))?.kind).toBe('holds');
    judge.take({ kind: 'learn', run: 1, length: 1, changes: [] });
    expect([...ask(judge, 41).effectPlaces]).toEqual([0]);
  });

  it('rejects an incomplete increment', () => {
    expect(() =>
      new IncrementalHistoryChecker().take({ kind: 'learn', run: 1, length: 2, changes: [] }),
    ).toThrow('missing an operation');
  });

  it('keeps runs apart', () => {
    const judge = deskThatKnows(...staleRead);
    const other = judge.take({ kind: 'judge', run: 2, question: 1, eventCount: 41, nowMicros: 40 });
    expect(other === null ? null : linearizable(other)).toMatchObject({ unjudged: 'vacuous' });
  });

  it('checks nothing once an operation without a single key has been invoked', () => {
    const propose: OperationWithEvents = {
      operation: null,
      invokedAtMicros: 50,
      completedAtMicros: null,
      invokedByEvent: 50,
      completedByEvent: null,
    };
    const judge = deskThatKnows(...staleRead, propose);
    expect(linearizable(ask(judge, 41))?.kind).toBe('violated');
    expect(ask(judge, 51).verdicts.map(({ kind }) => kind)).toEqual(
      ask(judge, 51).verdicts.map(() => 'doesNotApply'),
    );
  });
});
