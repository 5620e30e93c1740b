import type { Locator, Page } from '@playwright/test';
import decodeQr from 'jsqr';
import { freePlayOf } from '../src/protocols/free-play.ts';
import { loadProtocol } from '../src/protocols/index.ts';
import { encodeLink } from '../src/scenario/links/encode-link.ts';
import { packNote } from '../src/scenario/links/note.ts';
import { axeViolationsInBothThemes } from './axe.ts';
import { nodeOf, openLink, stageOf, visibleState, waitForRun } from './cluster.ts';
import { expect, test } from './fixtures.ts';

test.use({ viewport: { width: 1366, height: 657 }, contextOptions: { reducedMotion: 'reduce' } });

/** Every participant has voted Yes, and the coordinator has crashed undecided. */
const BLOCKED =
  '#/two-phase-commit/s/2/z2y6Q4kYYNWpWwCs4VN1IfU-UiS5FaWmKhRAyh9IbJkYwaPLBDW6UOpFkEORBEB1DRHVMNxDiHrYkNzAIi2pE6hPk3DUp8k4xEFFDZJ4LEp-QYlDQwMjQ0sjYB7A4Q3MzIwZq-CWCSQw0oARFgCKL6tqoJ3AmgoYXcDS1KgWAA?t=2';
const INSIDE_N3 = `${BLOCKED}&open=details&node=n3`;
const SENTENCE = 'Here n1 is only cut off, and c1 has been told “committed”. n3 cannot tell';

const button = (page: Page, name: string): Locator =>
  page.getByRole('button', { name, exact: true });
const region = (within: Page | Locator, name: string): Locator =>
  within.getByRole('region', { name, exact: true });

/** Returns the addresses of the open Share's link, embed and HTML file. */
const listAddresses = async (page: Page): Promise<readonly string[]> => {
  await button(page, 'Embed').click();
  const code = await page.getByLabel('Embed code').inputValue();
  const download = page.waitForEvent('download');
  await button(page, 'HTML').click();
  const path = test.info().outputPath('shared.html');
  await (await download).saveAs(path);
  return [
    await page.getByLabel('Link to this moment').inputValue(),
    /src="(.*?)"/.exec(code)[1].replaceAll('&amp;', '&'),
    `file://${path}`,
  ];
};

const visit = async (page: Page, url: string): Promise<void> => {
  await page.goto('about:blank');
  await page.goto(url);
  await waitForRun(page);
};

const shareOtherRun = async (page: Page): Promise<void> => {
  await openLink(page, INSIDE_N3);
  await button(page, 'Show that run').click();
  await expect(region(page, 'Story')).toContainText(SENTENCE);
  await button(page, 'Share').click();
};

test('a note arrives as text in a link, an embed and a file, and one key leads through it', async ({
  page,
}) => {
  const note = '</script><b>Why</b> is "n3" blocked & \'stuck\'? 🤔 למה';
  await openLink(page, BLOCKED);
  await button(page, 'Share').click();
  await expect(page.getByLabel('Link to this moment')).toBeFocused();
  await page.getByLabel('Note or question').pressSequentially(note);
  expect(await axeViolationsInBothThemes(page)).toEqual([]);
  for (const url of await listAddresses(page)) {
    await visit(page, url);
    await expect(page.locator('q')).toHaveText(note);
  }
  expect(await axeViolationsInBothThemes(page)).toEqual([]);
  await button(page, 'Watch from the start').press('Enter');
  await button(page, 'Pause').click();
  await page.reload();
  await button(page, 'Watch from the start').press('Enter');
  await expect(button(page, 'Show caption')).toBeFocused({ timeout: 60_000 });
  await page.keyboard.press('Enter');
  await expect(page.locator('q')).toHaveCount(0);
});

test('another run arrives with its sentence and the first run in a link, an embed and a file', async ({
  page,
}) => {
  await shareOtherRun(page);
  const sent = await visibleState(page);
  for (const url of await listAddresses(page)) {
    await visit(page, url);
    await expect(region(page, 'Story')).toContainText(SENTENCE);
    await expect(region(page, 'Inside n3')).toContainText('Nothing above has changed');
    await expect.poll(() => visibleState(page)).toEqual(sent);
    await button(page, 'Back to my run').first().click();
    await expect(nodeOf(page, 'n1')).toHaveAttribute('data-status', 'down');
  }
});

