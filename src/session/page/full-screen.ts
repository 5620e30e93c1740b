import { pageSession } from '../store.ts';

/** Fills the screen with the page, or says that the browser has refused. */
export const enterFullScreen = (): void =>
  void document.documentElement
    .requestFullscreen?.()
    .catch(() => pageSession.announce('This browser does not allow full screen here.'));
