import { useEffect } from 'react';
import { pageSession, useSession } from '../../../session/store.ts';
import { storyNavigation } from '../../../session/story/story.ts';
import { isStory, stopBefore } from '../../../session/story/story-state.ts';
import { whenIdle } from '../../../ui/when-idle.ts';
import { useAsyncAction } from '../../common/use-async.ts';

/**
 * Returns whether the story's commentary is needed now. It is not needed while a story with all rules on is paused at
 * its first stop, which can be drawn before the checkers are downloaded.
 */
const isUrgent = (): boolean => {
  const { mode, run } = pageSession.store.getState();
  return Boolean(run && (run.scenario.rulesOff?.length || mode !== 'paused' || stopBefore(run)));
};

/** Loads the open story's commentary when it is needed, or when the page is idle. */
export const useStoryCommentary = (): void => {
  const scenario = useSession(({ run }) => (run && isStory(run.scenario) ? run.scenario : null));
  const { run, cancel } = useAsyncAction();
  useEffect(() => {
    if (scenario === null) return;
    // Watch the store directly, because a second press of Next can come before React has rendered the first.
    const unsubscribe = pageSession.store.subscribe(() => isUrgent() && load());
    const stopWaiting = (): void => {
      unsubscribe();
      cancel();
    };
    const load = (): void => {
      stopWaiting();
      void storyNavigation.loadCommentary();
    };
    if (isUrgent()) load();
    else run(whenIdle, load);
    return stopWaiting;
  }, [scenario, run, cancel]);
};
