import { beforeEach, describe, expect, it } from 'vitest';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import { ConsistencyCheckScheduler, MIN_CHECK_INTERVAL_MILLIS } from './check-scheduler.ts';
import type { HistoryCheckReply, HistoryCheckRequest } from './messages.ts';

const operations: OperationRecord[] = [];
let run = { operations, eventCount: 0, nowMicros: 0 };
let posted: HistoryCheckRequest[] = [];
let told: number[] = [];
let millis = 0;
let timers: { readonly at: number; readonly call: () => void }[] = [];
let follower: ConsistencyCheckScheduler;

beforeEach(() => {
  run = { operations, eventCount: 10, nowMicros: 1_000 };
  posted = [];
  told = [];
  millis = 1_000;
  timers = [];
  follower = new ConsistencyCheckScheduler(7, run, {
    post: (message) => posted.push(message),
    onVerdicts: ({ eventCount }) => told.push(eventCount),
    now: () => millis,
    later: (call, after) => {
      const timer = { at: millis + after, call };
      timers.push(timer);
      return () => {
        timers = timers.filter((each) => each !== timer);
      };
    },
  });
});

const pass = (span: number): void => {
  millis += span;
  const due = timers.filter(({ at }) => at <= millis);
  timers = timers.filter(({ at }) => at > millis);
  for (const { call } of due) call();
};

const questions = () => posted.flatMap((message) => (message.kind === 'judge' ? [message] : []));

const answerLast = (): void => {
  const last = questions().at(-1);
  if (last === undefined) throw new Error('Nothing was asked.');
  const judged: HistoryCheckReply = {
    kind: 'judged',
    run: last.run,
    question: last.question,
    eventCount: last.eventCount,
    verdicts: [],
    lostWrites: 0,
    effectPlaces: new Uint32Array(),
    effectMicros: new Float64Array(),
  };
  follower.answer(judged);
};

const moveTo = (eventCount: number, isPlaying: boolean): void => {
  run.eventCount = eventCount;
  follower.checkIfDue(isPlaying);
};

describe('a run in a long seek', () => {
  it('is not checked, even when an answer arrives, until the seek has ended', () => {
    follower.checkIfDue(true);
    run.eventCount = 500;
    follower.suspend();
    answerLast();
    pass(10 * MIN_CHECK_INTERVAL_MILLIS);
    expect(questions()).toHaveLength(1);
    moveTo(900, false);
    expect(questions().at(-1)).toMatchObject({ eventCount: 900 });
  });
});

describe('a paused run', () => {
  it('is checked immediately, and not again until something changes', () => {
    follower.checkIfDue(false);
    expect(questions()).toMatchObject([{ eventCount: 10, nowMicros: 1_000 }]);
    answerLast();
    follower.checkIfDue(false);
    expect(questions()).toHaveLength(1);
    expect(told).toEqual([10]);
  });

  it('is checked again after every seek, including backwards', () => {
    follower.checkIfDue(false);
    answerLast();
    moveTo(4, false);
    answerLast();
    expect(told).toEqual([10, 4]);
  });
});

describe('a playing run', () => {
  it('is checked a few times per second', () => {
    follower.checkIfDue(true);
    answerLast();
    moveTo(11, true);
    moveTo(12, true);
    expect(questions()).toHaveLength(1);
    pass(MIN_CHECK_INTERVAL_MILLIS);
    expect(questions().map(({ eventCount }) => eventCount)).toEqual([10, 12]);
  });

  it('is checked immediately when it is paused', () => {
    follower.checkIfDue(true);
    answerLast();
    moveTo(11, true);
    moveTo(11, false);
    expect(questions()).toHaveLength(2);
    pass(MIN_CHECK_INTERVAL_MILLIS);
    expect(questions()).toHaveLength(2);
  });
});

describe('a slow checker', () => {
  it('gets one request at a time, and then the latest', () => {
    follower.checkIfDue(false);
    moveTo(11, false);
    moveTo(12, false);
    expect(questions()).toHaveLength(1);
    answerLast();
    expect(questions().map(({ eventCount }) => eventCount)).toEqual([10, 12]);
  });

  it('is ignored about a time that is no longer in the past', () => {
    follower.checkIfDue(false);
    moveTo(4, false);
    answerLast();
    expect(told).toEqual([]);
    answerLast();
    expect(told).toEqual([4]);
  });

  it('is ignored after the scheduler ends', () => {
    follower.checkIfDue(false);
    follower.end();
    answerLast();
    expect(told).toEqual([]);
    expect(posted.at(-1)).toEqual({ kind: 'forget', run: 7 });
  });
});
