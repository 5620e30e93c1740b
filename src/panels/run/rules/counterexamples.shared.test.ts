import { expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import { formatViolation } from '../../../narration/text.ts';
import type { SharedTests } from '../../../protocols/testing/every-folder/shared-runs.ts';
import { stopsOf } from '../../../scenario/stories/story-stops.ts';
import { pageSession } from '../../../session/store.ts';
import { withComputedStops } from '../../../session/story/added-stops.ts';
import { storyNavigation } from '../../../session/story/story.ts';
import { propertyNameOf } from '../../../session/verdicts/criteria.ts';
import { withoutAssumption } from '../../../sim/protocol/assumptions.ts';
import { captionBandContentOf } from '../story/band-content.ts';
import { playRuleCounterexample } from './see-rule-break.ts';

const REMEDY =
  'Word the deciding step in the protocol’s teaching/without-rule.json, and measure again. See "Adding a rule" in src/protocols/README.md';

const MAX_STOPS = 40;

const look = () => ({
  ...captionBandContentOf(pageSession.store.getState()),
  atMicros: pageSession.playback.theRun().nowMicros,
});

/** Presses Next to the end, without letting a frame pass. */
const hurry = () => {
  const seen = [look()];
  while (look().kind === 'stop' && seen.length < MAX_STOPS) {
    const { atMicros } = look();
    storyNavigation.next();
    if (look().atMicros === atMicros) storyNavigation.next();
    seen.push(look());
  }
  return seen;
};

export const appliesTo = ({ rules }) => rules.length > 0;

export const tests: SharedTests = (protocol) => {
  const entries = protocol.ruleScenarios();

  it.each(entries)(
    'tells the deciding step without $rule, and then what breaks, once',
    async (entry) => {
      playRuleCounterexample(protocol, entry);
      await storyNavigation.loadCommentary();
      if (look().isAtStop) expect(pageSession.playback.player.getSnapshot().value).toBe('waiting');
      const seen = hurry();
      const run = pageSession.playback.theRun();
      const [verdict] = judgeRun(run, { properties: [entry.breaks] });
      const { atMicros, sentence, status, title } = verdict;
      const written = stopsOf(run.scenario.captions);
      const told = seen.map(({ text }) => text).join(' ');
      const failure =
        status === 'violated'
          ? formatViolation(propertyNameOf(verdict), withoutAssumption(sentence))
          : title;
      const [before, ...after] = told.split(failure.slice(1));
      expect(after).toHaveLength(1);
      expect(before, REMEDY).toContain('Without the rule, ');
      expect(told).not.toContain('The guarantee does not apply');
      expect(told, REMEDY).not.toMatch(/This setup allows that|would not do that here/);
      const announced = withComputedStops(run, written).filter(({ pausesPlay }) => pausesPlay);
      expect(announced.length).toBeLessThanOrEqual(2);
      const positions = seen.flatMap(({ position }) => (position >= 0 ? position : []));
      expect(positions).toEqual([...positions.keys()]);
      expect(seen.at(-1)).toMatchObject({ kind: 'end', count: positions.length, hasRuleOff: true });
      expect([0, ...seen.map((each) => each.atMicros)]).toEqual(
        expect.arrayContaining([atMicros ?? 0, ...written.map((each) => each.atMicros)]),
      );
      for (const stop of seen.filter(({ position }) => position >= 0).reverse()) {
        if (stop.isAtStop) expect(stop.text).toBe(written[stop.index].text);
        storyNavigation.back();
        expect(look()).toEqual(stop);
      }
    },
  );
};
