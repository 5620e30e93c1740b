import { expect, it } from 'vitest';
import { ViolationPauseTracker } from './violation-stops.ts';

const broken = (id: string, atEvent: number) => ({ id, title: id, atEvent, sentence: 'Broken.' });

it('stops at the earliest violation passed during playback', () => {
  const found = new ViolationPauseTracker().take({}, [broken('b', 30), broken('a', 20)], 10, 40);
  expect(found?.id).toBe('a');
});

it('ignores violations outside the range played', () => {
  const breaks = new ViolationPauseTracker();
  expect(breaks.take({}, [broken('a', 9), broken('b', 40)], 10, 40)).toBeNull();
});

it('stops a run once at each violation', () => {
  const breaks = new ViolationPauseTracker();
  const run = {};
  const found = [broken('a', 20), broken('b', 30)];
  expect(breaks.take(run, found, 10, 40)?.id).toBe('a');
  expect(breaks.take(run, found, 10, 40)?.id).toBe('b');
  expect(breaks.take(run, found, 10, 40)).toBeNull();
  expect(breaks.take({}, found, 10, 40)?.id).toBe('a');
});

it('violations caused by one event share one stop', () => {
  const breaks = new ViolationPauseTracker();
  const run = {};
  const found = [broken('a', 20), broken('b', 20)];
  expect(breaks.take(run, found, 10, 40)?.id).toBe('a');
  expect(breaks.take(run, found, 10, 40)).toBeNull();
});
