import { expect, it } from 'vitest';
import { pbft } from '../../../protocols/pbft/index.ts';
import { openFreePlay } from '../../../session/testing/open-free-play.ts';
import { captionBandContentOf } from './band-content.ts';

it('tells a violation at which a story opens between two stops', async () => {
  const { scenario } = [...pbft.scenarios, ...pbft.ruleScenarios()].find((each) =>
    each.scenario.captions?.some(({ text }) => text.includes('reused sequence number 1')),
  );
  const { run, session, settle } = await openFreePlay(pbft);
  session.open(pbft, scenario, scenario.untilMicros, { isPausePressed: true });
  settle();
  const { atMicros, monitor, violation } = run().broken.at(-1);
  session.open(pbft, scenario, atMicros, { isPausePressed: true });
  settle();
  expect(captionBandContentOf(session.store.getState()).text).toBe(
    `“${monitor.title}” is violated. ${violation.sentence}`,
  );
});
