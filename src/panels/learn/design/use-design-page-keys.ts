import { useEffect, useState } from 'react';
import { useCourseContext } from '../../../session/course/context.ts';
import type { DesignWorkbench, DesignWorkbenchState } from '../../../session/design/workbench.ts';
import { exitBeyondViewSteps } from '../../../session/page/step-key.ts';
import { useViewKeys } from '../../common/use-view-keys.ts';
import { watchedRunKeyHandlers } from './DesignRunStage.tsx';

/**
 * Handles the keyboard and a presenter's remote on a design problem's page. Next first plays the current design's
 * failing run once, and only then goes to the next slide, which may show the solution. Returns whether a press of Next
 * is waiting for the design's verdicts.
 */
export const useDesignPageKeys = (
  workbench: DesignWorkbench,
  { draft: { design }, watched }: DesignWorkbenchState,
  isJudging: boolean,
  watchFailure: (() => void) | undefined,
): boolean => {
  // The design whose failing run has been shown. If the presenter has stepped back from the next slide, the class has
  // seen it already.
  const [seen, setSeen] = useState(useCourseContext.getState().isReturning ? design : undefined);
  const [pressedAt, setPressedAt] = useState<typeof design>();
  if (watched && seen !== design) setSeen(design);
  const isWaiting = pressedAt === design && !watched;
  const next = (): void => {
    const exit = exitBeyondViewSteps();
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
      ? watchedRunKeyHandlers(watched, workbench.stopWatching)
      : { undo: workbench.undo, next, back: () => exitBeyondViewSteps()?.('back') },
  });
  return isWaiting;
};
