import { expect, test } from 'vitest';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { writeNow } from '../actions/commands.ts';
import { nextWrite } from '../actions/next-operation.ts';
import { openPlayground } from '../testing/open-playground.ts';

export const appliesTo = isRegistered;

export const tests: SharedTests = ({ id }) => {
  test('Next follows a write to its reply, and Back retraces the stops', async ({ skip }) => {
    const { session, next, run } = await openPlayground(id);
    if (nextWrite(run()) === null) skip();
    const startMicros = run().nowMicros;
    writeNow(undefined, session);
    const replyMicros = () =>
      run().operations.find(({ invokedAtMicros }) => invokedAtMicros === startMicros)
        ?.completedAtMicros ?? Number.POSITIVE_INFINITY;
    const stops = [next()];
    while (run().nowMicros < replyMicros() && stops.length < 60) stops.push(next());
    expect(run().nowMicros).toBe(replyMicros());
    expect(stops.length).toBeGreaterThan(1);
    for (const { nowMicros, text } of stops.reverse()) {
      expect(text).toMatch(/^\d+\.\d+ s: \w/);
      expect(run().nowMicros).toBe(nowMicros);
      session.previousMoment();
    }
    expect(run().nowMicros).toBe(startMicros);
  });

  test('Next moves on after a crash, unless no message is ever sent to the node', async () => {
    const { session, next, run } = await openPlayground(id);
    session.intervene({ kind: 'kill', node: 'n1' });
    const { nowMicros, eventCount } = run();
    const hasMoved = next().nowMicros > nowMicros;
    const later = [...run().records.between(eventCount, Number.POSITIVE_INFINITY)];
    expect(hasMoved || later.every(({ kind }) => kind !== 'lost')).toBe(true);
  });
};
