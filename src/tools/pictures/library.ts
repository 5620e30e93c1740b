import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright';
import {
  PICTURE_THEMES,
  STARTING_POINTS,
  type StartingPoint,
} from '../../course/starting-points.ts';
import { root } from '../tooling/process.mjs';
import { captionOf } from './controls.ts';

const FOLDER = 'src/panels/learn/library/pictures';
const STAGE = 'svg[data-mesh]';

/** About twice a card's width, for dense screens. */
const MAX_WIDTH = 840;

/** The moment of each run to draw: a time, or a number of presses of Next. */
const MOMENTS: Readonly<
  Record<StartingPoint['id'], { readonly seconds?: number; readonly steps?: number }>
> = {
  election: { steps: 2 },
  quorums: { seconds: 0.45 },
  'blocked-commit': { steps: 3 },
  world: {},
  rumour: { steps: 3 },
  'two-protocols': { seconds: 4.2 },
};

const settle = async (page: Page): Promise<void> => {
  await page.locator(`html[data-pending='0'] ${STAGE}`).first().waitFor();
  await captionOf(page).and(page.locator(':not([aria-busy=true])')).waitFor();
};

const step = async (page: Page): Promise<void> => {
  const before = (await captionOf(page).textContent()) ?? '';
  await page.keyboard.press('PageDown');
  await captionOf(page).filter({ hasNotText: before }).waitFor();
  await settle(page);
};

/** Returns the rectangle around the page's one or two stages. */
const measureStages = async (page: Page) => {
  const stages = page.locator(STAGE);
  const [first, last] = [await stages.first().boundingBox(), await stages.last().boundingBox()];
  if (first === null || last === null) throw new Error(`${page.url()} shows no stage.`);
  const width = last.x + last.width - first.x;
  return { ...first, width, scale: Math.min(1, MAX_WIDTH / width) };
};

/** Draws the library's pictures from the stage in Present, whose large type survives being scaled down. */
export const drawLibraryPictures = async (browser: Browser, baseURL: string): Promise<void> => {
  const page = await browser.newPage({
    baseURL,
    viewport: { width: 1_280, height: 720 },
    serviceWorkers: 'block',
    reducedMotion: 'reduce',
    // The page's policy would refuse the style that hides its controls.
    bypassCSP: true,
  });
  page.setDefaultTimeout(120_000);
  const session = await page.context().newCDPSession(page);
  for (const { address, id } of STARTING_POINTS) {
    const { seconds, steps = 0 } = MOMENTS[id];
    await page.goto('about:blank');
    await page.goto(`./?present${address}${seconds === undefined ? '' : `?t=${seconds}`}`);
    await settle(page);
    for (let count = 0; count < steps; count++) await step(page);
    await page.addStyleTag({
      content: `body { visibility: hidden } ${STAGE} { visibility: visible } * { transition: none !important }`,
    });
    await page.locator(`${STAGE} [data-idle]`).evaluateAll((cards) => {
      for (const card of cards) {
        card
          .closest('svg')
          ?.querySelector(`[data-link^="${card.getAttribute('data-node')}>"]`)
          ?.remove();
        card.remove();
      }
    });
    for (const theme of PICTURE_THEMES) {
      await page.emulateMedia({ colorScheme: theme });
      // Messages and their labels are drawn a frame late.
      await page.waitForTimeout(500);
      const { data } = await session.send('Page.captureScreenshot', {
        format: 'webp',
        quality: 80,
        clip: await measureStages(page),
      });
      const file = `${FOLDER}/${id}-${theme}.webp`;
      writeFileSync(join(root, file), data, 'base64');
      console.log(`Wrote ${file}`);
    }
  }
  await page.close();
};
