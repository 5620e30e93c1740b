import { useContext, useEffect } from 'react';
import { useOwnSession, useSession } from '../../session/store.ts';
import { LoadListener } from '../../ui/lazy-component.tsx';
import { whenIdle } from '../../ui/when-idle.ts';
import { loadVoteCode, voteCodeOf } from './vote-code.ts';

/** Loads the election of the stage's protocol once the browser is idle, and draws the stage again with it. */
export const useVoteCode = (): void => {
  const { store } = useOwnSession();
  const protocol = useSession(({ run }) => run?.protocol);
  const onLoad = useContext(LoadListener);
  useEffect(() => {
    if (!protocol?.loadElection || voteCodeOf(store.getState())) return;
    const redraw = (): void => store.setState(({ revision }) => ({ revision: revision + 1 }));
    const load = whenIdle().then(() => loadVoteCode(protocol));
    // If it fails to load, the stage still shows the roles and one count.
    onLoad(load.then(redraw, reportError));
  }, [store, protocol, onLoad]);
};
