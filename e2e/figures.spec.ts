import { readFile } from 'node:fs/promises';
import type { Locator, Page } from '@playwright/test';
import { seriousAxeViolations } from './axe.ts';
import { choose, nodeOf, openLink, savePicture, stageOf } from './cluster.ts';
import { expect, test } from './fixtures.ts';

const figureOf = (page: Page) => page.getByRole('region', { name: 'Figure', exact: true });
const drawingOf = (page: Page) => figureOf(page).getByRole('img');
type Box = Readonly<Record<'x' | 'y' | 'width' | 'height', number>>;
const isBefore = (one: Box, other: Box): boolean =>
  one.x + one.width <= other.x + 1 || one.y + one.height <= other.y + 1;
const areApart = (one: Box, other: Box): boolean => isBefore(one, other) || isBefore(other, one);
const hole = '#/multi-paxos/first-visit?t=0.249';

test('panels are closed at first, stay open for a protocol’s address, and give way to a link', async ({
  page,
}) => {
  await openLink(page, hole);
  const events = page.getByRole('region', { name: 'Events', exact: true });
  await expect(drawingOf(page)).toBeVisible();
  await expect(events).toHaveCount(0);
  await expect(page.locator('#dock')).toHaveCount(0);
  await page.keyboard.press('\\');
  await openLink(page, '#/raft');
  await expect(events).toBeVisible();
  await openLink(page, hole);
  await expect(drawingOf(page)).toBeVisible();
  await expect(events).toHaveCount(0);
});

