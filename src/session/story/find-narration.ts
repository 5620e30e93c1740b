import { type InterruptibleTask, loadedExperiments } from '../../narration/index.ts';
import {
  asFreePlay,
  type ComputedNarration,
  computeNarration,
  isStoryMadeFromFreePlay,
} from '../../narration/retelling.ts';
import { findExperiment } from '../../narration/setup.ts';
import { experimentId } from '../../scenario/experiment-id.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/**
 * Scores how well a narration matches a story: one point for each caption at a step's time, and one for each with a
 * step's text.
 */
const countMatches = ({ steps }: ComputedNarration, { captions = [] }: Scenario): number =>
  captions.filter(({ atMicros }) => steps.some((step) => step.atMicros === atMicros)).length +
  captions.filter(({ text }) => steps.some((step) => step.text === text)).length;

/**
 * Narrates a story as the free play that its captions were copied from. A story does not record whether that was an
 * experiment, which has its own scene and answer. If the script begins like an experiment, the narration that matches
 * the captions better is used.
 */
export function* findSourceNarration(
  protocol: Protocol,
  story: Scenario,
): InterruptibleTask<ComputedNarration> {
  const plain = yield* computeNarration(protocol, story);
  const hasOnlyCopies = countMatches(plain, story) === 2 * (story.captions?.length ?? 0);
  if (hasOnlyCopies || !isStoryMadeFromFreePlay(plain, story)) return plain;
  // With an ID that names no experiment, the actions identify it.
  const unnamed = { protocol, scenario: { ...asFreePlay(story), freePlay: { experiment: '' } } };
  for (const each of loadedExperiments(protocol)) {
    yield;
    const found = findExperiment(unnamed, [each]);
    if (found === null) continue;
    const freePlay = { experiment: experimentId(each) };
    const prepared = yield* computeNarration(protocol, { ...story, freePlay });
    // A tie goes to the experiment only if it has several actions. A user can match one action by chance, but not the
    // exact microseconds of several.
    const winsTies = found.run.interventions.filter(({ atMicros }) => atMicros > 0).length > 1;
    if (countMatches(prepared, story) + Number(winsTies) > countMatches(plain, story))
      return { ...prepared, scenario: story };
  }
  return plain;
}
