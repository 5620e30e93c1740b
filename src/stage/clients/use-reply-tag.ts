import { useLayoutEffect, useState } from 'react';
import type { MisleadingReplyTag } from '../../narration/results.ts';
import { useDeferredStoreView, useSession } from '../../session/store.ts';
import { useIsNearQuestion } from '../../session/story/use-is-near-question.ts';
import type { NodeId, OperationId } from '../../sim/data/identifiers.ts';
import { stageViewModelOf } from '../use-stage.ts';
import { shownReplyTags, tagUnlessViolationRepeatsIt } from './shown-tags.ts';

/** How often the tag is updated during Play. Judging the requests on every frame would slow playback. */
const PLAYING_INTERVAL_MILLIS = 250;

/**
 * Returns the tag that judges an answered request, such as "stale" or "lost". It is withheld near a question, whose
 * answer it could give away.
 */
export const useReplyTag = (
  client: NodeId,
  request: OperationId | null,
): MisleadingReplyTag | undefined => {
  const store = useDeferredStoreView();
  const [tag, setTag] = useState<MisleadingReplyTag>();
  useLayoutEffect(() => {
    if (request === null) return;
    let timer = 0;
    const update = (): void => {
      window.clearTimeout(timer);
      timer = 0;
      const state = store.getState();
      const view = state.pendingSeek === null ? stageViewModelOf(state) : null;
      setTag(state.run && view ? shownReplyTags(state.run, view).get(request) : undefined);
    };
    const schedule = (): void => {
      if (store.getState().mode === 'paused') update();
      else timer ||= window.setTimeout(update, PLAYING_INTERVAL_MILLIS);
    };
    const unsubscribe = store.subscribe((state, before) => {
      const parts = ['run', 'revision', 'mode', 'pendingSeek'] as const;
      if (parts.some((part) => state[part] !== before[part])) schedule();
    });
    schedule();
    return () => {
      unsubscribe();
      setTag(undefined);
      window.clearTimeout(timer);
    };
  }, [store, request]);
  const harm = useSession((state) => state.harm);
  return useIsNearQuestion() ? undefined : tagUnlessViolationRepeatsIt(tag, client, harm);
};
