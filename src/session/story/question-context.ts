import { withAwaitedActionsUntil } from '../../scenario/stories/pending-stops.ts';
import type { StoryStop } from '../../scenario/stories/story-stops.ts';
import { isChanged } from '../../sim/changes/changes.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import type { Prediction, Scenario } from '../../sim/scenario/scenario.ts';
import {
  algorithmChangeOf,
  captionInRun,
  type QuestionContext,
  withChangedAlgorithmPrefix,
} from './changed-story.ts';
import { storyStopsIn } from './story-state.ts';

/**
 * Returns the run that answers a story's question, and how to word the question. A library story's questions describe
 * the original run, so that run gives the answer. If the changed run differs before the outcome is shown, the question
 * gets a prefix such as "With the rule on:".
 */
export const questionContextOf = (
  story: Pick<Run, 'protocol' | 'scenario'>,
  ask: Prediction,
): QuestionContext => {
  const own: QuestionContext = { scenario: story.scenario, qualify: (text) => text };
  const change = algorithmChangeOf(story);
  const index = change?.written.findIndex((stop) => stop.ask?.question === ask.question) ?? -1;
  if (change === null || index < 0) return own;
  // Whether a property holds depends on the whole run.
  const outcome = ask.answer.kind === 'holds' ? undefined : change.written[index + 1];
  const isUnchanged = outcome !== undefined && outcome.atMicros < change.partedMicros;
  return {
    scenario: change.played,
    qualify: isUnchanged ? own.qualify : (text) => withChangedAlgorithmPrefix(story.scenario, text),
  };
};

/** Lists a story's stops with the captions that the page shows at them. */
export const shownStopsOf = (protocol: Protocol, scenario: Scenario): readonly StoryStop[] => {
  const stops = storyStopsIn(scenario);
  if (!scenario.rulesOff?.length && !isChanged(scenario)) return stops;
  const run = Run.start(
    protocol,
    withAwaitedActionsUntil(protocol, scenario, stops.at(-1)?.atMicros ?? 0),
  );
  return stops.map((stop) => {
    run.advanceTo(stop.atMicros);
    return captionInRun(run, stop);
  });
};
