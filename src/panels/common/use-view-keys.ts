import { useLayoutEffect } from 'react';
import { controls, type KeyHandlingView } from '../../session/page/controls.ts';

/** Sends the page's keys to a view while its component is mounted. Null leaves them with the page's run. */
export const useViewKeys = (view: KeyHandlingView | null): void =>
  useLayoutEffect(() => {
    if (view === null) return;
    controls.setState({ view });
    return () => {
      if (controls.getState().view === view) controls.setState({ view: null });
    };
  }, [view]);
