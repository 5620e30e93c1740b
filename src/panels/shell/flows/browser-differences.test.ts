// @vitest-environment happy-dom
import { screen } from '@testing-library/react';
import { expect, it, onTestFinished, vi } from 'vitest';
import { courseAddress } from '../../../course/address.ts';
import { createAssignment } from '../../../course/course.ts';
import { addItem } from '../../../course/edits.ts';
import { loadCourse } from '../../../course/load-course.ts';
import { writeWorkRow } from '../../../session/course/storage.ts';
import { saveWhenHidden } from '../../../session/storage/page-hidden.ts';
import { useStoragePersistence } from '../../../session/storage/persistence.ts';
import { pageSession } from '../../../session/store.ts';
import { isBrowserSupported } from '../../../standalone/browser-support.ts';
import { whenIdle } from '../../../ui/when-idle.ts';
import { expectEventually, openPage } from '../../testing/open-page.tsx';
import { watchForUpdates } from '../update/updates.ts';

it.each([
  [true, /^Progress stays/],
  [false, /may delete your progress/],
])('asks for persistent storage once there is progress (granted: %s)', async (isGranted, note) => {
  const persist = vi.fn(async () => isGranted);
  Object.defineProperty(navigator, 'storage', { value: { persist }, configurable: true });
  onTestFinished(() => void Reflect.deleteProperty(navigator, 'storage'));
  useStoragePersistence.setState('unasked');
  const course = await addItem(createAssignment('Week 1', []), 0, '#/lesson/cap');
  const { items } = await loadCourse(course);
  await openPage(courseAddress(course));
  await screen.findByText(/^Progress stays/);
  expect(persist).not.toHaveBeenCalled();
  for (const { key } of items) writeWorkRow('results', key, {});
  await screen.findByText('1 of 1 done');
  await screen.findByText(note);
  expect(persist).toHaveBeenCalledOnce();
});

it('saves when the page is hidden, but not when it is shown', () => {
  const save = vi.fn();
  onTestFinished(saveWhenHidden(save));
  for (const state of ['hidden', 'visible'] as const) {
    vi.spyOn(document, 'visibilityState', 'get').mockReturnValue(state);
    document.dispatchEvent(new Event('visibilitychange'));
    expect(save).toHaveBeenCalledOnce();
  }
});

it('waits only for a few frames without requestIdleCallback', async () => {
  vi.stubGlobal('window', {});
  vi.useFakeTimers({ toFake: ['setTimeout', 'requestAnimationFrame'] });
  onTestFinished(() => void vi.useRealTimers());
  const start = vi.fn();
  void whenIdle().then(start);
  await vi.advanceTimersByTimeAsync(100);
  expect(start).toHaveBeenCalled();
});

it('reloads after a failed import, unless a page is shown or the user is leaving', async () => {
  pageSession.store.setState(pageSession.store.getInitialState());
  const reload = vi.spyOn(location, 'reload').mockImplementation(() => {});
  vi.stubGlobal('window', new EventTarget());
  vi.stubGlobal('fetch', async () => new Response(''));
  const status = watchForUpdates();
  const failAfter = (type: string): void => {
    for (const each of [type, 'vite:preloadError']) window.dispatchEvent(new Event(each));
  };
  failAfter('beforeunload');
  await expectEventually(status.getState).toBe('missing-file');
  expect(reload).not.toHaveBeenCalled();
  failAfter('pageshow');
  await expectEventually(() => reload.mock.calls.length).toBe(1);
  status.setState(null);
  pageSession.navigate({ kind: 'help', page: 'index', anchor: '' });
  failAfter('pageshow');
  await expectEventually(status.getState).toBe('missing-file');
  expect(reload).toHaveBeenCalledOnce();
});

it.each([
  ['Intl', {}],
  ['CSS', { supports: () => false }],
  ['RegExp', undefined],
])('recognises an old browser by its %s', (name, old) => {
  expect(isBrowserSupported()).toBe(true);
  vi.stubGlobal(name, old);
  const isSupported = isBrowserSupported();
  vi.unstubAllGlobals();
  expect(isSupported).toBe(false);
});
