import fc from 'fast-check';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { fakeTimersAndClock } from '../../runtime/testing/test-clock.ts';
import { pageSession } from '../store.ts';
import { fakeBrowser } from '../testing/fake-browser.ts';
import { linkToCurrentMoment, startRouter } from './address.ts';
import { useReturnToPreviousPage } from './opening.ts';

const LINK = '#/abd/free-play?t=1';
const state = () => pageSession.store.getState();
const script = () => state().run.scenario.script.map(({ intervention }) => intervention);
const toggle = (node = 'n1') =>
  pageSession.intervene({
    kind: state().run.world.node(node).status === 'up' ? 'kill' : 'restart',
    node,
  });

/** Hardly moves the timers, so that no delayed write can hide a loss. */
const untilOpened = () =>
  vi.waitFor(() => expect(state().isOpeningLink).toBe(false), { interval: 1 });

let stop = () => {};

const load = async (loader = loadProtocol) => {
  stop();
  pageSession.store.setState(pageSession.store.getInitialState());
  const home = { protocol: 'abd', scenario: 'free-play' };
  stop = startRouter({ loadProtocol: loader, home, whenIdle: async () => {} });
  await untilOpened();
  await vi.dynamicImportSettled();
};

const expectCaughtUp = async ({ location }) => {
  await vi.advanceTimersByTimeAsync(1_000);
  expect(await linkToCurrentMoment()).toMatchObject({ hash: location.hash });
};

beforeEach(() => void fakeTimersAndClock({ toFake: ['setTimeout', 'clearTimeout'] }));

afterEach(() => {
  stop();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it('follows 200 actions and 100 Undos in one entry, within the browser’s limit', async () => {
  const browser = fakeBrowser(LINK);
  await load();
  for (let count = 0; count < 300; count++) {
    if (count < 200) toggle();
    else pageSession.undo();
    await vi.advanceTimersByTimeAsync(30);
  }
  expect(script()).toHaveLength(100);
  await expectCaughtUp(browser);
  expect(browser.entries).toHaveLength(1);
  expect(browser.writes()).toBeLessThan(100);
});

it('shows every entry as it was left, whatever the order of actions, links, reloads and refusals', async () => {
  const protocol = await loadProtocol('abd');
  const kinds = [
    'act',
    'act',
    'act',
    'undo',
    'redo',
    'link',
    'open',
    'back',
    'back',
    'forward',
    'reload',
    'wait',
    'refuse',
  ];
  const property = fc.asyncProperty(
    fc.array(fc.constantFrom(...kinds), { minLength: 10, maxLength: 25 }),
    async (steps) => {
      const browser = fakeBrowser(LINK);
      await load();
      /** For each entry, the scripts that Undo and Redo lead through. */
      const fresh = () => ({ scripts: [[]], at: 0 });
      let entries = [fresh()];
      const addEntry = (add) => {
        entries = [...entries.slice(0, browser.index() + 1), fresh()];
        // A browser that ignores writes ignores links too.
        browser.ignoreWrites(false);
        add();
      };
      for (const [count, step] of steps.entries()) {
        const entry = entries[browser.index()];
        await {
          act: () => {
            toggle(`n${1 + (count % 3)}`);
            entry.scripts = [...entry.scripts.slice(0, ++entry.at), script()];
          },
          undo: () => {
            pageSession.undo();
            entry.at = Math.max(0, entry.at - 1);
          },
          redo: () => {
            pageSession.redo();
            entry.at = Math.min(entry.scripts.length - 1, entry.at + 1);
          },
          link: () => addEntry(() => browser.enter(`#/abd/free-play?t=1.${count}1`)),
          open: () =>
            addEntry(() => pageSession.open(protocol, freePlayOf(protocol).scenario, 1_000_000)),
          back: () => browser.index() > 0 && browser.back(),
          forward: () => browser.index() < entries.length - 1 && browser.forward(),
          reload: () => {
            browser.fire('pagehide');
            entries = entries.map(({ at, scripts }) => ({ scripts: [scripts[at]], at: 0 }));
            return load();
          },
          wait: () => vi.advanceTimersByTimeAsync(600),
          refuse: () => browser.ignoreWrites(true),
        }[step]();
        await untilOpened();
        const { at, scripts } = entries[browser.index()];
        expect(script()).toEqual(scripts[at]);
        expect(state()).toMatchObject({ canUndo: at > 0, canRedo: at < scripts.length - 1 });
        expect(browser.entries).toHaveLength(entries.length);
      }
      browser.ignoreWrites(false);
      await expectCaughtUp(browser);
    },
  );
  await fc.assert(property, { numRuns: 60, seed: 1 });
});

it('returns to the moment of Play after a reload', async () => {
  const browser = fakeBrowser(LINK);
  await load();
  pageSession.play();
  for (let frame = 0; frame < 20; frame++) pageSession.frame(16);
  const { nowMicros } = state().run;
  expect(nowMicros).toBeGreaterThan(1_000_000);
  browser.fire('pagehide');
  // The reload has chosen its address, so this write is too late.
  browser.fire('blur');
  browser.entries[0] = LINK;
  await load();
  expect(state().run.nowMicros).toBe(nowMicros);
});

it('keeps an action through a reload that loses the entry’s state', async () => {
  const browser = fakeBrowser(LINK);
  await load();
  toggle();
  browser.fire('pagehide');
  history.replaceState(null, '', LINK);
  class Reload {
    type = 'reload';
  }
  vi.stubGlobal('PerformanceNavigationTiming', Reload);
  vi.spyOn(performance, 'getEntriesByType').mockReturnValueOnce([new Reload()]);
  await load();
  expect(script()).toHaveLength(1);
});

it.each([
  ['Esc', () => useReturnToPreviousPage.getState().goBack()],
  ['Back', (browser) => browser.back()],
])('%s gives up a stalled link, and keeps the run and its Undo', async (_, giveUp) => {
  const browser = fakeBrowser(LINK);
  const connection = Promise.withResolvers();
  await load((id) =>
    id === 'abd' ? loadProtocol(id) : connection.promise.then(() => loadProtocol(id)),
  );
  toggle();
  const { run } = state();
  browser.enter('#/paxos');
  await vi.advanceTimersByTimeAsync(5_000);
  giveUp(browser);
  expect(state()).toMatchObject({ isOpeningLink: false, canUndo: true });
  connection.resolve();
  await vi.dynamicImportSettled();
  await expectCaughtUp(browser);
  expect(state().run).toBe(run);
});

it('returns to the run from a page whose code has not arrived', async () => {
  const browser = fakeBrowser(LINK);
  await load();
  toggle();
  browser.enter('#/help');
  await untilOpened();
  useReturnToPreviousPage.getState().goBack();
  expect(script()).toHaveLength(1);
  await expectCaughtUp(browser);
  pageSession.undo();
  expect(script()).toEqual([]);
});

it('says so, and asks before a reload, if the run does not fit in the address', async () => {
  const browser = fakeBrowser(LINK);
  await load();
  toggle();
  expect(browser.fire('beforeunload')).toBe(false);
  const captions = Array.from({ length: 501 }, (_, atMicros) => ({ atMicros, text: 'A stop.' }));
  pageSession.setCaptions({ captions });
  await vi.advanceTimersByTimeAsync(0);
  expect(state().notices).toEqual([expect.stringContaining('too large for the address')]);
  expect(browser.fire('beforeunload')).toBe(true);
});
