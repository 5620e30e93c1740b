import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { seriousAxeViolations } from './axe.ts';
import { choose, openLink } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { openOffline } from './navigation.ts';
import { pressUntil } from './settled.ts';

test.use({ reducedMotion: 'reduce', viewport: { width: 1024, height: 768 } });

const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true });

const WORDS = 'Any of these servers may fail.';

test('a lecture made with the mouse plays offline with a remote alone', async ({ page }, info) => {
  test.slow();
  const caption = page.getByRole('region', { name: 'Story' });
  const hiddenCells = button(page, /show the answer$/);
  const add = async (number: number): Promise<void> => {
    await button(page, 'Share').click();
    await expect(page.getByText('This link opens only on this computer.')).toBeVisible();
    await page.getByRole('radio', { name: 'From the start' }).check();
    await choose(page, 'Add to', number === 1 ? 'New lecture' : 'Lecture “');
    await expect(page.getByRole('dialog')).toContainText(`as slide ${number}.`);
  };
  const save = async (name: string, start: () => Promise<void>): Promise<string> => {
    const [download] = await Promise.all([page.waitForEvent('download'), start()]);
    await download.saveAs(info.outputPath(name));
    return info.outputPath(name);
  };

  await test.step('free play, and a picture of its cluster', async () => {
    await openLink(page, '#/raft/free-play?t=1');
    await button(page, /^Write$|^Write x/).click();
    await page.getByRole('tab', { name: 'States' }).click();
    await add(1);
    const svg = readFileSync(
      await save('cluster.svg', () => choose(page, 'Picture', 'Cluster as SVG')),
      'utf8',
    );
    expect(svg).toContain('>n5<');
    expect(svg).not.toMatch(/var\(|class=/);
  });

  const count = await test.step('a hidden table, and its picture', async () => {
    await openLink(page, '#/two-phase-commit/free-play?t=1');
    await page.getByRole('tab', { name: 'What if' }).click();
    await button(page, 'Hide the answers').click();
    await expect(button(page, 'Save table')).toBeEnabled({ timeout: 90_000 });
    const svg = readFileSync(
      await save('table.svg', () => choose(page, 'Save table', 'Download as SVG')),
      'utf8',
    );
    expect(svg).toContain('Sending COMMIT');
    expect(svg).not.toMatch(/Blocked|Committed/);
    await add(2);
    return hiddenCells.count();
  });

  await test.step('a story in the lecturer’s words', async () => {
    await openLink(page, '#/abd/free-play?t=1');
    await button(page, /^Write$|^Write x/).click();
    await button(page, 'Result').click();
    await expect(page.getByRole('region', { name: 'Story' })).toContainText('Step through');
    for (const name of ['Share', 'Edit captions', /Stop 1 /, 'Drop this stop'])
      await button(page, name).click();
    await page.getByLabel('Text of this stop').fill(WORDS);
    await add(3);
  });

  await test.step('a comparison', async () => {
    await page.goto('./#/compare/replica-dies/abd,chain-replication?servers=3&seeds=1..1');
    await expect(button(page, 'Play all')).toBeVisible();
    await add(4);
  });

  await choose(page, 'Add to', /^Open lecture/);
  await expect(button(page, 'Present')).toBeVisible();
  await expect(page.getByRole('main')).not.toContainText(/\d points?|0 questions/);
  const html = await save('lecture.html', () => button(page, 'Download as HTML').click());
  await openOffline(page, html);

  const bar = page.getByRole('navigation', { name: 'Lecture' });
  const reach = (key: string, hasText: string) => pressUntil(page, key, bar.filter({ hasText }));

  await expect(bar).toContainText('Raft');
  await expect(caption).toContainText('x=1');
  await expect(page.getByRole('tab', { name: 'States', selected: true })).toBeVisible();
  await reach('PageDown', 'Two-phase commit');
  await expect(hiddenCells).toHaveCount(count, { timeout: 90_000 });
  for (const [key, revealed] of [
    ['PageDown', 1],
    ['PageDown', 2],
    ['PageUp', 1],
  ] as const) {
    await page.keyboard.press(key);
    await expect(hiddenCells).toHaveCount(count - revealed);
  }
  await page.reload();
  await expect(hiddenCells).toHaveCount(count - 1, { timeout: 90_000 });
  expect(await seriousAxeViolations(page)).toEqual([]);
  await reach('PageDown', 'Slide 3');
  await expect(caption).toContainText(WORDS);
  await reach('PageDown', 'Replica crash');
  await pressUntil(page, 'PageDown', page.getByRole('rowheader', { name: /lost/i }));
  for (const item of ['Slide 3', 'Slide 2', 'Slide 1']) await reach('PageUp', item);
  await expect(caption).toContainText('x=1');
});
