/* What Undo, Back and a reload must do in every browser, with its limits on history calls in force. */
import { expect } from '@playwright/test';
import { decodeLink } from '../src/scenario/links/link.ts';
import type { Host } from './host.ts';

/** The part of a browser's tab that these flows need. */
export interface Tab {
  readonly goto: (url: string) => Promise<unknown>;
  readonly evaluate: (expression: string) => Promise<unknown>;
  /** Presses a key for each character, without waiting for the page. */
  readonly type: (text: string) => Promise<unknown>;
  /** Like `type`, while Control is held. A capital letter adds Shift. */
  readonly control: (text: string) => Promise<unknown>;
}

const LINK = '#/abd/free-play?t=1';
const LONG = { timeout: 120_000 };

const eventually = (tab: Tab, expression: string) =>
  // A page that is loading cannot be asked.
  expect.poll(() => tab.evaluate(expression).catch(() => undefined), LONG);

const isDown = (view: string, node: string): string =>
  `/down/.test(${view}.document.querySelector('[aria-label^="${node}, "]').ariaLabel)`;

const undoButton = (view: string): string =>
  `[...${view}.document.querySelectorAll('button')].find((each) => (each.ariaLabel ?? each.textContent) === 'Undo')`;

/** Presses keys inside a script, so that its next statement runs in the same instant. */
const keys = (view: string, text: string): string =>
  `[...'${text}'].forEach((key) => ${view}.document.body.dispatchEvent(new ${view}.KeyboardEvent('keydown', { key, bubbles: true })))`;

const untilReady = async (tab: Tab, view = 'window'): Promise<void> => {
  const root = `${view}.document.documentElement`;
  await eventually(
    tab,
    `${root}.dataset.pending === '0' && !${view}.isOld && !!${root}.querySelector('[aria-label^="n1, "]')`,
  ).toBe(true);
  await eventually(
    tab,
    `${view}.performance.getEntriesByType('resource').some(({ name }) => name.includes('/link-'))`,
  ).toBe(true);
};

/** Waits until the address holds a number of actions. */
export const expectActionsInAddress = (tab: Tab, count: number, view = 'window') =>
  expect
    .poll(async () => {
      const link = decodeLink(String(await tab.evaluate(`${view}.location.hash`)));
      return (
        link.scenario?.script.length ?? link.difference?.script?.[2].length ?? JSON.stringify(link)
      );
    }, LONG)
    .toBe(count);

/** Uses up the browser's allowance, and returns whether it has then refused a change. WebKit's state is a new object at each reading. */
const FLOOD = `Array.from({ length: 1500 }, (_, call) => {
  try { history.replaceState({ ...history.state, call }, ''); } catch {}
  return history.state.call !== call;
}).includes(true)`;

const actQuickly = async (tab: Tab, { url }: Host): Promise<void> => {
  await tab.goto(url + LINK);
  await untilReady(tab);
  const length = await tab.evaluate('history.length');
  // Play and then Pause, which outlasts the actions.
  await tab.type('  1');
  // On a slow computer, one command with all the keys would outlast a driver's time limit.
  for (let count = 0; count < 200; count += 10) await tab.type('k'.repeat(10));
  await expectActionsInAddress(tab, 200);
  for (let count = 0; count < 100; count += 10) await tab.control('z'.repeat(10));
  await expectActionsInAddress(tab, 100);
  await tab.control('ZZZZ');
  await tab.control('zz');
  await expectActionsInAddress(tab, 102);
  expect(await tab.evaluate(FLOOD)).toBe(true);
  await tab.type('2k');
  await expectActionsInAddress(tab, 103);
  expect(await tab.evaluate('history.length')).toBe(length);
};

const leaveAtOnce = async (tab: Tab, { url }: Host): Promise<void> => {
  await tab.goto(`${url}#/library`);
  await eventually(tab, `document.documentElement.dataset.pending`).toBe('0');
  await tab.evaluate(`void (location.hash = '${LINK}')`);
  await untilReady(tab);
  await tab.evaluate(`(${keys('window', '1k')}, history.back())`);
  await eventually(tab, `document.title`).toMatch(/^Library/);
  await tab.evaluate('history.forward()');
  await eventually(tab, isDown('window', 'n1')).toBe(true);
  await eventually(tab, `${undoButton('window')}.disabled`).toBe(false);
  await untilReady(tab);
  await tab.evaluate(
    `void setTimeout(() => { ${keys('window', '2k')}; window.isOld = true; location.reload(); })`,
  );
  await eventually(tab, `!window.isOld && performance.getEntriesByType('navigation')[0].type`).toBe(
    'reload',
  );
  await eventually(tab, `[${isDown('window', 'n1')}, ${isDown('window', 'n2')}]`).toEqual([
    true,
    true,
  ]);
};

const useTwoEmbeds = async (tab: Tab, { files, url }: Host): Promise<void> => {
  files.set(
    'notes.html',
    `<iframe src="./?embed${LINK}" width="960" height="600"></iframe>`.repeat(2),
  );
  await tab.goto(`${url}notes.html`);
  const views = ['frames[0]', 'frames[1]'];
  for (const view of views) await untilReady(tab, view);
  const length = await tab.evaluate('history.length');
  for (const view of views) await tab.evaluate(keys(view, '1k'));
  const crashes = `[${views.map((view) => isDown(view, 'n1'))}]`;
  await eventually(tab, crashes).toEqual([true, true]);
  await tab.evaluate(`${undoButton('frames[0]')}.click()`);
  await eventually(tab, crashes).toEqual([false, true]);
  await tab.evaluate(keys('frames[0]', '2k3k'));
  await expectActionsInAddress(tab, 2, 'frames[0]');
  await expectActionsInAddress(tab, 1, 'frames[1]');
  await tab.evaluate(
    `frames[0].document.body.appendChild(Object.assign(frames[0].document.createElement('a'), { href: '#/abd/first-visit' })).click()`,
  );
  await eventually(tab, 'frames[0].document.title').not.toMatch(/^Free play/);
  expect(await tab.evaluate(`[frames[0].location.search, history.length]`)).toEqual([
    '?embed',
    length,
  ]);
};

/** The flows by their titles. */
export const historyFlows = {
  'the address follows 200 actions, 100 Undos and a refusal in one entry': actQuickly,
  'Back, Forward and a reload in the instant of an action keep it': leaveAtOnce,
  'Undo in one embed leaves another embed and the host’s history alone': useTwoEmbeds,
};
