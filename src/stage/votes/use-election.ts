import { useContext, useEffect } from 'react';
import { useOwnSession, useSession } from '../../session/store.ts';
import { LoadListener } from '../../ui/lazy-component.tsx';
import { loadElection, loadedElection } from './load-election.ts';

/** Loads the election of the stage's protocol, and draws the stage again with it. */
export const useElection = (): void => {
  const { store } = useOwnSession();
  const protocol = useSession(({ run }) => run?.protocol);
  const onLoad = useContext(LoadListener);
  useEffect(() => {
    if (!protocol?.loadElection || loadedElection(protocol)) return;
    const redraw = (): void => store.setState(({ revision }) => ({ revision: revision + 1 }));
    // If it fails to load, the stage still shows the roles and one count.
    onLoad(loadElection(protocol).then(redraw, reportError));
  }, [store, protocol, onLoad]);
};
