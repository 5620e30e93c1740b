// @vitest-environment happy-dom
import { afterEach, expect, it, vi } from 'vitest';
import { pageSession } from '../store.ts';
import { pageLayoutActions, usePageLayout, wholePageAddress } from './layout.ts';
import { startPresentation } from './presentation.ts';

afterEach(() => {
  vi.unstubAllGlobals();
  usePageLayout.setState(usePageLayout.getInitialState());
  pageSession.chooseSideView('figure');
});

it('keeps the screen awake, also after a visit to another tab, until it ends', async () => {
  const release = vi.fn();
  const request = vi.fn(async () => ({ release }));
  vi.stubGlobal('navigator', { wakeLock: { request } });
  const stop = startPresentation();
  document.dispatchEvent(new Event('visibilitychange'));
  stop();
  document.dispatchEvent(new Event('visibilitychange'));
  expect(request).toHaveBeenCalledTimes(2);
  await vi.waitFor(() => expect(release).toHaveBeenCalledTimes(2));
});

it('restores its views from the address, and leaves them out of links and after Exit', () => {
  history.replaceState(null, '', '/?embed&present&view=figure%3ALogs&show=side#/raft');
  startPresentation()();
  expect([pageSession.store.getState().sideView, usePageLayout.getState().pictures]).toEqual([
    'figure:Logs',
    'side',
  ]);
  expect(new URL(wholePageAddress(location.href)).search).toBe('');
  pageLayoutActions.present(false);
  expect(location.search + location.hash).toBe('?embed#/raft');
});
