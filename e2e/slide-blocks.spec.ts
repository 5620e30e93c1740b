import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { root } from '../src/tools/tooling/process.mjs';
import { seriousAxeViolations } from './axe.ts';
import { button, download } from './course-steps.ts';
import { expect, test } from './fixtures.ts';
import { openOffline } from './navigation.ts';

test.describe.configure({ timeout: 180_000 });
test.use({ viewport: { width: 1280, height: 720 }, contextOptions: { reducedMotion: 'reduce' } });

const openEditor = async (page: Page, file): Promise<void> => {
  await page.goto('./#/course/edit');
  await page.locator('main input[type=file]').setInputFiles(file);
};

const openExport = async (page: Page, path: string): Promise<void> => {
  writeFileSync(
    path,
    (await download(page, () => button(page, 'Download as HTML').click())).buffer,
  );
  await openOffline(page, path);
};

const expectTitle = (page: Page, title: string): Promise<void> =>
  expect(page.getByRole('heading', { level: 1 })).toHaveText(title);

const turnTo = async (page: Page, title: string, key = 'PageDown'): Promise<void> => {
  await page.keyboard.press(key);
  await expectTitle(page, title);
};

test('an exported file shows slides with their figures, and their HTML as text', async ({
  page,
}, info) => {
  await openEditor(page, join(root, 'src/course/testing/slides-version-1.txt'));
  await openExport(page, info.outputPath('slides.html'));
  const slide = page.getByRole('main');
  await expectTitle(page, 'Roles');
  await turnTo(page, 'Three roles');
  await expect(slide.locator('li strong')).toHaveText(['follower', 'candidate']);
  await expect(slide.getByRole('group', { name: /^State chart/ })).toBeInViewport({ ratio: 1 });
  expect(await seriousAxeViolations(page)).toEqual([]);
  await turnTo(page, 'Two RPCs');
  await expect(slide.getByRole('row')).toHaveCount(3);
  await expect(slide).toContainText('<img src=x onerror=alert(1)>');
  await expect(slide.locator('a, b, img')).toHaveCount(0);
  await button(page, 'Slide 3 of 8').click();
  await page.getByRole('menuitem', { name: '8. A counterexample' }).click();
  await expect(slide.getByRole('img')).toBeVisible();
  await turnTo(page, 'A split vote', 'PageUp');
  await page.reload();
  await expect(slide.locator('[data-node]').first()).toBeVisible();
  await turnTo(page, 'A counterexample');
});

test('an exported file draws histories, quorums and maps whole, and describes them', async ({
  page,
}, info) => {
  await openEditor(page, join(root, 'src/course/testing/slide-figures-version-1.txt'));
  await openExport(page, info.outputPath('figures.html'));
  await expectTitle(page, 'Pictures');
  const figure = page.getByRole('main').getByRole('img');
  for (const [title, description, text] of [
    ['Is it linearizable?', /Afterwards, c3 read x = 0\.$/, 'wrote x = 1'],
    ['Drawn with bars', /Linearizable, in the order/, '✓ Linearizable'],
    ['A story’s history', /Not linearizable/, '✗ read x = nothing'],
    ['R + W > N', /Read quorum: n2 and n3/, 'R = 2'],
    ['Two majorities', /n3 to n5/, 'Another majority'],
    ['An election', /Voted: n3 to n5/, 'Voted'],
    ['Regions', /Round trips from Tokyo/, '265 ms'],
    ['A ready placement', /Pune has n4/, 'n5'],
    ['A typed placement', /n3 is the leader/, 'c1'],
    ['A link’s placement', /Tokyo has n3 and c1/, 'c2'],
  ] as const) {
    await turnTo(page, title);
    await expect(figure).toHaveAccessibleName(description);
    await expect(figure.getByText(text, { exact: true })).toBeInViewport({ ratio: 0.99 });
    if (title === 'R + W > N' || title === 'A ready placement')
      expect(await seriousAxeViolations(page)).toEqual([]);
  }
});

test('the editor keeps a slide with a mistake, and a long slide shrinks to fit', async ({
  page,
}, info) => {
  const buffer = Buffer.from('# Course: Only slides\n```slide First\nText\n```');
  await openEditor(page, { name: 'slides.md', mimeType: 'text/plain', buffer });
  await button(page, 'Add slide').click();
  const source = page.getByRole('textbox', { name: /^Slide:/ }).last();
  await source.fill('Long\nfigure: no such thing');
  await expect(page.getByText(/^Line 2: .*Unknown figure/)).toBeVisible();
  await page.reload();
  await expect(source).toHaveValue('Long\nfigure: no such thing');
  await source.fill(`Long${'\n- A point'.repeat(12)}`);
  await button(page, 'Move step 1.2 up').click();
  await openExport(page, info.outputPath('slides.html'));
  await expect(page.getByRole('main').getByRole('listitem').nth(11)).toBeInViewport({ ratio: 1 });
  await turnTo(page, 'First');
});
