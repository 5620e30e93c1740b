import { useLayoutEffect } from 'react';
import { type KeyHandlingView, keyReceivers } from '../../session/page/controls.ts';

/** Sends the page's keys to a view while its component is mounted. Null leaves them with the page's run. */
export const useViewKeys = (view: KeyHandlingView | null): void =>
  useLayoutEffect(() => {
    if (view === null) return;
    keyReceivers.setState({ view });
    return () => {
      if (keyReceivers.getState().view === view) keyReceivers.setState({ view: null });
    };
  }, [view]);
