// @vitest-environment happy-dom
import { expect, it, onTestFinished } from 'vitest';
import { pageLayoutActions, storedLayout } from '../../../session/page/layout.ts';
import { expectEventually, openPage } from '../../testing/open-page.tsx';

const FIGURE_8 = '#/raft/figure-8?t=0.43';
const FREE_PLAY = '#/raft/free-play?t=1';

/** Layouts as releases have stored them, and the tab with which free play then opens. */
const STORED_LAYOUTS = [
  ['{"dockPanel":"script","isDockOpen":true,"dockHeight":260,"isSideOpen":true}', 'Script'],
  ['{"dockPanel":"logs","isDockOpen":false,"isSideOpen":true,"sideWidth":400}', 'Events'],
  ['{"version":2,"dockPanel":"space-time","isDockOpen":false,"isSideOpen":false}', 'Try this'],
  ['{"version":2,"dockPanel":"space-time","isDockOpen":false,"isSideOpen":true}', 'Events'],
  ['{"version":2,"dockPanel":"script","isDockOpen":true,"isSideOpen":false}', 'Script'],
  ['{"version":3,"dockPanel":"messages","isDockOpen":true,"dockHeight":196}', 'Diagram'],
];

const RELEASED_TABS = [
  [`${FIGURE_8}&tab=figure`, 'Logs'],
  [`${FREE_PLAY}&tab=experiments`, 'Try this'],
  [`${FREE_PLAY}&tab=logs`, 'Logs'],
  [`${FREE_PLAY}&tab=figure:timeouts`, 'Timeouts'],
  [`${FREE_PLAY}&tab=messages`, 'Messages'],
  [`${FREE_PLAY}&tab=states`, 'States'],
  [`${FIGURE_8}&tab=wait:c1-1`, 'Messages'],
  [`${FREE_PLAY}&tab=algorithm`, 'Algorithm'],
  ['#/two-phase-commit/free-play?t=1&tab=what-if&answers=hidden', 'What if'],
];

const DEFAULT_TABS = [
  [FIGURE_8, 'Logs'],
  [FREE_PLAY, 'Try this'],
  ['#/raft/figure-8', 'Logs'],
];

const expectTab = (name) =>
  expectEventually(
    () => document.querySelector('[role=tab][aria-selected=true]')?.textContent,
  ).toBe(name);

it.each(STORED_LAYOUTS)('opens each link at its own tab with %s', async (text, remembered) => {
  localStorage.setItem('quorate.layout', text);
  onTestFinished(() => localStorage.removeItem('quorate.layout'));
  const page = await openPage('#/raft', storedLayout());
  await expectTab(remembered);
  for (const [link, tab] of [...RELEASED_TABS, ...DEFAULT_TABS]) {
    pageLayoutActions.restore();
    await page.go(link);
    await expectTab(tab);
  }
  expect(localStorage.getItem('quorate.layout')).toBe(text);
});

it('never covers a named tab with the former Details', async () => {
  const page = await openPage('#/raft');
  for (const [link, tab] of RELEASED_TABS) {
    await page.go(`${link}&open=details`);
    await expectTab(tab);
  }
});

it.each(['isPresenting', 'isEmbedded'])('keeps the default tab of a slide (%s)', async (mode) => {
  await openPage(`${FIGURE_8}&open=details`, { [mode]: true });
  await expectTab('Logs');
});

it('lets a named tab of Whole run cover the side view', async () => {
  await openPage(`${FIGURE_8}&tab=figure&open=messages,details`);
  await expectTab('Diagram');
});
