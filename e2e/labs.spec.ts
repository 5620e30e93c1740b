import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { unzipSync } from 'fflate';
import { createAssignment } from '../src/course/course.ts';
import { createScormPackage, parsePassMark } from '../src/course/export/scorm-package.ts';
import { loadCourse } from '../src/course/load-course.ts';
import { labAddress } from '../src/labs/link.ts';
import { axeViolationsInBothThemes } from './axe.ts';
import { choose, nodeOf, stageOf } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { test as hosted } from './host.ts';
import { dragOver } from './settled.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** A protocol whose timer handler, on line 7, is given. */
const counting = (body: string): string => `import { defineProtocol, invariant, ms } from 'quorate';
export default defineProtocol<{ state: { count: number }; message: never }>({
  initialState: () => ({ count: 0 }),
  start: (node) => node.setTimer('tick', ms(5)),
  invariants: [invariant('small', (nodes) => nodes.every(({ state }) => state.count < 5))],
  states: { running: { tick(node) {
    ${body}
  } } },
});`;

const editorOf = (page: Page) => page.getByRole('textbox', { name: 'Your code' });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const checksOf = (page: Page) => page.locator('section[aria-label="Checks"]');
const tabOf = (page: Page, name: string) => page.getByRole('tab', { name, exact: true });
const stepOf = (page: Page) => page.getByRole('tabpanel', { name: 'This step' });

const write = async (page: Page, source: string): Promise<void> => {
  await editorOf(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(source);
};

test('a failed check opens its run beside the line, and an edit tries that run first', {
  tag: '@gate',
}, async ({ page }) => {
  await page.goto('./#/labs/blank?draft=blank');
  await write(page, counting('node.state.count = 7; console.log("seven");'));
  await page.keyboard.press('ControlOrMeta+Enter');
  await expect(page.getByRole('heading', { name: /^Failed/ })).toBeVisible();
  await expect(page.locator('[data-harm]')).toContainText(/small/i);
  await expect(stepOf(page)).toContainText(/count 0 → 7.*> seven/);
  await expect(page.locator('.line-ran')).toContainText('count = 7');
  expect(await axeViolationsInBothThemes(page)).toEqual([]);
  await tabOf(page, 'Checks').click();
  await expect(checksOf(page)).toContainText('small');
  await button(page, 'Showing').press('Enter');
  await expect(tabOf(page, 'Run')).toBeFocused();

  await write(page, counting('node.state.count = 1; node.setTimer("tick", ms(5));'));
  await button(page, 'Check').click();
  const retried = checksOf(page).getByRole('listitem').filter({ hasText: 'failed last time' });
  await expect(retried.getByRole('img', { name: 'Passed' })).toBeVisible();
  await expect(page.getByRole('progressbar', { name: 'Random runs' })).toBeVisible();
  await button(page, 'Cancel').click();
  await expect(checksOf(page)).toContainText('cancelled');
});

test('the editor follows the failing step, and a variable leads to its last change', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto('./#/labs/blank?draft=blank');
  await write(
    page,
    `import { defineProtocol, invariant, ms } from 'quorate';
export default defineProtocol<any>({
  initialState: () => ({ unchangedCounter: 0, votedFor: null, count: 0 }),
  start: (node) => node.setTimer('vote', ms(5)),
  invariants: [invariant('small', (nodes) => nodes.every(({ state }) => state.count < 5))],
  states: { running: {
    vote(node) { node.state.votedFor = node.id; node.setTimer('tick', ms(5)); },
    tick(node) { node.state.count = 7; node.setTimer('later', 0); node.setTimer('far', 1e12); },
    later: (node) => node.note('later'),
  } },
});`,
  );
  await button(page, 'Check').click();
  await expect(checksOf(page)).toContainText('Not passed');
  await expect(stepOf(page)).toContainText('count 0 → 7');
  await expect(page.locator('.line-ran')).toContainText('count = 7');
  for (const part of [checksOf(page), stepOf(page)])
    await expect(part).toContainText('set the timer "far" to fire in about 12 days');
  await expect(stageOf(page)).toContainText('count=7');
  await expect(stageOf(page)).not.toContainText('unchangedCounter');
  await expect(page.getByRole('button', { name: /^n1,.*votedFor=n1/ })).toBeVisible();

  // The shrunk run replaces the first one, and with it the selection.
  await expect(async () => {
    await page.keyboard.press('Escape');
    await nodeOf(page, 'n1').click();
    await page.getByRole('button', { name: 'Look inside' }).click({ timeout: 5_000 });
    await page.getByRole('button', { name: /^votedFor / }).press('Enter', { timeout: 5_000 });
    await expect(stepOf(page)).toContainText('votedFor null → n1', { timeout: 5_000 });
  }).toPass();
  await expect(page.locator('.line-ran')).toContainText('votedFor = node.id');
  expect(await axeViolationsInBothThemes(page)).toEqual([]);
});

