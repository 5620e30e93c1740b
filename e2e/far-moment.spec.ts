import type { Locator, Page } from '@playwright/test';
import { encodeLink } from '../src/scenario/links/encode-link.ts';
import { milliseconds, seconds } from '../src/sim/data/time.ts';
import type { Scenario } from '../src/sim/scenario/scenario.ts';
import { stageOf } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { restoreSeeks, slowSeeks } from './slow-seek.ts';
import { speechOf } from './speech.ts';

test.use({ isImpatient: true });

/** About 165,000 events. */
const longRun: Scenario = {
  protocol: 'raft',
  seed: 1,
  nodes: 5,
  clients: [
    {
      workload: {
        everyMicros: [milliseconds(100), milliseconds(100)],
        keys: ['x'],
        operations: ['put'],
      },
    },
  ],
  script: [],
  untilMicros: seconds(600),
};

// With an old revision, the link also shows a notice, which must not cover the seek's controls.
const link = encodeLink(
  { scenario: longRun, atMicros: longRun.untilMicros, eventCount: null, revision: 1 },
  [],
);
if (link.kind !== 'link') throw new Error(link.problem.sentence);

test.beforeEach(({ page }) => slowSeeks(page));

const stopButton = (page: Page): Locator => page.getByRole('button', { name: 'Stop here' });
const stoppedNote = (page: Page): Locator =>
  page.getByRole('group', { name: 'Stopped simulation' });

const progressBar = (page: Page): Locator =>
  page.getByRole('progressbar', { name: 'Simulated so far' });

/** Opens the link, and waits until the page shows its progress. */
const openFarLink = async (page: Page, query = '', view = ''): Promise<void> => {
  await page.goto(`./${query}${link.hash}${view}`);
  await expect(stageOf(page)).toBeVisible();
  await expect(page.getByText('Simulating up to 600.000 s')).toBeVisible();
  await expect(progressBar(page)).toBeInViewport();
};

/** Returns the time at which the page says that it stopped, such as `7.120 s`. */
const stoppedTime = async (page: Page): Promise<string> => {
  await expect(stoppedNote(page)).toBeInViewport({ ratio: 1 });
  await expect(stopButton(page)).toHaveCount(0);
  await restoreSeeks(page);
  const text = (await stoppedNote(page).textContent()) ?? '';
  const time = /^The simulation was stopped at (\d+\.\d{3} s)\./.exec(text)?.[1] ?? '';
  expect(Number.parseFloat(time)).toBeLessThan(600);
  return time;
};

test.describe('with the panels open', () => {
  test('the whole page works while a far link is simulated', async ({ page }) => {
    await openFarLink(page, '', '&open=space-time');
    await expect(page.getByRole('region', { name: 'Space-time diagram' })).toBeVisible();
    await expect(page.getByRole('region', { name: 'Verdicts' })).toBeVisible();

    const speed = page.getByRole('button', { name: 'Speed' });
    const meanwhile = await speed.boundingBox();
    await page.getByRole('tab', { name: 'Statistics' }).click();
    await expect(page.getByRole('heading', { name: 'Messages sent' })).toBeVisible();
    await page.keyboard.press('\\');
    await expect(page.getByRole('region', { name: 'Events', exact: true })).toBeVisible();
    await page.keyboard.type('1\\');
    await expect(page.getByRole('heading', { name: 'n1', exact: true })).toBeVisible();
    await stopButton(page).click();
    await stoppedTime(page);
    expect(await speed.boundingBox()).toEqual(meanwhile);
  });
});

test('a stopped link says where it stopped, keeps its address and can be continued', async ({
  page,
}) => {
  await openFarLink(page);
  await expect(progressBar(page)).not.toHaveJSProperty('value', 0, { timeout: 60_000 });
  await stopButton(page).click();
  const clock = page.getByRole('region', { name: 'Time', exact: true }).locator('time');
  await expect(clock).toHaveText(await stoppedTime(page));
  await expect(page.getByRole('region', { name: 'Verdicts' })).toContainText('Safe');
  expect(new URL(page.url()).hash).toBe(link.hash);

  await page.getByRole('button', { name: 'Continue to 600.000 s' }).click();
  await expect(clock).toHaveText('600.000 s', { timeout: 60_000 });
  await expect(stoppedNote(page)).toHaveCount(0);
});

test('pressing Stop here with the keyboard keeps the focus in the time bar', async ({ page }) => {
  await openFarLink(page);
  // The live region loads with the code that keeps the focus.
  await expect(speechOf(page)).toBeAttached();
  await stopButton(page).press('Enter');
  await stoppedTime(page);
  await expect(
    page.getByRole('region', { name: 'Time', exact: true }).locator(':focus'),
  ).toBeVisible();
});

for (const [mode, query] of [
  ['the simulator', ''],
  ['a presentation', '?present'],
  ['an embed', '?embed'],
] as const) {
  test(`Esc stops a far link in ${mode}, and the keyboard dismisses the note`, async ({ page }) => {
    await openFarLink(page, query);
    await page.keyboard.press('Escape');
    await stoppedTime(page);
    await expect(page.getByRole('banner')).toHaveCount(query === '' ? 1 : 0);
    await stoppedNote(page).getByRole('button', { name: 'Dismiss' }).press('Enter');
    await expect(stoppedNote(page)).toHaveCount(0);
  });

  if (query !== '')
    test(`a click stops a far link in ${mode}`, async ({ page }) => {
      await openFarLink(page, query);
      await stopButton(page).click();
      await stoppedTime(page);
    });

  test.describe('on a phone', () => {
    test.use({ viewport: { width: 390, height: 664 }, hasTouch: true });

    test(`a tap stops a far link in ${mode}`, async ({ page }) => {
      await openFarLink(page, query);
      await stopButton(page).tap();
      await stoppedTime(page);
      await stoppedNote(page).getByRole('button', { name: 'Dismiss' }).tap();
      await expect(stoppedNote(page)).toHaveCount(0);
    });
  });
}
