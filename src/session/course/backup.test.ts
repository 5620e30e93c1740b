import { afterEach, expect, it, vi } from 'vitest';
import { backUpWork } from './backup.ts';

afterEach(() => vi.useRealTimers());

it('lets a student begin if IndexedDB never answers, and writes nothing over its backup', async () => {
  vi.useFakeTimers();
  const setItem = vi.fn();
  vi.stubGlobal('indexedDB', { open: () => ({}) });
  vi.stubGlobal('localStorage', { getItem: () => null, setItem });
  const onReady = vi.fn();
  void backUpWork(['.attempt'], new AbortController().signal).then(onReady);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(onReady).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(2_000);
  expect(onReady).toHaveBeenCalled();
  expect(setItem).not.toHaveBeenCalled();
});
