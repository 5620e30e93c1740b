import { expect } from 'vitest';
import { firstSentenceOf } from '../../narration/model/claim.ts';
import type { NarrationStop } from '../../narration/model/stop.ts';
import { headlineOf } from '../../narration/results.ts';
import type { Run } from '../../sim/run/run.ts';

/** Checks that an ending begins with any failed request, closes with its reason, and blames only a request's own messages. */
export const checkEndingReason = (stop: NarrationStop<'ending'>, run: Run): void => {
  const { claims, messageFault, recap } = stop.ending;
  if (messageFault === undefined) return;
  const headline = headlineOf(stop);
  expect(headline.endsWith(messageFault.recollection), headline).toBe(true);
  expect(messageFault.messages.length > 0).toBe(messageFault.kind === 'messages');
  const failed = claims.filter(({ request }) => request && request.outcome !== 'ok');
  if (failed.length > 0 && !recap)
    expect(
      failed.some((each) => headline.startsWith(firstSentenceOf(each))),
      headline,
    ).toBe(true);
  if (
    run.interventions.findLast(({ index }) => index <= stop.event)?.entry.intervention.kind !==
    'operation'
  )
    return;
  for (const { diesAtMicros, operation, sentAtMicros } of messageFault.messages) {
    const request = claims.find((each) => each.request?.id === operation)?.request;
    expect(request, headline).toBeDefined();
    expect(diesAtMicros ?? sentAtMicros).toBeLessThan(request?.completedAtMicros ?? stop.atMicros);
  }
};
