// @vitest-environment happy-dom
import { afterEach, expect, it, vi } from 'vitest';
import { restoreMomentAfterReload, saveMomentForReload } from './reload-moment.ts';

const RAFT = '#/raft/free-play?t=1&tab=figure';

/** Loads the page at an address, and returns the address that it then has. */
const load = (hash, type = 'reload') => {
  class Navigation {
    type = type;
  }
  vi.stubGlobal('PerformanceNavigationTiming', Navigation);
  vi.spyOn(performance, 'getEntriesByType').mockReturnValue([new Navigation()]);
  history.replaceState(null, '', hash);
  restoreMomentAfterReload();
  return location.hash;
};

const leaveRaft = (eventCount = null) => {
  history.replaceState(null, '', RAFT);
  saveMomentForReload({ atMicros: 2_500_000, eventCount });
};

afterEach(() => history.replaceState(null, '', '/'));

it('restores the moment after a reload of the same run, once', () => {
  leaveRaft(40);
  expect(load(RAFT)).toBe('#/raft/free-play?t=2.5&e=40&tab=figure');
  expect(load(RAFT)).toBe(RAFT);
});

it.each(['#/zab/free-play?t=1&tab=figure', '#/raft/first-visit?t=1&tab=figure', '#/help'])(
  'keeps the address when %s is reloaded instead',
  (hash) => {
    leaveRaft();
    expect(load(hash)).toBe(hash);
  },
);

it('keeps the moment of a link that is followed', () => {
  leaveRaft();
  expect(load(RAFT, 'navigate')).toBe(RAFT);
});
