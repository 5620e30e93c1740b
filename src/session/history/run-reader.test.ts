import { describe, expect, it } from 'vitest';
import { raft } from '../../protocols/raft/index.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { Run } from '../../sim/run/run.ts';
import type { DerivedEventIndex } from './run-reader.ts';
import { eventDispatcherOf } from './run-reader.ts';

/** Records the indices of the events that it receives. */
class Indices implements DerivedEventIndex {
  readonly known: number[] = [];

  get eventCount(): number {
    return this.known.length;
  }

  take({ index }: EventRecord): void {
    this.known.push(index);
  }

  truncate(eventCount: number): void {
    this.known.length = eventCount;
  }

  observe(record: EventRecord): void {
    this.take(record);
  }
}

const begin = () => new Indices();
const beginLater = () => new Indices();

const start = (): Run => {
  const run = Run.start(raft, {
    protocol: 'raft',
    seed: 1,
    nodes: 3,
    clients: [],
    script: [],
    untilMicros: 2_000_000,
  });
  run.advanceTo(1_000_000);
  return run;
};

const upTo = (count: number): readonly number[] => [...Array(count).keys()];

describe('the reader of a run', () => {
  it('feeds each event once to every index, including one added later', () => {
    const run = start();
    const reader = eventDispatcherOf(run);
    const first = reader.eventIndex(begin);
    expect(reader.read(3)).toBe(false);
    expect(first.known).toEqual([0, 1, 2]);
    const later = reader.eventIndex(beginLater);
    while (!reader.read(3));
    expect(first.known).toEqual(upTo(run.records.length));
    expect(later.known).toEqual(first.known);
    expect(eventDispatcherOf(run).eventIndex(begin)).toBe(first);
  });

  it('discards events invalidated by a change in the past', () => {
    const run = start();
    const reader = eventDispatcherOf(run);
    const eventIndex = reader.eventIndex(begin);
    while (!reader.read(100));
    run.seekTo(500_000);
    run.intervene({ kind: 'kill', node: 'n1' });
    reader.read(0);
    expect(eventIndex.eventCount).toBeLessThan(run.records.length);
    while (!reader.read(100));
    expect(eventIndex.known).toEqual(upTo(run.records.length));
  });

  it('feeds observers only the events up to the current time', () => {
    const run = start();
    const told = () => {
      for (;;) {
        const observer = eventDispatcherOf(run).observe(begin, 2, 5);
        if (observer !== null) return observer.known;
      }
    };
    expect(told()).toEqual(upTo(run.eventCount).slice(2));
    run.seekTo(400_000);
    expect(told()).toEqual(upTo(run.eventCount).slice(2));
  });
});
