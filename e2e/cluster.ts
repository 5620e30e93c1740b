import { readFile } from 'node:fs/promises';
import type { Locator, Page } from '@playwright/test';
import { expect } from './fixtures.ts';
import { waitUntilSettled } from './settled.ts';

/** What a test says about the page in the words of a person who looks at it. */
export const stageOf = (page: Page): Locator => page.getByRole('group', { name: /^The cluster/ });

/** The node as it is drawn, to click on. */
export const nodeOf = (page: Page, id: string): Locator => page.locator(`[data-node="${id}"]`);

/** The node as it is told to a screen reader: `n3, leader, term 1, up, holds x=3`. */
export const toldOf = (page: Page, id: string): Locator =>
  stageOf(page).getByRole('button', { name: new RegExp(`^${id}, `) });

/** Opens a link, whose moment may still lie ahead. */
export const goToLink = async (page: Page, hash: string): Promise<void> => {
  await page.goto(`./${hash}`);
  await expect(stageOf(page)).toBeVisible();
};

/** Waits until the run has reached the time in its link, and has its caption. */
export const waitForRun = async (page: Page): Promise<void> => {
  await expect(stageOf(page)).toBeVisible();
  await waitUntilSettled(page);
  // The caption is also busy while Next plays towards a stop.
  await expect(page.locator('[data-spoken] p > [aria-busy="true"]')).toHaveCount(0);
};

/** Opens a link and waits until the run has reached its time. */
export const openLink = async (page: Page, hash: string): Promise<void> => {
  await page.goto(`./${hash}`);
  await waitForRun(page);
};

/** Presses Pause, after which no action starts to play. A run at rest gets Play and Pause within one frame, and so keeps its moment. */
export const pause = (page: Page): Promise<void> =>
  page.getByRole('button', { name: /^(Play|Pause)$/ }).evaluate((button: HTMLElement) => {
    if (button.ariaLabel === 'Play') button.click();
    button.click();
  });

/** Opens a link and pauses, for a test that acts and then steps. */
export const openPaused = async (page: Page, hash: string): Promise<void> => {
  await openLink(page, hash);
  await pause(page);
};

/** Opens Whole run at Space-time, in the wide layout. */
export const openPanels = async (page: Page): Promise<void> => {
  const button = page.getByRole('button', { name: 'Whole run', exact: true, pressed: false });
  if (!(await button.isVisible())) return;
  // A real click would move the focus and the pointer, on which many tests depend.
  await button.dispatchEvent('click');
  await page.getByRole('tab', { name: 'Space-time' }).dispatchEvent('click');
};

/** Opens a section of Setup from the setup line. */
export const openSetup = async (page: Page, name = 'Cluster'): Promise<void> => {
  await page.getByRole('button', { name: /^Setup:/ }).click();
  await page.getByRole('region', { name: 'Setup' }).getByRole('tab', { name }).click();
};

/** Opens a menu by the start of its button's name, and chooses an item. */
export const choose = async (page: Page, menu: string, item: string | RegExp): Promise<void> => {
  await page.getByRole('button', { name: new RegExp(`^${menu}`), expanded: false }).click();
  await page.getByRole('menuitem', { name: item }).click();
};

/** Saves a picture through Share, and closes Share again. */
export const savePicture = async (page: Page, name: string): Promise<Buffer> => {
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const [file] = await Promise.all([page.waitForEvent('download'), choose(page, 'Picture', name)]);
  await expect(page.getByRole('menu')).toBeHidden();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
  return readFile(await file.path());
};

/** Shows a view of the dock, such as `Script`, in the wide layout or on a phone. */
export const openDockTab = async (page: Page, name: string): Promise<void> => {
  const dock = page.getByRole('region', { name: 'Whole run' });
  const opener = page
    .getByRole('button', { name: 'Whole run', exact: true })
    .or(page.getByRole('tab', { name: 'Whole run' }));
  await expect(opener).toBeVisible();
  const isCovered =
    (await page.locator('[data-floating]').isVisible()) && !(await dock.isVisible());
  if (isCovered || (await opener.getAttribute('aria-pressed')) !== 'true') await opener.click();
  await dock.getByRole('tab', { name, exact: true }).click();
};

