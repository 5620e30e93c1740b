import { partnerOf } from '../branches/branches.ts';
import { beginningOf } from '../lecture/beginning.ts';
import type { Moment } from '../state.ts';
import type { Session } from '../store.ts';
import { isStory } from '../story/story-state.ts';

/** Keeps the run that a link has just opened at a moment, if its sender acted in it. A story has its own steps. */
export const rememberSharedRun = (own: Session, moment: Moment): void => {
  const place = own.currentPlace();
  if (place === null || isStory(place.scenario)) return;
  const beginnings = [place, partnerOf(place.tree)].flatMap((each) =>
    each?.scenario.script.length ? (beginningOf(each, moment.atMicros) ?? []) : [],
  );
  if (beginnings.length > 0)
    own.store.setState({
      sharedRun: { ...place, ...moment, startMicros: Math.min(...beginnings) },
    });
};