test('another run makes two slides with the panel, on paper and in a lecture', async ({ page }) => {
  await shareOtherRun(page);
  await button(page, 'Slides').click();
  const slides = page.locator('#printed > section');
  await expect(slides).toContainText(['For all n3 knows, n1 is only cut off', SENTENCE]);
  await expect(slides).toHaveText([/On disk/, /On disk/]);
  await page.keyboard.press('Escape');
  await button(page, 'Share').click();
  await button(page, 'Add to').click();
  await page.getByRole('menuitem', { name: 'New lecture' }).click();
  await expect(page.getByText('as slides 1 and 2.').first()).toBeVisible();
  await button(page, 'Add to').click();
  await page.getByRole('menuitem', { name: /^Open lecture/ }).click();
  await expect(stageOf(page)).toHaveCount(0);
  await button(page, 'Present').click();
  await expect(nodeOf(page, 'n1')).toHaveAttribute('data-status', 'down');
  await page.keyboard.press('PageDown');
  await expect(region(page, 'Story')).toContainText(SENTENCE);
  await expect(region(page, 'Inside n3')).toBeVisible();
});

test('in Present, another run moves no server, whichever run has the partition', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const places = () =>
    page
      .locator('[data-node^="n"]')
      .evaluateAll((nodes: SVGGElement[]) =>
        nodes.map((node) => [node.getScreenCTM().e, node.getScreenCTM().f].map(Math.round)),
      );
  const script = [{ atMicros: 1e6, intervention: { kind: 'partition', groups: [['n3', 'n4']] } }];
  const scenario = { ...freePlayOf(await loadProtocol('raft')).scenario, script };
  const { hash } = encodeLink({ scenario, atMicros: 2e6, eventCount: null }, []);
  for (const link of [INSIDE_N3, `${hash}&open=details&node=n3`]) {
    await openLink(page, `?present${link}`);
    await button(page, 'Show that run').hover();
    const before = await places();
    expect(new Set(before.map(String)).size).toBe(before.length);
    await button(page, 'Show that run').click();
    await expect(region(page, 'Another run')).toBeVisible();
    await expect.poll(places).toEqual(before);
  }
});

test('Present shows a QR code, from which a phone arrives on the cluster with the server selected', async ({
  page,
}) => {
  await openLink(page, `?present${INSIDE_N3}`);
  await button(page, 'QR code').press('Enter');
  const { pixels, size } = await page
    .getByAltText('The link as a QR code')
    .evaluate(async (image: HTMLImageElement) => {
      await image.decode();
      const size = image.width;
      const context = new OffscreenCanvas(size, size).getContext('2d');
      context.imageSmoothingEnabled = false;
      context.drawImage(image, 0, 0, size, size);
      return { pixels: context.getImageData(0, 0, size, size).data, size };
    });
  expect(await axeViolationsInBothThemes(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(button(page, 'QR code')).toBeFocused();
  await page.setViewportSize({ width: 390, height: 664 });
  const url = decodeQr(pixels, size, size).data;
  for (const note of ['', `&note=${packNote('Why?')}`]) {
    await visit(page, url + note);
    await expect(nodeOf(page, 'n3')).toBeVisible();
    await expect(nodeOf(page, 'n3')).toHaveAttribute('data-selected', 'true');
    await expect(region(page, 'Inside n3')).toHaveCount(0);
  }
});

test('an error page opens a link that mail has wrapped', async ({ page }) => {
  const lines = `https://example.org/${BLOCKED}`.match(/.{1,72}/g);
  for (const cut of [new URL(lines[0]).hash, '#/course/1/tlz7FZbRCoIwAEXf9xUDob']) {
    await page.goto(`./${cut}`);
    const field = page.getByLabel('paste them all here');
    await field.fill('Hello');
    await field.press('Enter');
    await expect(page.getByText('This text has no link')).toBeVisible();
    expect(await axeViolationsInBothThemes(page)).toEqual([]);
    await field.fill(lines.join('\n> '));
    await button(page, 'Open link').click();
    await expect(nodeOf(page, 'n1')).toHaveAttribute('data-status', 'down');
  }
});
