import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Script } from 'node:vm';
import type { Locator, Page } from '@playwright/test';
import { protocols } from '../src/protocols/index.ts';
import { ROLE_PLAYS } from '../src/protocols/role-plays.ts';
import {
  COMPARISONS,
  CUSTOM,
  type Manifest,
  rolePlayPart,
  SANDBOX,
  SLIDE_BLOCKS,
} from '../src/standalone/format.ts';
import { createLinker, toClassicScript, withoutPreloads } from '../src/standalone/link-modules.ts';
import { root } from '../src/tools/tooling/process.mjs';
import { seriousAxeViolations } from './axe.ts';
import { choose, openLink, toldOf, waitForRun } from './cluster.ts';
import { download } from './course-steps.ts';
import { expect, test } from './fixtures.ts';
import { openOffline } from './navigation.ts';

test.describe.configure({ timeout: 300_000 });
test.use({ contextOptions: { reducedMotion: 'reduce' } });

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const captionOf = (page: Page) => page.getByRole('region', { name: 'Story' });

const TITLE = '</title><script>alert(1)</script> $& Größe Łódź';
const CAPTION = '</script><!-- <img src=x onerror=alert(1)> &amp; $` 日本語';
const STORY = `# ${TITLE} (ends 3 s)
on raft
with nodes 3, seed 1
1 s    "${CAPTION}"
       question "Is <b>one</b> server enough?" option 2
       - "<i>Yes</i>" -> "Not quite."
       - "No" -> "Correct. A commit needs <u>two</u>."
1.1 s  crash leader  "The leader crashes."
`;

/** Opens an exported file with the network off. */
const openFile = async (page: Page, path: string): Promise<void> => {
  await openOffline(page, path);
  await waitForRun(page);
};

const downloadFromShare = async (page: Page, path: string): Promise<void> => {
  await button(page, 'Share').click();
  const download = page.waitForEvent('download');
  await button(page, /^HTML$/).click();
  await (await download).saveAs(path);
};

/** Starts a search, and waits until its workers have finished some runs. */
const search = async (page: Page): Promise<void> => {
  await choose(page, 'More', 'Find a violation');
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^(Search|Start)/ })
    .click();
  await expect(page.getByRole('dialog')).toContainText(/[1-9][\d,]* (of [\d,]+ )?runs/);
};

const printPages = async (page: Page): Promise<number> => {
  await expect(button(page, 'Print or save as PDF')).toBeEnabled({ timeout: 60_000 });
  const pdf = await page.pdf({ preferCSSPageSize: true });
  return pdf.toString('latin1').match(/\/Type \/Page\b/g)?.length ?? 0;
};

test('the text of an author’s own story stays text in its file', async ({ page }, info) => {
  const [story, html] = [info.outputPath('mine.story'), info.outputPath('my lecture.html')];
  writeFileSync(story, STORY);
  await openLink(page, '#/paxos/first-visit');
  await button(page, 'Whole run').click();
  await page.getByRole('tab', { name: 'Script' }).click();
  await page.getByLabel('Saved run or recorded history').setInputFiles(story);
  await expect(page).toHaveTitle(`${TITLE} · Raft · Quorate`);
  await downloadFromShare(page, html);
  expect(readFileSync(html, 'utf8')).not.toContain('<script>alert');
  await openFile(page, html);
  await expect(page).toHaveTitle(`${TITLE} · Raft · Quorate`);
  await expect(captionOf(page)).toContainText(CAPTION);
  const facesOfTitle = await page.evaluate(async () => {
    const { fontFamily } = getComputedStyle(document.body);
    return (await document.fonts.load(`16px ${fontFamily}`, 'Ł')).length;
  });
  expect(facesOfTitle).toBe(1);
  await button(page, 'Present').click();
  await page.getByRole('button', { name: '<i>Yes</i>' }).click();
  await page.keyboard.press('PageDown');
  await expect(page.getByRole('region', { name: 'Feedback' })).toContainText('Answer: No');
  await page.keyboard.press('Escape');
  await choose(page, 'Menu', 'Slides');
  expect(await printPages(page)).toBe(4);
  await expect(page.getByRole('region', { name: 'The whole run' })).toBeVisible();
  await expect(page.getByRole('region', { name: 'Answers' })).toContainText(
    'B. NoA commit needs <u>two</u>.',
  );
});

