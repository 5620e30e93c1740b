import { secondClusterOf } from '../branches/branches.ts';
import { firstActionMicrosOf } from '../lecture/beginning.ts';
import type { RunMoment } from '../state.ts';
import type { Session } from '../store.ts';
import { isStory } from '../story/story-state.ts';

/**
 * Stores the run that a link has just opened as `sharedRun`, if its sender acted in it, so that the reader can watch it
 * from the start. A story is not stored, since it has its own steps.
 */
export const rememberSharedRun = (session: Session, moment: RunMoment): void => {
  const place = session.currentPlace();
  if (place === null || isStory(place.scenario)) return;
  const beginnings = [place, secondClusterOf(place.tree)].flatMap((each) =>
    each?.scenario.script.length ? (firstActionMicrosOf(each, moment.atMicros) ?? []) : [],
  );
  if (beginnings.length > 0)
    session.store.setState({
      sharedRun: { ...place, ...moment, startMicros: Math.min(...beginnings) },
    });
};
