import { expect, test } from 'vitest';
import { raft } from '../../protocols/raft/index.ts';
import type { Run } from '../../sim/run/run.ts';
import { createSession } from '../store.ts';
import { indexVisibleEventsFirst, visibleHistoryOf } from './recent-history.ts';
import { type RunHistory, runHistoryOf } from './run-history.ts';
import { intervalSummariesOf } from './summaries.ts';

const END_MICROS = 120_000_000;

const openAtEnd = (): Run => {
  const session = createSession();
  const script = [
    { atMicros: 2_000_000, intervention: { kind: 'kill', node: 'leader' } },
    { atMicros: END_MICROS - 900_000, intervention: { kind: 'kill', node: 'leader' } },
  ] as const;
  session.open(
    raft,
    { protocol: 'raft', seed: 1, nodes: 5, clients: [], script, untilMicros: END_MICROS },
    END_MICROS,
    { isPausePressed: true },
  );
  while (session.store.getState().pendingSeek !== null) session.frame(16);
  return session.playback.theRun();
};

const expectExactCounts = (run: Run, eventCount: number): void => {
  const expected: Record<string, number> = {};
  for (const { sent } of run.records.between(0, eventCount)) {
    for (const { message } of sent) expected[message.type] = (expected[message.type] ?? 0) + 1;
  }
  const counts = intervalSummariesOf(run).messageCounts(eventCount);
  expect(Object.fromEntries(counts.map(({ kind, count }) => [kind, count]))).toEqual(expected);
};

test('message counts are exact as soon as a seek arrives, and after a change in the past', () => {
  const run = openAtEnd();
  for (const eventCount of [0, 1_005, 2_500, run.eventCount]) expectExactCounts(run, eventCount);
  run.seekToEvent(2_500);
  run.intervene({ kind: 'kill', node: 'leader' });
  run.advanceTo(END_MICROS);
  intervalSummariesOf(run).update(Number.POSITIVE_INFINITY);
  expectExactCounts(run, run.eventCount);
});

test('the end of a long run is drawn from a summary exactly as from the full history', () => {
  const run = openAtEnd();
  const fromMicros = END_MICROS - 1_000_000;
  const lastSecond = ({ moments, keyMoments, messages, lifelines }: RunHistory) => ({
    moments: moments.filter((event) => (run.events.atMicrosOf(event) ?? 0) >= fromMicros),
    keyMoments: keyMoments.filter(({ atMicros }) => atMicros >= fromMicros),
    messages: Array.from({ length: 50 }, (_, back) => messages.row(messages.length - 1 - back)),
    nodes: run.world.nodeIds.map((id) => ({
      ...lifelines.latest(id),
      fromEvent: 0,
      fromMicros: 0,
    })),
  });
  indexVisibleEventsFirst(run, 3_000);
  const recent = lastSecond(visibleHistoryOf(run));
  expect(runHistoryOf(run).eventCount).toBe(0);
  expect(recent.moments.length).toBeGreaterThan(2);
  while (!indexVisibleEventsFirst(run, 3_000));
  expect(visibleHistoryOf(run)).toBe(runHistoryOf(run));
  expect(recent).toEqual(lastSecond(runHistoryOf(run)));
});
