import { useLayoutEffect } from 'react';
import { pageSession } from '../../session/store.ts';

/** Suspends playback of the page's run while `isOpen` is true, as for a popover, and lets it resume afterwards. */
export const usePauseWhileOpen = (isOpen: boolean): void =>
  useLayoutEffect(() => (isOpen ? pageSession.hold() : undefined), [isOpen]);
