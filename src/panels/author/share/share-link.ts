import { withoutSolution } from '../../../course/challenges/without-solution.ts';
import { CourseError, courseLimits, type ItemBlock } from '../../../course/course.ts';
import { formatScript } from '../../../narration/text.ts';
import {
  FREE_PLAY_TITLE,
  hasFreeActions,
  isFreePlay,
  isPrepared,
} from '../../../protocols/free-play.ts';
import { MAXIMUM_LINK_CHARACTERS } from '../../../scenario/links/link.ts';
import { linkFailure } from '../../../scenario/links/link-problem.ts';
import { controls } from '../../../session/page/controls.ts';
import { type Link, type LinkContent, linkTo } from '../../../session/routing/address.ts';
import { shareUrl } from '../../../session/routing/public-site.ts';
import { linkedTab } from '../../../session/routing/shown-view.ts';
import type { RunLocation } from '../../../session/state.ts';
import { session } from '../../../session/store.ts';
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

/** Names plain free play after its first actions, so that a lecture's items can be told apart. Others keep their title. */
const nameActions = (scenario: Scenario): string => {
  if (!hasFreeActions(scenario) || isPrepared(scenario)) return '';
  const actions = formatScript(scenario.script.filter(({ atMicros }) => atMicros > 0));
  const title = `${scenario.title ?? FREE_PLAY_TITLE}: ${actions
    .slice(0, 2)
    .map(({ text }) => text)
    .join('; ')}${actions.length > 2 ? '; …' : ''}`;
  return title.length > courseLimits.titleCharacters ? '' : title;
};

/** Returns the view on screen as an item of a lecture. A table is named after its question. */
export const lectureItem = async (
  start: LinkStart,
  content: LinkContent,
): Promise<Pick<ItemBlock, 'link' | 'title'>> => {
  const place = session.currentPlace();
  if (place === null) throw new Error('No run is open.');
  // An item that names its tab opens as it was saved.
  const view = { ...place.view, tab: linkedTab(session.store.getState().sideView) };
  const title = controls.getState().table?.title || nameActions(place.scenario);
  const link = await shareLink({ ...place, view }, start, content);
  if (link.kind === 'problem') throw new CourseError(link.problem.sentence);
  return { link: link.hash, title };
};