/** Follows a link of the top bar. */
export const navigateTo = (page: Page, name: string): Promise<void> =>
  page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name }).click();

/** Waits for animation frames. The clock and the messages are drawn a frame after the run changes. */
export const waitForFrames = (page: Page, count = 2): Promise<void> =>
  page.evaluate(async (frames) => {
    for (let frame = 0; frame < frames; frame++) await new Promise(requestAnimationFrame);
  }, count);

/** Returns the time on the clock, in seconds. */
export const shownSeconds = async (page: Page): Promise<number> => {
  await waitForFrames(page);
  // Lists of events have times too.
  return Number.parseFloat((await page.locator('time:not(li *)').first().textContent()) ?? 'NaN');
};

/**
 * Clicks Next and presses the right arrow, which jumps to the story's next stop. Both happen in one task:
 * if playback reached the stop in between, the key would start towards the stop after it. The jump
 * can take several frames, so this waits for the new caption.
 */
export const jumpToNextStop = async (page: Page): Promise<void> => {
  const caption = page.getByRole('region', { name: 'Story' }).locator('p').first();
  const before = await caption.textContent();
  await page.getByRole('button', { name: 'Next', exact: true }).evaluate((next: HTMLElement) => {
    next.click();
    next.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
  });
  await expect(caption).not.toHaveText(before ?? '');
};

/** Every node and client as a screen reader would be told of them. */
export const visibleState = async (page: Page): Promise<string[]> =>
  stageOf(page)
    .getByRole('button', { name: /^(n\d+|client c\d+), / })
    .evaluateAll((elements) => elements.map((element) => element.getAttribute('aria-label') ?? ''));

/** Panels can show an event this many frames after it happened. */
const FRAMES_UNTIL_DRAWN = 24;

/** Goes from one moment that matters to the next until the locator is there. */
export const nextMomentsUntil = async (page: Page, there: Locator, most = 40): Promise<void> => {
  for (let moment = 0; moment < most; moment++) {
    if (await there.isVisible()) return;
    await waitForFrames(page, FRAMES_UNTIL_DRAWN);
    if (await there.isVisible()) return;
    await page.keyboard.press('Shift+.');
  }
  await expect(there).toBeVisible();
};

/** Draws a line across the stage, from one point to another, as shares of its width and height. */
export const slice = async (
  page: Page,
  from: readonly [number, number],
  to: readonly [number, number],
): Promise<void> => {
  const box = await stageOf(page).boundingBox();
  if (box === null) throw new Error('The stage is not on the page.');
  const point = ([x, y]: readonly [number, number]) =>
    [box.x + x * box.width, box.y + y * box.height] as const;
  await page.mouse.move(...point(from));
  await page.mouse.down();
  await page.mouse.move(...point(to), { steps: 12 });
  await page.mouse.up();
};

/** The link and the fingerprint that the share popover shows. */
export const shared = async (
  page: Page,
): Promise<{ readonly hash: string; readonly fingerprint: string }> => {
  await page.getByRole('button', { name: 'Share' }).click();
  const popover = page.getByRole('dialog', { name: 'Share this run' });
  await page.getByRole('radio', { name: 'At this moment' }).check();
  const url = await popover.getByLabel('Link to this moment').inputValue();
  await choose(page, 'Other options', 'Actions and fingerprint');
  await expect(page.getByRole('menu')).toBeHidden();
  const fingerprint = (await popover.locator('code').first().textContent()) ?? '';
  await page.keyboard.press('Escape');
  return { hash: url.slice(url.indexOf('#')), fingerprint };
};
