import { withoutSolution } from '../../../course/challenges/without-solution.ts';
import { isFreePlay } from '../../../protocols/free-play.ts';
import { MAXIMUM_LINK_CHARACTERS } from '../../../scenario/links/link.ts';
import { linkFailure } from '../../../scenario/links/link-problem.ts';
import { type Link, type LinkContent, linkTo } from '../../../session/routing/address.ts';
import { shareUrl } from '../../../session/routing/public-site.ts';
import type { RunLocation } from '../../../session/state.ts';
import { firstStopMicros, isStory } from '../../../session/story/story-state.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';

/** Where a shared link opens. */
export type LinkStart = 'moment' | 'start' | 'challenge';

/** Chooses a start that does not give away a story's ending or a challenge's solution. */
export const defaultLinkStart = (scenario: Scenario | undefined): LinkStart => {
  if (scenario?.captions?.some(({ ask }) => ask !== undefined)) return 'start';
  if (scenario?.challenge !== undefined) return 'challenge';
  return scenario && isStory(scenario) ? 'start' : 'moment';
};

/** Returns the place to share. A story starts at its first stop, and free play at its first action. */
export const placeAt = (place: RunLocation, start: LinkStart): RunLocation => {
  if (start === 'moment') return place;
  const scenario = withoutSolution(place.scenario);
  const action = isFreePlay(scenario)
    ? scenario.script.find(({ atMicros }) => atMicros > 0)
    : undefined;
  return {
    ...place,
    scenario,
    atMicros: firstStopMicros(scenario) ?? action?.atMicros ?? 0,
    eventCount: null,
  };
};

/** Makes the link to share. Only a link to a moment contains a challenge's stored solution. */
export const shareLink = async (
  place: RunLocation,
  start: LinkStart,
  content: LinkContent,
): Promise<Link> => {
  const scenario = withoutSolution(place.scenario);
  if (start === 'moment') return linkTo(place, content);
  if (start === 'start' || scenario.challenge === undefined)
    return linkTo(placeAt(place, start), 'branch');
  const { challengeAddress } = await import('../../../course/challenges/address.ts');
  const hash = challengeAddress(scenario, [], place.protocol.revision);
  return hash.length > MAXIMUM_LINK_CHARACTERS
    ? linkFailure('too-large', 'This challenge is too large for a link. Share it as a file.')
    : { kind: 'link', hash, url: shareUrl(hash) };
};
