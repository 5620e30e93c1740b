/* Test files share modules for speed. This setup file keeps a file's state from reaching the next one. */

import { afterAll, afterEach, beforeEach, vi } from 'vitest';
import type { StoreApi } from 'zustand';
import { accountSources, guides } from '../../narration/stops/guide.ts';
import { protocols } from '../../protocols/index.ts';
import { stopClock } from '../../runtime/testing/test-clock.ts';
import { useChosenLine } from '../../session/algorithm/chosen-line.ts';
import { useFormulaDrafts } from '../../session/algorithm/formula-drafts.ts';
import { NO_COURSE, useCourseContext } from '../../session/course/context.ts';
import { useWorkStorage } from '../../session/course/storage.ts';
import { closeDial } from '../../session/network/open-dial.ts';
import { controls } from '../../session/page/controls.ts';
import { usePageLayout } from '../../session/page/layout.ts';
import { useShortcuts } from '../../session/page/shortcuts.ts';
import { DEFAULT_SPEED } from '../../session/playback/player.ts';
import { useOpenedRolePlay } from '../../session/role-play/opened.ts';
import { usePublicSite } from '../../session/routing/public-site.ts';
import { useDeviceStorage } from '../../session/storage/device.ts';
import { session } from '../../session/store.ts';
import { commentaries } from '../../session/story/added-stops.ts';
import { useAuthoring } from '../../session/story/authoring.ts';
import { useVerdicts } from '../../session/verdicts/verdict-store.ts';
import { loadedVotes } from '../../stage/votes/loaded-votes.ts';
import { backgroundQueue } from '../../workers/queue.ts';

const reset = <State>(store: StoreApi<State>): void =>
  store.setState(store.getInitialState(), true);

const protocolsAtStart = [...protocols];

// Once for the file's own code and `beforeAll`, and again after each test that may have moved it.
stopClock(0);
afterEach(() => stopClock(0));

// Without local storage, answers stay in memory and would reach the next test.
beforeEach(() => {
  reset(useWorkStorage);
  reset(useDeviceStorage);
  useCourseContext.setState(NO_COURSE);
});

// Its worker would answer the next test with this one's stub.
afterEach(backgroundQueue.clear);

afterAll(async () => {
  vi.useRealTimers();
  // Opening a run starts imports, and one that its file's end cuts off fails in later files.
  await vi.dynamicImportSettled();
  for (const cache of [guides, accountSources, commentaries, loadedVotes]) cache.clear();
  // A command with `--protocol` adds to the registry, which offers users no way to remove an entry.
  Object.assign(protocols, protocolsAtStart, { length: protocolsAtStart.length });
  closeDial();
  // The player owns the speed, and would copy it into the store again.
  session.setSpeed(DEFAULT_SPEED);
  reset(session.store);
  reset(controls);
  reset(useAuthoring);
  reset(useChosenLine);
  reset(useFormulaDrafts);
  reset(useOpenedRolePlay);
  reset(usePageLayout);
  reset(usePublicSite);
  reset(useShortcuts);
  reset(useVerdicts);
  if (typeof document === 'undefined') return;
  vi.unstubAllGlobals();
  localStorage.clear();
  sessionStorage.clear();
});
