import { pageSession, type SessionState } from '../session/store.ts';
import { nextFrame } from '../ui/when-idle.ts';
import { findRoot } from './prepare-page.tsx';

/** Resolves as soon as the session's state satisfies a condition. */
export const whenSession = (isMet: (state: SessionState) => boolean): Promise<void> =>
  new Promise((resolve) => {
    if (isMet(pageSession.store.getState())) return resolve();
    const unsubscribe = pageSession.store.subscribe((state) => {
      if (!isMet(state)) return;
      unsubscribe();
      resolve();
    });
  });

/** Resolves in the frame that first shows the live page, in place of the picture or placeholder in index.html. */
export const whenMounted = async (): Promise<void> => {
  await new Promise<void>((resolve) =>
    new MutationObserver((_, observer) => {
      observer.disconnect();
      resolve();
    }).observe(findRoot(), { childList: true }),
  );
  await nextFrame();
};
