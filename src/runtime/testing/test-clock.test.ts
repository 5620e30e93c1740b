import { expect, it, vi } from 'vitest';
import { readClock } from '../clock.ts';
import { fakeTimersAndClock, stopClock, tickClock } from './test-clock.ts';

it.each([1, 2])('stands still at the start of test %i, whatever the last one did', async () => {
  await new Promise((resolve) => setTimeout(resolve, 5));
  expect(readClock()).toBe(0);
  tickClock(10);
});

it('advances with each reading until it is stopped', () => {
  tickClock(10);
  expect([readClock(), readClock()]).toEqual([10, 20]);
  stopClock(25);
  expect([readClock(), readClock()]).toEqual([25, 25]);
});

it('follows fake timers, and stays where they left it', () => {
  fakeTimersAndClock();
  vi.advanceTimersByTime(300);
  expect(readClock()).toBe(300);
  vi.useRealTimers();
  expect(readClock()).toBe(300);
});
