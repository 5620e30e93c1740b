import { readFileSync } from 'node:fs';
import { expect, type FrameLocator, type Locator, type Page } from '@playwright/test';

export const button = (page: Page | FrameLocator, name: string | RegExp): Locator =>
  page.getByRole('button', { name, exact: true });

export const link = (page: Page | FrameLocator, name: string | RegExp): Locator =>
  page.getByRole('link', { name, exact: true });

/** Crashes a server from a challenge's list of moves. */
export const crashInChallenge = async (page: Page | FrameLocator, node: string): Promise<void> => {
  await button(page, 'Crash 1 left').click();
  await page.getByRole('menuitem', { name: `Crash ${node}` }).click();
};

/** Returns the file that an action downloads, in the form that a file input takes. */
export const download = async (page: Page, action: () => Promise<void>) => {
  const [file] = await Promise.all([page.waitForEvent('download'), action()]);
  return {
    name: file.suggestedFilename(),
    mimeType: 'application/json',
    buffer: readFileSync(await file.path()),
  };
};

/** Chooses files with the button of this name. */
export const upload = async (page: Page, name: string, files): Promise<void> => {
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    button(page, name).click(),
  ]);
  await chooser.setFiles(files);
};

/** Reaches a control with Tab alone and presses Enter. */
export const activate = async (target: Locator): Promise<void> => {
  const { keyboard } = target.page();
  for (
    let count = 0;
    count < 60 && !(await target.evaluate((each) => each.matches(':focus')));
    count++
  )
    await keyboard.press('Tab');
  await expect(target).toBeFocused();
  await keyboard.press('Enter');
};