test('an endless loop and an exception stop the run, and the draft survives a reload and a reset', async ({
  page,
}) => {
  await page.goto('./#/labs/blank?draft=blank');
  await write(page, counting('while (true) {}'));
  await button(page, 'Play with my code').click();
  // On a very busy machine the time limit can stop it before the count of iterations does.
  await expect(stepOf(page)).toContainText(/does not end|endless loop/);
  await write(page, counting('console.log("before"); throw new Error("oops");'));
  await button(page, 'Play with my code').click();
  await expect(stepOf(page)).toContainText(/> before.*oops.*line 7/);
  await expect(page.locator('.line-threw')).toContainText('oops');
  await page.reload();
  await expect(editorOf(page)).toContainText('oops');
  await choose(page, 'Menu', 'Reset to the starter code');
  await button(page, 'Reset my code').click();
  await expect(editorOf(page)).toContainText('gossip');
  await editorOf(page).press('ControlOrMeta+z');
  await expect(editorOf(page)).toContainText('oops');
  await editorOf(page).press('Tab');
  await expect(page.getByRole('tab', { selected: true }).first()).toBeFocused();
});

test('a link shows its code, runs it only when asked and keeps the draft', async ({ page }) => {
  await page.goto('./#/labs/blank?draft=blank');
  await write(page, '// my own work');
  await page.goto(`./${labAddress({ lab: 'blank', source: counting('node.state.count = 9;') })}`);
  await expect(page.getByRole('dialog')).toContainText('count = 9');
  await expect(stageOf(page)).toHaveCount(0);
  await button(page, 'Run this code').click();
  await expect(stageOf(page)).toBeVisible();

  // The search's workers need the code too.
  await button(page, 'More').click();
  await page.getByRole('menuitem', { name: 'Find a violation' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Start search' }).click();
  await expect(page.getByRole('dialog')).toContainText(/"small" is violated/);
  await page.keyboard.press('Escape');

  await page.reload();
  await expect(editorOf(page)).toContainText('count = 9');
  await button(page, 'Back to my draft').click();
  await expect(editorOf(page)).toHaveText('// my own work');
  await expect(page).toHaveURL(/#\/labs\/blank$/);
});

test('a dropped lab file opens, reveals hints one at a time and asks before its judge runs', async ({
  page,
}) => {
  const block = (name: string, text: string): string => `\`\`\`${name}\r\n${text}\r\n\`\`\``;
  const text = [
    '\ufeff# Lab: Counting',
    'Count <b>slowly</b>.',
    block('starter', counting('')),
    block('judge', `export default { stories: '# play: Play (ends 5 s)\\nwith nodes 3' };`),
    '## Hint',
    'Use a timer.',
    '## Hint',
    'Add one.',
  ].join('\r\n\r\n');
  await page.goto('./#/labs');
  const dataTransfer = await page.evaluateHandle((content) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([content], 'counting.md'));
    return transfer;
  }, text);
  await dragOver(page, dataTransfer);
  await page.dispatchEvent('body', 'drop', { dataTransfer });
  await expect(page.getByRole('tabpanel', { name: 'Task' })).toContainText('Count <b>slowly</b>.');
  await page.getByRole('tab', { name: 'Hints' }).click();
  await button(page, 'Show hint 1 of 2').click();
  await expect(page.getByRole('tabpanel', { name: 'Hints' }).getByRole('listitem')).toHaveText([
    'Use a timer.',
  ]);
  await button(page, 'Play with my code').click();
  await button(page, 'Run the judge').click();
  await expect(stageOf(page)).toBeVisible();
});

hosted('a lab is checked and played inside a SCORM package', async ({ page, host }) => {
  const course = await loadCourse(createAssignment('Week 1', ['#/labs/unique-ids']));
  const site = new Map([...host.files].map(([path, content]) => [path, Buffer.from(content)]));
  const zip = createScormPackage(course, site, parsePassMark(''));
  host.files.clear();
  for (const [path, bytes] of Object.entries(unzipSync(zip)))
    host.files.set(`package/${path}`, Buffer.from(bytes));
  host.files.set(
    'runtime.js',
    readFileSync(new URL('../node_modules/scorm-again/dist/scorm12.js', import.meta.url)),
  );
  host.files.set(
    'platform.html',
    `<script src="runtime.js"></script><script>window.API = new Scorm12API({})</script>
    <iframe src="package/index.html" width="1100" height="680"></iframe>`,
  );
  await page.goto(`${host.url}platform.html`);
  const frame = page.frameLocator('iframe');
  await frame.getByRole('link', { name: /^Start/ }).click();
  await frame.getByRole('button', { name: 'Check', exact: true }).click();
  await expect(frame.getByRole('heading', { name: /^Failed: / })).toBeVisible();
  await expect(frame.getByRole('tabpanel', { name: 'This step' })).toContainText(
    'receives request',
  );
});

hosted.describe('with the service worker', () => {
  hosted.use({ serviceWorkers: 'allow' });

  hosted(
    'the type checker loads on first use, and then a lab works offline',
    async ({ page, host }) => {
      // The installation downloads the whole build.
      hosted.slow();
      const requests: string[] = [];
      host.server.on('request', ({ url }) => requests.push(url));
      await page.goto(`${host.url}#/labs/blank?draft=blank`);
      await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
      expect(requests.join()).not.toContain('type-worker');
      await write(page, counting('node.state.cuont = 7;'));
      await expect(page.locator('.cm-lintRange-error')).toHaveText('cuont');
      const script = [...host.files.keys()].find((name) => name.includes('type-worker'));
      await expect
        .poll(() => page.evaluate(async (url) => Boolean(await caches.match(url)), script!))
        .toBe(true);

      host.server.closeAllConnections();
      host.server.close();
      await page.reload();
      await write(page, counting(''));
      for (const key of ['ArrowUp', 'ArrowUp', 'End']) await page.keyboard.press(key);
      await page.keyboard.type('node.state.c');
      await page.getByRole('option', { name: 'count' }).click();
      await page.keyboard.insertText(' = 7;');
      await button(page, 'Check').click();
      await expect(stepOf(page)).toContainText('count 0 → 7');
    },
  );
});

test('a missed deadline names its check and the terms, blames no step and holds back the other checks', async ({
  page,
}) => {
  await page.goto('./#/labs/raft-election');
  await write(
    page,
    `import { defineProtocol, ms } from 'quorate';
export default defineProtocol<any>({
  initialState: () => ({ currentTerm: 0 }),
  durable: ['currentTerm'],
  start: (node) => node.setTimer('tick', ms(300)),
  states: { follower: { tick(node) { node.state.currentTerm++; node.setTimer('tick', ms(300)); } }, leader: {} },
});`,
  );
  await button(page, 'Check').click();
  await expect(checksOf(page)).toContainText(/1 check failed.*6 terms in 2 s/);
  await expect(page.getByText('Failed: Elects a leader')).toBeVisible();
  await expect(stepOf(page)).toContainText('no single step failed');
  await expect(page.locator('.line-ran', { hasText: 'currentTerm++' })).toBeVisible();
  await tabOf(page, 'Checks').click();
  await button(page, 'Run the other checks').click();
  await expect(checksOf(page)).toContainText(/\d+ checks failed/);
});

/** Counts the rows of code that the editor has room for. */
const countRows = (page: Page): Promise<number> =>
  page
    .locator('.cm-scroller')
    .evaluate((each) => each.clientHeight / Number.parseFloat(getComputedStyle(each).lineHeight));

for (const language of ['TypeScript', 'Python'])
  for (const lab of ['vector-clocks', 'abd', 'two-phase-commit', 'raft-election', 'paxos'])
    test(`a laptop shows ${lab} in ${language} beside its failing run`, async ({ page }) => {
      test.slow();
      await page.setViewportSize({ width: 1366, height: 657 });
      await page.goto(`./#/labs/${lab}`);
      await page.getByRole('combobox', { name: 'Language' }).click();
      await page.getByRole('option', { name: language }).click();
      const corner = async () => {
        const { x, y, width } = (await page.locator('.cm-editor').boundingBox())!;
        return { x, y, width };
      };
      const before = await corner();
      await button(page, 'Check').click();
      const name = page.getByRole('heading', { name: /^Failed: ./ });
      await expect(name).toBeInViewport({ ratio: 0.99, timeout: 180_000 });
      expect(await name.evaluate((each) => each.scrollWidth - each.clientWidth)).toBe(0);
      await expect(stageOf(page)).toBeInViewport({ ratio: 0.99 });
      await expect(page.locator('.line-ran, .line-threw').first()).toBeAttached();
      await expect(page.locator('[data-node][data-light="faded"]')).toHaveCount(0);
      await expect(button(page, 'More')).toBeHidden();
      expect(await corner()).toEqual(before);
      expect(await countRows(page)).toBeGreaterThanOrEqual(20);
    });

test('a phone has the code in a tab, to which an error leads', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#/labs/blank?draft=blank');
  await tabOf(page, 'Code').click();
  await write(page, counting('node.state.count = ;'));
  await button(page, 'Check').click();
  await button(page, 'Go to line 7').click();
  await expect(editorOf(page)).toBeFocused();
  await write(page, counting('node.state.count = 7;'));
  await button(page, 'Check').click();
  await expect(page.getByRole('heading', { name: /^Failed/ })).toBeInViewport();
  await expect(tabOf(page, 'Run')).toBeFocused();
  expect(await axeViolationsInBothThemes(page)).toEqual([]);
  await tabOf(page, 'Code').click();
  await expect(page.locator('.line-ran')).toBeInViewport();
  await expect(stepOf(page)).toContainText('count 0 → 7');
});
