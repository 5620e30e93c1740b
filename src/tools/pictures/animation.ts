import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright';
import { buttonOf, captionOf, choose, fieldOf, open, press, writeFrom } from './controls.ts';

const FRAME_MILLIS = 100;
const READING_MILLIS = 3_000;
const MAX_FRAMES_PER_ACTION = 600;
/** Chips and quorums are still moving when their caption appears. */
const SETTLING_FRAMES = 6;
/** All frames at once would exceed ImageMagick's default memory limit. */
const FRAMES_PER_PART = 12;
/** Stores only each frame's changes. The last frame must stay on screen, since the next part draws over it. */
const OPTIMIZE = '+dither -layers Optimize ( +clone -set dispose None ) -delete -2'.split(' ');

/** Advances the browser's own animations, which ignore the page's clock. Runs in the page. */
const advanceAnimations = (millis: number): void => {
  for (const animation of document.getAnimations()) {
    if (animation.playState === 'finished') continue;
    const time = millis + (animation.playState === 'paused' ? Number(animation.currentTime) : 0);
    animation.pause();
    animation.currentTime = time;
    if (time >= Number(animation.effect?.getComputedTiming().endTime)) animation.finish();
  }
};

/** Records the README's three things to try and the dial as a GIF. Needs ImageMagick. */
export const recordAnimation = async (page: Page, file: string): Promise<void> => {
  const magick = ['magick', 'convert'].find((name) => spawnSync(name, ['-version']).status === 0);
  if (magick === undefined) throw new Error('The animation needs ImageMagick. Install it first.');
  await page.clock.install();
  await open(page, '#/raft/free-play?t=1');
  const field = fieldOf(page);
  await page.waitForTimeout(READING_MILLIS);
  // The page's clock moves only between frames, so a slow computer records the same motion.
  await page.clock.pauseAt(Date.now() + 60_000);

  const folder = mkdtempSync(join(tmpdir(), 'quorate-frames-'));
  const convert = (...args: string[]): Buffer => execFileSync(magick, args, { cwd: folder });
  const frames: string[][] = [];
  const parts: string[] = [];
  const writePart = (): void => {
    const name = `${parts.length}.gif`;
    const last = `${frames.length - 1}.png`;
    // A part stores only what differs from the end of the previous one, which it then leaves out.
    const [before, after] = parts.length === 0 ? [[], []] : [['previous.png'], ['-delete', '0']];
    convert(...before, ...frames.splice(0).flat(), ...OPTIMIZE, ...after, name);
    renameSync(join(folder, last), join(folder, 'previous.png'));
    parts.push(name);
  };
  const advance = async (): Promise<void> => {
    await page.clock.runFor(FRAME_MILLIS);
    await page.evaluate(advanceAnimations, FRAME_MILLIS);
  };
  const capture = async (shownMillis: number): Promise<void> => {
    if (frames.length === FRAMES_PER_PART) writePart();
    const name = `${frames.length}.png`;
    await advance();
    await page.screenshot({ path: join(folder, name) });
    frames.push(['-delay', String(shownMillis / 10), name]);
  };
  const playUntil = async (goal: RegExp | Locator, { isRecorded = true } = {}): Promise<void> => {
    const step = isRecorded ? () => capture(FRAME_MILLIS) : advance;
    await page.evaluate('document.activeElement.blur()');
    const target = goal instanceof RegExp ? captionOf(page).filter({ hasText: goal }) : goal;
    for (let count = 0; await target.isHidden(); count++) {
      if (count === MAX_FRAMES_PER_ACTION) throw new Error(`The page never showed ${goal}.`);
      await step();
    }
    for (let count = 0; count < SETTLING_FRAMES; count++) await step();
    await capture(READING_MILLIS);
  };
  const write = async (client: string, word: string): Promise<void> => {
    await field.fill('');
    for (const letter of word) {
      await field.press(letter);
      await capture(2 * FRAME_MILLIS);
    }
    await writeFrom(page, client);
  };
  const goTo = async (hash: string, goal: RegExp | Locator): Promise<void> => {
    await page.evaluate(`location.hash = '${hash}'`);
    await playUntil(goal, { isRecorded: false });
  };
  const chooseFault = async (name: RegExp): Promise<void> => {
    await press(page, /^Partition/);
    await capture(FRAME_MILLIS);
    await capture(10 * FRAME_MILLIS);
    await choose(page, name);
  };
  try {
    await capture(10 * FRAME_MILLIS);
    await press(page, 'Crash leader');
    await playUntil(/wins term/);

    await goTo('#/raft/free-play?t=1.5', /^An elected leader/);
    await chooseFault(/^Put the leader in a minority/);
    await playUntil(/^A partition separates/);
    // One election is enough to watch.
    await playUntil(/wins term/, { isRecorded: false });
    await write('c1', 'cocoa');
    await playUntil(/is committed|succeeds/);
    await write('c2', 'milk');
    await playUntil(/diverged|conflict/);
    await playUntil(page.locator('[data-node=c2]').getByText('gave up'), { isRecorded: false });
    await press(page, 'Heal');
    await playUntil(/discard/);

    await goTo('#/raft/free-play?t=1.5', /^An elected leader/);
    await chooseFault(/^Slow network/);
    await playUntil(page.locator('[role=slider][data-whole=true]'), { isRecorded: false });
    await playUntil(/round trip can take/, { isRecorded: false });

    await goTo('#/raft/be-a-server?decision=2', buttonOf(page, 'Vote for n3'));
    await press(page, 'Vote for n3');
    await playUntil(page.locator('[data-harm]').getByText('Two leaders in one term').first());
    await capture(READING_MILLIS);
    writePart();
    convert(...parts, '-loop', '0', file);
  } finally {
    rmSync(folder, { recursive: true });
  }
};
