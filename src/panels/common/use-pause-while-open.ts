import { useLayoutEffect } from 'react';
import { pageSession } from '../../session/store.ts';

/** Holds the page's run while a popover is open, and lets it play on afterwards. */
export const usePauseWhileOpen = (isOpen: boolean): void =>
  useLayoutEffect(() => (isOpen ? pageSession.hold() : undefined), [isOpen]);
