import { useEffect } from 'react';
import { chooseLine } from '../../session/algorithm/chosen-line.ts';
import { takeLinkedLine } from '../../session/algorithm/line-link.ts';
import { showLine, showSideView } from '../../session/page/side-view.ts';
import { pageSession, useSession } from '../../session/store.ts';
import { pointedLine } from '../../session/story/pointers.ts';

/** Opens the algorithm at the line that the address names, or that a story's stop highlights. */
export const usePointedLine = (): void => {
  const line = useSession(pointedLine);
  useEffect(() => {
    const linked = takeLinkedLine();
    if (linked !== null) showLine(linked);
    return pageSession.store.subscribe(({ loadCount }, before) => {
      if (loadCount !== before.loadCount) chooseLine(null);
    });
  }, []);
  useEffect(() => {
    if (line === null) return;
    const { sideView } = pageSession.store.getState();
    chooseLine(line);
    showSideView('algorithm', { isPointing: true });
    return () => {
      chooseLine(null);
      pageSession.chooseSideView(sideView);
    };
  }, [line]);
};
