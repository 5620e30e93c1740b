import { expect, it } from 'vitest';
import { lazy } from '../../kit/protocol/lazy.ts';
import { isRegistered, storiesUnderTest } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { solutionOf } from '../../scenario/stories/run-question.ts';
import { stopsOf } from '../../scenario/stories/story-stops.ts';
import { walkStory } from '../testing/story-walk.ts';
import { isStory } from './story-state.ts';

export const appliesTo = isRegistered;

export const tests: SharedTests = (protocol) => {
  const stories = storiesUnderTest(protocol).filter(({ scenario }) => isStory(scenario));
  const walks = lazy(() => stories.map((entry) => walkStory(protocol, entry)));

  it('has stories', () => {
    expect(stories.length).toBeGreaterThan(0);
  });

  it('reaches every stop by Next and then by Back, and each press changes the view', () => {
    for (const { id, stopCount, forward, backward, views } of walks()) {
      const indexes = Array.from({ length: stopCount }, (_, index) => index);
      expect([...new Set(forward.map(({ index }) => index))], id).toEqual(indexes);
      expect(backward, id).toEqual(indexes.toReversed());
      expect(
        views.filter((view, index) => view === views[index - 1]),
        id,
      ).toEqual([]);
    }
  });

  it('makes claims that are true at their stops', () => {
    const claims = walks().flatMap(({ id, forward }) =>
      forward.flatMap(({ text, claims }) => claims.map((claim) => ({ id, text, ...claim }))),
    );
    expect(claims.filter(({ untrue }) => untrue !== null)).toEqual([]);
    expect(claims.length).toBeGreaterThan(20);
  });

  it('shows a different state at each stop', () => {
    const unchanged = walks().flatMap(({ id, forward }) =>
      forward
        .filter(({ picture }, index) => picture === forward[index - 1]?.picture)
        .map(({ text }) => `${id}: ${text}`),
    );
    expect(unchanged).toEqual([]);
  });

  it('asks questions that the next stop answers with one option, and gives feedback on each', () => {
    for (const { id, scenario } of walks()) {
      const stops = stopsOf(scenario.captions);
      for (const [index, { ask, atMicros }] of stops.entries()) {
        if (ask === null) continue;
        const { option, answer } = solutionOf(protocol, scenario, ask);
        expect(option, `${id}: ${ask.question} The run says ${answer}.`).not.toBeNull();
        const shownAt = stops[index + 1]?.atMicros ?? scenario.untilMicros;
        const asksOf = 'atMicros' in ask.answer ? ask.answer.atMicros : atMicros;
        expect(asksOf, `${id}: ${ask.question}`).toBeLessThanOrEqual(shownAt);
        for (const { reply } of ask.options) expect(reply.length).toBeGreaterThan(10);
      }
    }
  });
};