test('a file from Share has free play, verdicts and the search, and no way to a missing page', async ({
  page,
}, info) => {
  const html = info.outputPath('lecture.html');
  await openLink(page, '#/raft/first-visit');
  await downloadFromShare(page, html);
  expect(statSync(html).size).toBeLessThan(2_000_000);
  await openFile(page, html);
  await expect(captionOf(page)).toContainText(/1 of \d/);
  await expect(page.getByRole('banner').getByRole('link')).toHaveCount(0);
  await button(page, 'Menu').click();
  await expect(page.getByRole('menuitem')).toHaveText([
    /Slides/,
    /licence notices/,
    /Keyboard/,
    /System/,
    /Light/,
    /Dark/,
  ]);
  const notices = await download(page, () => page.getByRole('menuitem').nth(1).click());
  for (const name of ['quorate', 'react', 'xstate', '@fontsource-variable/\\S+', 'quickjs\\S*'])
    expect(String(notices.buffer)).toMatch(new RegExp(`^${name} \\d`, 'm'));
  await button(page, 'Save picture').click();
  const saved = page.waitForEvent('download');
  await page.getByRole('menuitem', { name: 'Figure as PNG' }).click();
  expect((await saved).suggestedFilename()).toMatch(/^raft.*\.png$/i);
  await page.getByRole('button', { name: /Open another story/ }).click();
  expect(await seriousAxeViolations(page)).toEqual([]);
  await page.getByRole('link', { name: 'Free play' }).click();
  await expect(page).toHaveTitle(/^Free play/);
  await page
    .getByRole('toolbar', { name: 'Tools' })
    .getByRole('button', { name: /^Crash/ })
    .click();
  await expect(toldOf(page, 'n\\d').and(page.getByLabel(/crashed|down/))).toHaveCount(1);
  await button(page, 'Whole run').click();
  // The timeline loads on demand, and `all` does not wait for its tabs.
  await expect(page.getByRole('tab', { name: 'Script' })).toBeVisible();
  for (const tab of await page.getByRole('tab').all()) await tab.click();
  await expect(page.getByRole('region', { name: 'Script' })).toContainText('crash');
  await expect(page.getByRole('button', { name: /Add caption|Open a saved run/ })).toHaveCount(0);
  await page.goto(`${pathToFileURL(html).href}#/course`);
  await expect(captionOf(page)).toContainText(/1 of \d/);
  await page.goto(`${pathToFileURL(html).href}#/raft/figure-8`);
  await expect(page).toHaveTitle(/Figure 8/i);
  await search(page);
});

test('every protocol’s file has all the modules that they import, without cycles', () => {
  const read = (path: string): string => readFileSync(join(root, 'dist', path), 'utf8');
  const manifest: Manifest = JSON.parse(read('standalone.json'));
  for (const { entry, shared, protocols: parts } of [manifest.page, manifest.worker])
    for (const id of [
      ...protocols.map((each) => each.id),
      CUSTOM,
      SANDBOX,
      COMPARISONS,
      ...(entry === manifest.page.entry
        ? [SLIDE_BLOCKS, ...ROLE_PLAYS.map(({ protocol }) => rolePlayPart(protocol))]
        : []),
    ]) {
      // A user's bundle needs nothing but the worker's shared files.
      if (id !== CUSTOM || entry === manifest.page.entry) expect(parts[id], id).not.toHaveLength(0);
      const names = [...shared, ...parts[id]].filter((name) => name.endsWith('.js'));
      const modules = Object.fromEntries(
        names.map((name) => [name, withoutPreloads(read(`assets/${name}`))]),
      );
      const link = createLinker(modules, (code) => {
        if (/(from|import\(?)["`]\.\/[\w-]+\.js/.test(code))
          throw new Error('An import is not linked.');
        return 'blob:';
      });
      expect(() => names.map(link), id).not.toThrow();
      if (entry === manifest.worker.entry)
        expect(() => new Script(toClassicScript({ entry, modules })), id).not.toThrow();
    }
});

test('a story prints with one stop to a page and its answers last', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await openLink(page, '#/raft/first-visit');
  const stops = Number(/1 of (\d+)/.exec((await captionOf(page).textContent()) ?? '')?.[1]);
  await button(page, 'Share').click();
  await button(page, 'Slides').click();
  const pages = page.getByRole('region', { name: /^Stop \d+$/ });
  for (const format of ['Handout', 'Slides']) {
    await page.getByRole('radio', { name: format }).check();
    await expect(button(page, 'Print or save as PDF')).toBeEnabled({ timeout: 60_000 });
    // Read at once: the pictures must be complete as soon as printing is offered.
    const drawn = await pages.evaluateAll((all) =>
      all.map((each) =>
        ['[data-node]', '[aria-label="Figure"] svg'].every((part) => each.querySelector(part)),
      ),
    );
    expect(drawn).toEqual(Array(stops).fill(true));
    expect(await printPages(page)).toBe(stops + 1);
  }
  await expect(pages.first()).toHaveCSS('background-color', 'rgb(255, 255, 255)');
  expect(await seriousAxeViolations(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(page.locator('html')).not.toHaveAttribute('data-theme');
  await expect(captionOf(page)).toContainText(`1 of ${stops}`);
});

for (const [width, height] of [
  [1024, 768],
  [1920, 1080],
] as const)
  test(`a presented question has the largest type at ${width} × ${height}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await openLink(page, '?present#/multi-paxos/first-visit?t=0.249');
    const question = page.getByRole('region', { name: 'Question' });
    await expect(question).toBeInViewport({ ratio: 1 });
    const typeOf = (part: Locator) =>
      part.evaluate((element) => Number.parseFloat(getComputedStyle(element).fontSize));
    const captionType = await typeOf(captionOf(page).locator('p').first());
    expect(await typeOf(question.getByRole('heading'))).toBeGreaterThan(captionType);
    expect(await typeOf(question.getByRole('listitem').first())).toBeGreaterThanOrEqual(20);
  });
