/* The page's clock in unit tests. It stands still, so no time budget runs out, unless a test calls one of these. */
import { onTestFinished, vi } from 'vitest';
import { type Clock, clockSource, readClock } from '../clock.ts';

const setClock = (clock: Clock): void => {
  clockSource.read = clock;
};

/** Stops the clock at a time, by default the one that it shows. */
export const stopClock = (millis: number = readClock()): void => setClock(() => millis);

/** Makes the clock advance whenever it is read, as on a slow computer, until the test ends. */
export const tickClock = (millisPerReading: number): void => {
  let millis = readClock();
  setClock(() => {
    millis += millisPerReading;
    return millis;
  });
};

/** Installs Vitest's fake timers until the test ends. Advancing them moves the clock too. */
export const fakeTimersAndClock = (options?: Parameters<typeof vi.useFakeTimers>[0]): void => {
  vi.useFakeTimers(options);
  onTestFinished(() => void vi.useRealTimers());
  let millis = readClock();
  const origin = Number(vi.getMockedSystemTime()) - millis;
  setClock(() => {
    if (vi.isFakeTimers()) millis = Number(vi.getMockedSystemTime()) - origin;
    return millis;
  });
};