for (const [width, height, query] of [
  [1440, 900, ''],
  [390, 664, ''],
  [1024, 768, '?present'],
  [390, 664, '?present'],
  [800, 500, '?embed'],
] as const) {
  test(`stage, figure and question are whole and do not overlap at ${width} × ${height} ${query}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await openLink(page, `${query}${hole}`);
    const question = page.getByRole('region', { name: 'Question' });
    await expect(question).toBeInViewport({ ratio: 1 });
    const boxOf = async (part: Locator) =>
      (await part.boundingBox()) ?? Promise.reject(new Error('A part is missing.'));
    const stage = await boxOf(stageOf(page));
    expect(areApart(stage, await boxOf(question))).toBe(true);
    const isPhone = width === 390;
    if (isPhone) await page.getByRole('tab', { name: 'Slots' }).click();
    await expect(figureOf(page).getByRole('table').first()).toContainText(/slot 2 \(open\).*hole/);
    await expect(drawingOf(page)).toBeInViewport({ ratio: 1 });
    const figure = await boxOf(figureOf(page));
    expect(areApart(figure, await boxOf(question))).toBe(true);
    if (isPhone) await expect(stageOf(page)).toBeHidden();
    else expect(areApart(figure, stage)).toBe(true);
    expect(await seriousAxeViolations(page)).toEqual([]);
  });
}

test('the figure keeps its conclusion back during a question', async ({ page }) => {
  await openLink(page, hole);
  await expect(drawingOf(page)).toContainText('hole');
  await expect(figureOf(page)).not.toContainText(/blocks the execution/);
  await openLink(page, '#/multi-paxos/first-visit?t=0.255');
  await expect(figureOf(page)).toContainText(/blocks the execution/);
});

test('feedback on a wrong answer explains the chosen option before the correct one', async ({
  page,
}) => {
  await openLink(page, '#/pbft/first-visit?t=0.127');
  await page.getByRole('button', { name: /Yes, because n1 votes for both/ }).click();
  await page.getByRole('button', { name: 'See what happens' }).click();
  await expect(page.getByRole('region', { name: 'Feedback' })).toHaveText(
    /^Not quite\. You chose “Yes.*Answer: No/,
  );
});

test('pointing at the figure highlights the stage, and the other way round', async ({ page }) => {
  await openLink(page, hole);
  const row = (id: string) => drawingOf(page).locator(`[data-subject="${id}"]`).last();
  await row('n3').hover();
  await expect(nodeOf(page, 'n3')).toHaveAttribute('data-hovered', 'true');
  await nodeOf(page, 'n4').getByText('n4', { exact: true }).hover();
  await expect(row('n4')).toHaveAttribute('data-highlighted', 'true');
  await expect(row('n3')).toHaveAttribute('data-highlighted', 'false');
});

test('a figure can be read as text and downloaded as SVG and PNG', async ({ page }) => {
  await openLink(page, '#/pbft/first-visit?t=0.127');
  const svg = (await savePicture(page, 'Figure as SVG')).toString();
  expect(svg).toMatch(/^<svg xmlns=.*>pre-prepare<.*x=3</s);
  expect(svg).not.toMatch(/var\(|oklch/);
  expect((await savePicture(page, 'Figure as PNG')).subarray(1, 4).toString()).toBe('PNG');
  await choose(page, 'Figure options', 'Show as text');
  await expect(figureOf(page).getByRole('list').last()).toContainText(/x=3” to n3, n4/);
});

test('Share shows the whole run as a message diagram, and saves it', async ({ page }) => {
  await openLink(page, '#/pbft/first-visit?t=0.127');
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const preview = page.getByRole('button', { name: 'Diagram', exact: true });
  await page.getByRole('radio', { name: 'At this moment' }).check();
  await preview.press('Enter');
  const dialog = page.getByRole('dialog', { name: 'Message diagram' });
  await expect(dialog.getByRole('img', { name: 'Message diagram' })).toBeInViewport({
    ratio: 0.99,
  });
  const save = async (name: string): Promise<Buffer> => {
    const [file] = await Promise.all([
      page.waitForEvent('download'),
      dialog.getByRole('button', { name }).click(),
    ]);
    return readFile(await file.path());
  };
  const svg = (await save('Save as SVG')).toString();
  expect(svg).toMatch(/^<svg xmlns=.*x=1<.*>COMMIT<.*x=3</s);
  expect(svg).not.toMatch(/var\(|oklch/);
  expect((await save('Save as PNG')).subarray(1, 4).toString()).toBe('PNG');
  await page.keyboard.press('Escape');
  await expect(preview).toBeFocused();
});

test('an animated reorganisation ends in the same picture as no animation', async ({
  page: animated,
  context,
}) => {
  const boxes = (page: Page) =>
    drawingOf(page)
      .locator('rect')
      .evaluateAll((all) =>
        all.map((each) => {
          const { x, y } = each.getBoundingClientRect();
          return { x, y, opacity: getComputedStyle(each).fillOpacity };
        }),
      );
  const reorganise = async (
    page: Page,
    reducedMotion: 'reduce' | 'no-preference',
  ): Promise<void> => {
    await page.emulateMedia({ reducedMotion });
    await openLink(page, '#/nakamoto/first-visit?t=2.09');
    await expect(drawingOf(page)).toContainText('#8');
    // The first press would pause at the violation; the second goes on to the next stop.
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('ArrowRight');
    await expect(figureOf(page)).toContainText(/#9 [^.]*tip of n1 n2 n3 n4/);
    await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  };
  const still = await context.newPage();
  await reorganise(still, 'reduce');
  await reorganise(animated, 'no-preference');
  // The figure may still be moving, so both pictures are read each time.
  await expect(async () => {
    const exact = await boxes(still);
    expect(exact).not.toEqual([]);
    const moved = await boxes(animated);
    expect(moved).toHaveLength(exact.length);
    const near = ({ x, y, opacity }) => ({
      x: expect.closeTo(x, 0),
      y: expect.closeTo(y, 0),
      opacity,
    });
    expect(moved).toEqual(expect.arrayContaining(exact.map(near)));
    expect(exact).toEqual(expect.arrayContaining(moved.map(near)));
  }).toPass({ timeout: 20_000 });
});

test('a presentation shows violated properties', async ({ page }) => {
  await openLink(page, '?present#/nakamoto/first-visit?t=2.15');
  await expect(figureOf(page)).toContainText(/x=7, struck out.*on a shorter fork/);
  await expect(
    page
      .getByRole('region', { name: 'Verdicts' })
      .getByRole('button', { name: /^(Allowed|Expected|Violated)/ }),
  ).toBeInViewport({ ratio: 1 });
});

test('a presented figure that lacks room shows one diagram at a time', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await openLink(page, '?present#/paxos/first-visit?t=0.2');
  await expect(page.getByRole('region', { name: 'Question' })).toBeVisible();
  await expect(drawingOf(page)).toContainText('time →');
  await page.getByRole('button', { name: /^Part 1 of 2/ }).press('Enter');
  await expect(drawingOf(page)).not.toContainText('time →');
  await expect(drawingOf(page)).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('button', { name: /^Part 2 of 2/ })).toBeFocused();
});
