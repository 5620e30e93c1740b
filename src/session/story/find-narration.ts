import { loadedExperiments, type Task } from '../../narration/index.ts';
import { asFreePlay, isEditedRun, type Narration, narrate } from '../../narration/retelling.ts';
import { findExperiment } from '../../narration/setup.ts';
import { experimentId } from '../../scenario/experiment-id.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/** Counts the captions that lie on a step, and again those that have its words. */
const countMatches = ({ steps }: Narration, { captions = [] }: Scenario): number =>
  captions.filter(({ atMicros }) => steps.some((step) => step.atMicros === atMicros)).length +
  captions.filter(({ text }) => steps.some((step) => step.text === text)).length;

/**
 * Narrates a story as the free play that its captions were copied from. A story does not say whether that was an
 * experiment, which has a scene and an answer of its own. If its script begins like one, the closer narration wins.
 */
export function* findNarration(protocol: Protocol, story: Scenario): Task<Narration> {
  const plain = yield* narrate(protocol, story);
  const hasOnlyCopies = countMatches(plain, story) === 2 * (story.captions?.length ?? 0);
  if (hasOnlyCopies || !isEditedRun(plain, story)) return plain;
  // With an ID that names no experiment, the actions identify it.
  const unnamed = { protocol, scenario: { ...asFreePlay(story), freePlay: { experiment: '' } } };
  for (const each of loadedExperiments(protocol)) {
    yield;
    const found = findExperiment(unnamed, [each]);
    if (found === null) continue;
    const freePlay = { experiment: experimentId(each) };
    const prepared = yield* narrate(protocol, { ...story, freePlay });
    // Anyone can crash the leader as free play opens, but nobody hits the microseconds of several actions by hand.
    const winsTies = found.run.interventions.filter(({ atMicros }) => atMicros > 0).length > 1;
    if (countMatches(prepared, story) + Number(winsTies) > countMatches(plain, story))
      return { ...prepared, scenario: story };
  }
  return plain;
}
