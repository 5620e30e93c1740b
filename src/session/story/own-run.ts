import { isFreePlay } from '../../protocols/free-play.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Run } from '../../sim/run/run.ts';
import { findStory } from '../../sim/scenario/origin.ts';
import { isStory } from './story-state.ts';

/**
 * Returns true if a run has actions other than those of a library scenario. This includes such a run that its author
 * has captioned.
 */
export const hasUserActions = ({
  protocol,
  scenario,
}: Pick<Run, 'protocol' | 'scenario'>): boolean => {
  const listed = isFreePlay(scenario) ? undefined : findStory(protocol.scenarios, scenario);
  if (listed === undefined) return scenario.script.some(({ atMicros }) => atMicros > 0);
  return !isStory(scenario) && !isSameValue(scenario.script, listed.scenario.script);
};
