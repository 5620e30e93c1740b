import { useEffect, useState } from 'react';
import { useCourseContext } from '../../../session/course/context.ts';
import type { Workbench, WorkbenchState } from '../../../session/design/workbench.ts';
import { viewExit } from '../../../session/page/step-key.ts';
import { useViewKeys } from '../../common/use-view-keys.ts';
import { watchingHandlers } from './WatchedStage.tsx';

/**
 * Takes the page's keys. Forward plays each design's failure once, before it leaves for a slide that may have the
 * solution. Returns whether a press is waiting for the verdicts.
 */
export const useRemote = (
  workbench: Workbench,
  { draft: { design }, watched }: WorkbenchState,
  isJudging: boolean,
  watchFailure: (() => void) | undefined,
): boolean => {
  // A class that comes back from the next slide has seen the failure.
  const [seen, setSeen] = useState(useCourseContext.getState().isReturning ? design : undefined);
  const [pressedAt, setPressedAt] = useState<typeof design>();
  if (watched && seen !== design) setSeen(design);
  const isWaiting = pressedAt === design && !watched;
  const next = (): void => {
    const exit = viewExit();
    const mustShow = seen !== design || !exit;
    const mustWait = mustShow && isJudging;
    setPressedAt(mustWait ? design : undefined);
    if (mustWait) return;
    if (mustShow && watchFailure) watchFailure();
    else exit?.('next');
  };
  useEffect(() => {
    if (pressedAt && !isWaiting) setPressedAt(undefined);
    else if (isWaiting && !isJudging) next();
  });
  useViewKeys({
    handlers: watched
      ? watchingHandlers(watched, workbench.stopWatching)
      : { undo: workbench.undo, next, back: () => viewExit()?.('back') },
  });
  return isWaiting;
};
