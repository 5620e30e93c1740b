import type { Page } from '@playwright/test';
import { encodeLink } from '../src/scenario/links/encode-link.ts';
import { milliseconds, seconds } from '../src/sim/data/time.ts';
import type { Scenario } from '../src/sim/scenario/scenario.ts';
import { goToLink, shared, shownSeconds, visibleState, waitForRun } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { restoreSeeks, slowSeeks } from './slow-seek.ts';

test.use({ isImpatient: true });

/** More events than a run keeps records of: what lies far back is played again when it is asked for. */
const long: Scenario = {
  protocol: 'raft',
  seed: 1,
  nodes: 5,
  clients: [
    {
      workload: {
        everyMicros: [milliseconds(100), milliseconds(100)],
        keys: ['x', 'y', 'z'],
        operations: ['put'],
      },
    },
  ],
  script: [],
  untilMicros: seconds(3_600),
};

const linkAt = (atSeconds: number): string => {
  const encoded = encodeLink(
    { scenario: long, atMicros: seconds(atSeconds), eventCount: null },
    [],
  );
  if (encoded.kind === 'problem') throw new Error(encoded.problem.sentence);
  return `${encoded.hash}&open=space-time`;
};

const nowLine = (page: Page) => page.getByRole('slider', { name: 'Moment shown' });

test('a far moment of a long run is the same again after going to its start and back', async ({
  page,
}) => {
  await goToLink(page, linkAt(200));
  await expect.poll(() => shownSeconds(page), { timeout: 40_000 }).toBe(200);
  const { fingerprint } = await shared(page);
  const seen = await visibleState(page);
  await page.keyboard.press('Escape');
  await nowLine(page).focus();
  await page.keyboard.press('Home');
  await expect.poll(() => shownSeconds(page)).toBe(0);
  // What happened there is no longer at hand, and told all the same.
  await page.getByRole('tab', { name: 'Events' }).click();
  await expect(page.getByRole('region', { name: 'Events', exact: true })).toContainText(
    'No key events yet',
  );
  await page.getByRole('tab', { name: 'Space-time' }).click();
  await nowLine(page).press('End');
  await expect.poll(() => shownSeconds(page)).toBe(200);
  await expect.poll(() => visibleState(page)).toEqual(seen);
  expect((await shared(page)).fingerprint).toBe(fingerprint);
});

test('the way to a far moment can be given up, and the page goes on from there', async ({
  page,
}) => {
  await slowSeeks(page);
  await goToLink(page, linkAt(3_600));
  const note = page.getByText('Simulating up to 3600.000 s');
  await expect(note).toBeVisible();
  await expect(page.getByRole('progressbar', { name: 'Simulated so far' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(note).toHaveCount(0);
  await restoreSeeks(page);
  const stoppedAt = await shownSeconds(page);
  expect(stoppedAt).toBeLessThan(3_600);
  await page.getByRole('button', { name: 'Step forward' }).click();
  await expect.poll(() => shownSeconds(page)).toBeGreaterThanOrEqual(stoppedAt);
  expect(await shownSeconds(page)).toBeLessThan(stoppedAt + 1);
});

test('killing a node far back in a long run forks there', async ({ page }) => {
  await goToLink(page, linkAt(200));
  await expect.poll(() => shownSeconds(page), { timeout: 40_000 }).toBe(200);
  await page.getByRole('button', { name: 'Fit the whole run' }).click();
  await nowLine(page).press('Home');
  for (let steps = 0; steps < 5; steps++) await nowLine(page).press('PageUp');
  await expect.poll(() => shownSeconds(page)).toBeGreaterThan(60);
  await waitForRun(page);
  const forkedAt = await shownSeconds(page);
  await page.keyboard.press('1');
  await page.keyboard.press('k');
  await expect(
    page
      .getByRole('navigation', { name: 'Branches' })
      .getByRole('button', { name: /crash n1/ })
      .first(),
  ).toBeVisible();
  await expect.poll(() => shownSeconds(page)).toBe(forkedAt);
  await expect.poll(() => visibleState(page)).toContainEqual(expect.stringMatching(/^n1, .*down/));
});
