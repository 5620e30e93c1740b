import { counterexampleOf } from '../../scenario/stories/counterexample.ts';
import { stopsOf } from '../../scenario/stories/story-stops.ts';
import type { RuleScenario } from '../../sim/protocol/parts/teaching.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Caption } from '../../sim/scenario/scenario.ts';
import { shownStopsOf } from './question-context.ts';

/**
 * Takes a rule's story, whose captions were written with the rule on, and returns the captions that are still true with
 * the rule off.
 */
export const listCaptionsTrueWithoutRule = (
  protocol: Protocol,
  entry: RuleScenario,
): readonly Caption[] => {
  const bare = counterexampleOf(protocol, entry);
  const { captions = [] } = entry.scenario;
  if (bare.captions) return [];
  const shown = shownStopsOf(protocol, { ...bare, captions });
  return stopsOf(captions)
    .filter(({ awaits, text }, index) => !awaits && shown[index]?.text === text)
    .map(({ atMicros, text }) => ({ atMicros, text }));
};
