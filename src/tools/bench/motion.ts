import type { Browser } from 'playwright';
import { keepPaused, openPage, slowCpu, tracePresented } from './browser.ts';
import { openPlaying } from './drawing.ts';

/** An animation frame: how long it took, and the simulated time that it showed. */
interface Frame {
  readonly millis: number;
  readonly clock: string;
}

/** With this many frames at one simulated time, play is standing still for a caption. */
const STILL_FRAMES = 20;
const PLAYED_MILLIS = 4_000;
const NEXT_PRESSES = 3;

/** Returns the frames per second, without the periods in which play stands still and frames cost nothing. */
export const movingFrameRate = (frames: readonly Frame[]): number => {
  const moving = frames.filter(
    ({ clock }) => frames.filter((other) => other.clock === clock).length < STILL_FRAMES,
  );
  if (moving.length === 0) throw new Error('Nothing moved while the frames were counted.');
  return (1_000 * moving.length) / moving.reduce((sum, { millis }) => sum + millis, 0);
};

/**
 * Returns a script that waits for play and lists its frames, until it pauses or has moved for a time. It is a
 * string because compiled functions need helpers that the page lacks.
 */
const recordFrames = `(async () => {
  const bar = document.querySelector('section[aria-label="Time"]');
  const isPlaying = () => bar.querySelector('button[aria-label^="Pause"]') !== null;
  const nextFrame = () => new Promise(requestAnimationFrame).then(() => performance.now());
  const frames = [];
  let last = await nextFrame();
  for (let waited = 0; waited < 120 && !isPlaying(); waited++) last = await nextFrame();
  for (let moved = 0; moved < ${PLAYED_MILLIS} && isPlaying(); ) {
    const now = await nextFrame();
    const clock = bar.querySelector('time').textContent;
    if (frames.at(-${STILL_FRAMES})?.clock !== clock) moved += now - last;
    frames.push({ millis: now - last, clock });
    last = now;
  }
  return frames;
})()`;

/** Returns the frames that a playing link presents in a second. */
export const measurePlay = async (
  browser: Browser,
  url: string,
  slowdown: number,
): Promise<number> => {
  const page = await openPlaying(browser, url);
  await slowCpu(page, slowdown);
  return (await tracePresented(browser, page, PLAYED_MILLIS).finally(() => page.close()))
    .framesPerSecond;
};

/** Returns the frame rate of Next through a Raft election with States open, or null if the site has no such tab. */
export const measureNext = async (
  browser: Browser,
  url: string,
  slowdown: number,
): Promise<number | null> => {
  const page = await openPage(browser);
  try {
    await page.goto(`${url}#/raft/free-play?t=1`);
    await page.getByRole('tab', { name: 'Algorithm' }).waitFor();
    const states = page.getByRole('tab', { name: 'States', exact: true });
    if ((await states.count()) === 0) return null;
    await keepPaused(page);
    await states.click();
    await page
      .getByRole('button', { name: /^Crash/ })
      .first()
      .click();
    await page.locator('[data-token][data-status="down"]').waitFor();
    await page.waitForTimeout(1_000);
    await slowCpu(page, slowdown);
    const frames: Frame[] = [];
    for (let press = 0; press < NEXT_PRESSES; press++) {
      await page.getByRole('button', { name: 'Next', exact: true }).focus();
      frames.push(
        ...(await page.evaluate<Frame[]>(`document.activeElement.click(), ${recordFrames}`)),
      );
      // A student reads the caption.
      await page.waitForTimeout(1_000);
    }
    return movingFrameRate(frames);
  } finally {
    await page.close();
  }
};
