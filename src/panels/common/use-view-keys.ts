import { useLayoutEffect } from 'react';
import { type KeyHandlingView, keyReceivers } from '../../session/page/controls.ts';

/**
 * Routes the page's keyboard commands, such as Next and Back, to `view` while the component is mounted. If `view` is
 * null, they keep acting on the page's run.
 */
export const useViewKeys = (view: KeyHandlingView | null): void =>
  useLayoutEffect(() => {
    if (view === null) return;
    keyReceivers.setState({ view });
    return () => {
      if (keyReceivers.getState().view === view) keyReceivers.setState({ view: null });
    };
  }, [view]);
