import { expect, test } from 'vitest';
import { happenedBefore } from '../../../check/run/logical-clocks.ts';
import { runTwoWrites } from './stamped-run.ts';

test.each([
  [90, false],
  [130, true],
])('a second write at %i ms is ordered after the first: %s', async (startMillis, isOrdered) => {
  const { events } = await runTwoWrites(startMillis, 'vector');
  const byName = new Map(events.map((event) => [event.name, event]));
  expect(byName.size).toBe(events.length);
  expect(happenedBefore(byName.get('c1 sends x=1'), byName.get('n2 executes x=2'))).toBe(isOrdered);
});
