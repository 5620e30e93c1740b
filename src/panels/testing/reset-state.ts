/* Test files share modules for speed. This setup file keeps a file's state from reaching the next one. */
import { afterAll, afterEach, beforeEach, vi } from 'vitest';
import { protocols } from '../../protocols/index.ts';
import { resetGlobalStores } from '../../runtime/testing/reset-stores.ts';
import { stopClock } from '../../runtime/testing/test-clock.ts';
import '../../runtime/testing/long-waits.ts';
import { NO_COURSE, useCourseContext } from '../../session/course/context.ts';
import { useWorkStorage } from '../../session/course/storage.ts';
import { DEFAULT_SPEED } from '../../session/playback/player.ts';
import { useUnsavedTexts } from '../../session/storage/device.ts';
import { pageSession } from '../../session/store.ts';
import { LoadCache } from '../../sim/data/load-cache.ts';
import { backgroundQueue } from '../../workers/queue.ts';

const protocolsAtStart = [...protocols];

const clearStorage = (): void => {
  // From version 25, Node has a session storage too.
  globalThis.sessionStorage?.clear();
  if (typeof document !== 'undefined') localStorage.clear();
};

// Once for the file's own code and `beforeAll`, and again after each test that may have moved it.
stopClock(0);
afterEach(() => stopClock(0));

// Without local storage, answers stay in memory and would reach the next test.
beforeEach(() => {
  useWorkStorage.setState(useWorkStorage.getInitialState(), true);
  useUnsavedTexts.setState(useUnsavedTexts.getInitialState(), true);
  useCourseContext.setState(NO_COURSE);
});

// Its worker would answer the next test with this one's stub.
afterEach(backgroundQueue.clear);

afterAll(async () => {
  vi.useRealTimers();
  // Opening a run starts imports, and one that its file's end cuts off fails in later files.
  await vi.dynamicImportSettled();
  LoadCache.clearAll();
  // A command with `--protocol` adds to the registry, which offers users no way to remove an entry.
  Object.assign(protocols, protocolsAtStart, { length: protocolsAtStart.length });
  // The player owns the speed, and would copy it into the store again.
  pageSession.setSpeed(DEFAULT_SPEED);
  vi.unstubAllGlobals();
  // Some stores take their initial state from storage, and some save each change there.
  clearStorage();
  resetGlobalStores();
  clearStorage();
});
