import { expect, test } from 'vitest';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { sendDefaultWrite } from '../../session/actions/instant-requests.ts';
import { openPlayground } from '../../session/testing/open-playground.ts';
import { nextDefaultWrite } from '../cluster/next-operation.ts';
import { currentCaptionStop } from '../stops/current-stop.ts';

export const appliesTo = isRegistered;

export const tests: SharedTests = ({ id }) => {
  test('Next follows a write to its reply, and Back retraces the stops', async ({ skip }) => {
    const { session, next, run } = await openPlayground(id);
    if (nextDefaultWrite(run()) === null) skip();
    const startMicros = run().nowMicros;
    sendDefaultWrite(undefined, session);
    const replyMicros = () =>
      run().operations.find(({ invokedAtMicros }) => invokedAtMicros === startMicros)
        ?.completedAtMicros ?? Number.POSITIVE_INFINITY;
    const stops = [next()];
    while (run().nowMicros < replyMicros() && stops.length < 60) stops.push(next());
    expect(run().nowMicros).toBe(replyMicros());
    for (const { nowMicros, text } of stops.reverse()) {
      expect(text).toMatch(/^\d+\.\d+ s: \w/);
      expect(run().nowMicros).toBe(nowMicros);
      session.previousMoment();
    }
    expect(run().nowMicros).toBe(startMicros);
  });

  test('Next tells the story of a crash, a partition and a heal in whole sentences', async () => {
    const { session, next, run } = await openPlayground(id);
    const texts: string[] = [];
    const actions = [
      { kind: 'kill', node: 'n1' },
      { kind: 'restart', node: 'n1' },
      { kind: 'partition', groups: [['n2']] },
      { kind: 'heal' },
    ];
    for (const action of actions) {
      session.intervene(action);
      texts.push(currentCaptionStop(run()).text, next().text, next().text);
    }
    expect(texts[0]).toMatch(
      id === 'two-generals'
        ? /^n1.* crashes\. Alone, n2 \w/
        : /^n1.* crashes\. With \d+ of \d+ servers, the cluster \w/,
    );
    expect(
      texts.filter((text) => !/[.?]$/.test(text) || /undefined|NaN|\[object|\.\./.test(text)),
    ).toEqual([]);
    expect(texts.filter((text) => / lost: the /.test(text))).toEqual([]);
  });
};
