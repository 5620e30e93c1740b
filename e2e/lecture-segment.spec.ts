import type { Page } from '@playwright/test';
import { choose, openPaused, waitForRun } from './cluster.ts';
import { button } from './course-steps.ts';
import { expect, test } from './fixtures.ts';
import { openOffline } from './navigation.ts';
import { waitUntilSettled } from './settled.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 1280, height: 720 } });

const VOTE = '#/two-phase-commit/be-a-server?decision=2';

const dialOf = (page: Page) => page.getByRole('region', { name: 'Bad network' });

const saveFile = async (page: Page, name: string | RegExp, path: string): Promise<string> => {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  await file.saveAs(path);
  return path;
};

const addSlide = async (page: Page, number: number, part?: string): Promise<void> => {
  await button(page, 'Share').click();
  await button(page, 'Add to').click();
  if (part) await page.getByRole('menu').getByText(part).click();
  await page.getByRole('menuitem', { name: number === 1 ? 'New lecture' : 'Lecture “' }).click();
  await expect(page.getByRole('dialog')).toContainText(`as slide ${number}.`);
  await page.keyboard.press('Escape');
};

const showResult = async (page: Page): Promise<void> => {
  await button(page, 'Result').click();
  await waitForRun(page);
};

/** Adds a commit, a slow network, longer timeouts, a class vote and the coordinator's crash. */
const prepareSegment = async (page: Page): Promise<void> => {
  await openPaused(page, '#/two-phase-commit/free-play?t=1');
  await button(page, /^Transaction/).click();
  await showResult(page);
  await addSlide(page, 1);
  await choose(page, 'Partition', /^Slow network/);
  await dialOf(page).getByText('+200 ms').click();
  await button(page, /^Transaction/).click();
  await showResult(page);
  await addSlide(page, 2);
  await button(page, 'Try longer timeouts').click();
  await waitForRun(page);
  if (await button(page, 'Result').isVisible()) await showResult(page);
  await addSlide(page, 3);
  await page.goto(`./${VOTE}`);
  await addSlide(page, 4, 'Only this decision');
  await openPaused(page, '#/two-phase-commit/free-play?t=1');
  await button(page, /^Transaction/).click();
  for (let press = 0; press < 2; press++) await page.keyboard.press('ArrowRight');
  await button(page, /^Crash coordinator/).click();
  await showResult(page);
  await addSlide(page, 5);
};

test('a segment with a vote in the middle plays from a file with Page Down alone', async ({
  page,
}, info) => {
  test.slow();
  await prepareSegment(page);
  await button(page, 'Share').click();
  await choose(page, 'Add to', /^Open lecture/);
  await openOffline(page, await saveFile(page, 'Download as HTML', info.outputPath('2pc.html')));
  await waitForRun(page);
  const slides: string[][] = [[], [], [], [], []];
  const caption = page.locator('[aria-label="Story"] p, .RolePlay-caption').first();
  const end = page.getByText('This is the end of the lecture.');
  while ((await end.count()) === 0) {
    const number = Number((await button(page, /^Slide \d of 5$/).textContent()).split(' ')[1]);
    const hasDial = number === 2 || number === 3;
    await expect(dialOf(page)).toHaveCount(Number(hasDial));
    if (hasDial) await expect(dialOf(page)).toContainText('Committed', { timeout: 90_000 });
    expect(slides[number - 1].push(await caption.textContent())).toBeLessThan(15);
    await page.keyboard.press('PageDown');
    await waitUntilSettled(page);
    await expect(page.locator('[aria-busy="true"]')).toHaveCount(0);
  }
  expect(slides[2][0]).toContain('200 ms longer');
  expect(slides[3]).toEqual([
    expect.stringContaining('?'),
    expect.not.stringMatching(/^Correct/),
    expect.stringMatching(/^Correct/),
  ]);
  expect(slides[4].join()).toContain('n1, the coordinator, crashes');
  for (const slide of slides)
    expect(slide.filter((text) => text.includes('A prepared participant')).length).toBeLessThan(2);
});

test('a role play’s result is saved as a picture, and as a file with its note', async ({
  page,
}, info) => {
  await page.goto(`./${VOTE}&choice=1`);
  const result = await page.locator('.RolePlay-caption').textContent();
  await button(page, 'Share').click();
  await page.getByRole('textbox', { name: 'Note or question' }).fill('Why <b>did</b> n3 abort?');
  const [picture] = await Promise.all([
    page.waitForEvent('download'),
    choose(page, 'Picture', /PNG/),
  ]);
  expect(picture.suggestedFilename()).toMatch(/\.png$/);
  await openOffline(page, await saveFile(page, /^HTML$/, info.outputPath('result.html')));
  await expect(page.locator('q')).toHaveText('Why <b>did</b> n3 abort?', { timeout: 90_000 });
  await expect(page.locator('.RolePlay-caption')).toHaveText(result);
  await expect(button(page, 'Share')).toBeHidden();
  await button(page, 'Leave').click();
  await waitForRun(page);
});
