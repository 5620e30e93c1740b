import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { packText } from '../src/scenario/links/pack-text.ts';
import { root } from '../src/tools/tooling/process.mjs';
import { seriousAxeViolations } from './axe.ts';
import { button, link } from './course-steps.ts';
import { expect, test } from './fixtures.ts';

test.describe.configure({ timeout: 300_000 });
test.use({ viewport: { width: 1366, height: 657 }, colorScheme: 'dark' });

const EVERY_KIND = readFileSync(join(root, 'src/course/testing/every-kind-of-slide.txt'), 'utf8');

const countPages = async (page: Page): Promise<number> =>
  (await page.pdf()).toString('latin1').match(/\/Type \/Page\b/g)?.length ?? 0;

const slide = (page: Page, title: string) =>
  page.locator('article > section').filter({ has: page.getByRole('heading', { name: title }) });

test('a handout prints every kind of slide in light colours, despite one that is broken', async ({
  page,
}) => {
  await page.addInitScript(() => {
    window.print = () => {
      document.body.dataset.unfinished = `${document.querySelectorAll('[data-loading]').length}`;
    };
  });
  await page.goto(`./#/course/read/1/${packText(`${EVERY_KIND}- raft/no-such-story | Broken`)}`);
  await button(page, 'Print or save as PDF').waitFor();
  await page.keyboard.press('Control+p');
  await expect(page.locator('body')).toHaveAttribute('data-unfinished', '0', { timeout: 240_000 });
  await expect(page.getByRole('alert')).toHaveText(/no-such-story/);
  await expect(page.getByRole('article')).not.toContainText('note for the lecturer');
  for (const [title, selector] of [
    ['A cluster', 'figure svg'],
    ['An excerpt', 'svg[aria-label="Messages"]'],
    ['A whole story', '[data-node]'],
    ['A whole story', '[data-question] li'],
    ['A whole story', '[data-answer]'],
    ['A whole story', '[data-steps] li'],
    ['A diagram', 'img'],
    ['A wait', '[aria-label="What the client waited for"] svg'],
    ['Pseudocode', '[data-line]'],
    ['What if', 'td a'],
    ['Failures', 'td a'],
    ['A pair', 'tr[data-differs="true"]'],
    ['Two runs', '[data-node]'],
    ['A comparison', 'tbody td'],
    ['An exercise', 'li'],
    ['A design problem', '[data-region]'],
    ['A chapter', 'a[href$="#/chapter/raft"]'],
  ])
    await expect(slide(page, title).locator(selector).first(), title).toBeVisible();
  expect(await seriousAxeViolations(page)).toEqual([]);
  expect(await countPages(page)).toBeGreaterThan(8);
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('html')).toHaveCSS('color-scheme', 'light');
});

test('no card covers another card’s tag on a pair’s small stages', async ({ page }) => {
  const lecture = '# Course: Pairs\n- pair/who-was-told\n- pair/who-answers';
  await page.goto(`./#/course/read/1/${packText(lecture)}`);
  for (const sheet of [0, 1])
    await page.locator('article > section').nth(sheet).locator('[data-tag]').first().waitFor();
  const covered = await page.locator('[data-tag]').evaluateAll(
    (tags) =>
      tags.filter((tag) => {
        const box = tag.getBoundingClientRect();
        return [...document.querySelectorAll('[data-mark="card"] > rect')]
          .filter((card) => card.parentElement !== tag.parentElement)
          .map((card) => card.getBoundingClientRect())
          .some(
            ({ bottom, left, right, top }) =>
              left < box.right && box.left < right && top < box.bottom && box.top < bottom,
          );
      }).length,
  );
  expect(covered).toBe(0);
});

test('Teach, the handout and Present count the same slides, and the menu opens at the current one', async ({
  page,
}) => {
  await page.goto('./#/course/teach');
  const tile = page.getByRole('region', { name: 'Ready to give' }).getByRole('region').first();
  const count = Number.parseInt(await tile.getByText(/^\d+ slides$/).textContent(), 10);
  await tile.getByRole('link', { name: 'Read or print' }).click();
  await button(page, 'Print or save as PDF').waitFor();
  await page.reload();
  await expect(page.locator('article > section').last()).toHaveAccessibleName(`Slide ${count}`);
  await button(page, 'Present').click();
  await button(page, `Slide 1 of ${count}`).press('Enter');
  await expect(page.getByRole('menuitem').first()).toBeFocused();
  expect(
    await page.getByRole('menu').locator('[role="group"][aria-label]').count(),
  ).toBeGreaterThan(1);
  await page.keyboard.press('End');
  await page.keyboard.press('Enter');
  await button(page, `Slide ${count} of ${count}`).press('Enter');
  const last = page.getByRole('menuitem').last();
  await expect(last).toHaveAttribute('aria-current', 'true');
  await expect(last).toBeFocused();
  await expect(last).toBeInViewport();
});

test('long pages print more than their first screen', async ({ page }) => {
  const exercises = [...Array(30).keys()].map((seed) => `- exercise/quorums?seed=${seed}`);
  for (const [hash, name] of [
    ['#/course', /^Start/],
    [`#/course/1/${packText(['# Assignment: Long', ...exercises].join('\n'))}`, /^Start: Choose/],
    ['#/help/teaching', 'Licences'],
  ] as const) {
    await page.goto(`./${hash}`);
    await link(page, name).waitFor();
    expect(await countPages(page), hash).toBeGreaterThan(1);
  }
});
