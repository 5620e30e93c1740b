import { withoutSolution } from '../../../course/challenges/without-solution.ts';
import { isFreePlay } from '../../../protocols/free-play.ts';
import { MAXIMUM_LINK_CHARACTERS } from '../../../scenario/links/link.ts';
import { linkFailure } from '../../../scenario/links/link-problem.ts';
import { currentBranch } from '../../../session/branches/branches.ts';
import { type LinkOrError, linkToLocation } from '../../../session/routing/address.ts';
import { shareUrl } from '../../../session/routing/public-site.ts';
import {
  type SharedView,
  sharedViewForFormat,
  treeWithOnlyBranch,
} from '../../../session/routing/shared-view.ts';
import { firstStopMicros, isStory } from '../../../session/story/story-state.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';

/** Where a shared link opens: at the current moment, at the start of the run, or as a challenge to play. */
export type LinkStartPoint = 'moment' | 'start' | 'challenge';

/** Chooses a start that does not give away a story's ending or a challenge's solution. */
export const defaultLinkStart = (scenario: Scenario | undefined): LinkStartPoint => {
  if (scenario?.captions?.some(({ ask }) => ask !== undefined)) return 'start';
  if (scenario?.challenge !== undefined) return 'challenge';
  return scenario && isStory(scenario) ? 'start' : 'moment';
};

/**
 * Returns the view that a link with this `start` opens. Unless `start` is 'moment', it has only the current branch and
 * no challenge solution, and is at a story's first stop or at free play's first action.
 */
export const runLocationToShare = (place: SharedView, start: LinkStartPoint): SharedView => {
  if (start === 'moment') return place;
  const scenario = withoutSolution(place.scenario);
  const action = isFreePlay(scenario)
    ? scenario.script.find(({ atMicros }) => atMicros > 0)
    : undefined;
  return {
    ...sharedViewForFormat('fromStart', place),
    scenario,
    tree: treeWithOnlyBranch({ ...currentBranch(place.tree), scenario }),
    atMicros: firstStopMicros(scenario) ?? action?.atMicros ?? 0,
    eventCount: null,
  };
};

/** Makes the link to share. Only a link to a moment contains a challenge's stored solution. */
export const createShareLink = async (
  place: SharedView,
  start: LinkStartPoint,
): Promise<LinkOrError> => {
  const scenario = withoutSolution(place.scenario);
  if (start !== 'challenge' || scenario.challenge === undefined)
    return linkToLocation(runLocationToShare(place, start));
  const { challengeAddress } = await import('../../../course/challenges/address.ts');
  const hash = challengeAddress(scenario, [], place.protocol.revision);
  return hash.length > MAXIMUM_LINK_CHARACTERS
    ? linkFailure('too-large', 'This challenge is too large for a link. Share it as a file.')
    : { kind: 'link', hash, url: shareUrl(hash) };
};
