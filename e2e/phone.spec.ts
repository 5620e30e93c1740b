import type { Locator, Page } from '@playwright/test';
import { courseAddress } from '../src/course/address.ts';
import { parseCourse } from '../src/course/course-text.ts';
import { openLink, openPaused, stageOf } from './cluster.ts';
import { button } from './course-steps.ts';
import { expect, test } from './fixtures.ts';
import { waitUntilSettled } from './settled.ts';

test.use({ hasTouch: true, isMobile: true, contextOptions: { reducedMotion: 'reduce' } });

/** What a phone's browser leaves for the page. */
const UPRIGHT = { width: 390, height: 664 };
const SIDEWAYS = { width: 844, height: 340 };
const MIN_PICTURE_PIXELS = 200;

interface PageKind {
  readonly link: string;
  /** The button that opens the run. */
  readonly opener?: string;
  /** Selects the parts of the page that each have a Next. */
  readonly players?: string;
  /** Whether the run is part of a longer page, so that the reader first scrolls to it. */
  readonly scrolls?: boolean;
}

const PAGE_KINDS: Readonly<Record<string, PageKind>> = {
  'free play': { link: '#/raft/free-play?t=1' },
  'a story': { link: '#/raft/first-visit?t=1.5' },
  'a question': { link: '#/chain-replication/first-visit?t=0.54' },
  'a presentation': { link: '?present#/raft/wrong-side?t=1.284' },
  'an embedded run': { link: '?embed#/raft/wrong-side?t=1.284' },
  'a lecture': {
    link: courseAddress(parseCourse('# Course: Raft\n- raft/wrong-side\n- raft/figure-8\n')),
    opener: 'Present',
  },
  'a pair': { link: '#/pair/who-answers' },
  'a challenge': { link: '#/challenge/stale-read' },
  'a watched design': { link: '#/design/orders', opener: 'Watch it fail' },
  'a role play': { link: '#/raft/be-a-server?decision=5', opener: 'Commit index 4' },
  'Show why': {
    link: '#/library?page=paxos',
    opener: 'Show why: Adopt an accepted value',
    players: '[role="dialog"]',
  },
  'a comparison': {
    link: '#/compare/leader-cut-off/raft,primary-backup?seeds=1..1',
    scrolls: true,
  },
  'a lab': { link: '#/labs/vector-clocks', opener: 'Check' },
  'a protocol’s page': { link: '#/library?page=raft', players: 'figure', scrolls: true },
  'a chapter': { link: '#/chapter/raft', players: 'article > div > figure', scrolls: true },
};

const partsOf = (player: Locator) => ({
  picture: player
    .locator('.ComparisonView-picture, .Stage-stage')
    .filter({ visible: true })
    .first(),
  caption: player.locator('.StoryBand-text, p.ComparisonView-caption, .RolePlay-caption').first(),
  next: player
    .locator('[data-main-action]')
    .or(player.getByRole('button', { name: /^(Next|Replay)$/ }))
    .first(),
});

const expectTogether = async (player: Locator, scrolls = false): Promise<void> => {
  const parts = partsOf(player);
  await expect(parts.picture).toBeVisible({ timeout: 90_000 });
  await waitUntilSettled(player.page());
  // A page that scrolls can still grow above its player.
  await expect(async () => {
    for (const part of scrolls ? Object.values(parts) : [])
      await part.evaluate((element) => element.scrollIntoView({ block: 'nearest' }));
    for (const [name, part] of Object.entries(parts))
      await expect(part, name).toBeInViewport({ ratio: 0.99, timeout: 3_000 });
  }).toPass({ timeout: 30_000 });
  expect((await parts.picture.boundingBox())?.height).toBeGreaterThanOrEqual(MIN_PICTURE_PIXELS);
};

/** Runs a check with the phone upright, and then on its side. */
const inBothOrientations = async (page: Page, check: () => Promise<void>): Promise<void> => {
  for (const size of [UPRIGHT, SIDEWAYS]) {
    await page.setViewportSize(size);
    // Media queries report a change just before the next frame.
    await page.evaluate(() => new Promise(requestAnimationFrame));
    await test.step(`${size.width} × ${size.height}`, check);
  }
};

const expectClearOfStage = (page: Page, part: Locator): Promise<void> =>
  inBothOrientations(page, async () => {
    await expectTogether(page.locator('body'));
    await expect(part).toBeInViewport({ ratio: 0.99 });
    const stage = (await stageOf(page).boundingBox())!;
    const { x, y } = (await part.boundingBox())!;
    expect(Math.max(x - stage.x - stage.width, y - stage.y - stage.height)).toBeGreaterThan(-1);
  });

test.use({ viewport: UPRIGHT });

for (const [kind, { link, opener, players = 'body', scrolls }] of Object.entries(PAGE_KINDS))
  test(`picture, caption and Next are visible together in ${kind}`, async ({ page }) => {
    await page.goto(`./${link}`);
    if (opener) await button(page, opener).tap();
    await expect(page.locator(players).first()).toBeVisible();
    await inBothOrientations(page, async () => {
      for (const player of await page.locator(players).all()) {
        if (scrolls) await player.scrollIntoViewIfNeeded();
        await expectTogether(player, scrolls);
      }
    });
  });

test('a changed figure also fits, with either picture', async ({ page }) => {
  await page.goto('./#/chapter/consistency?section=session-guarantees');
  const figure = page.locator('figure', { hasText: 'The same replica answers' });
  await figure.scrollIntoViewIfNeeded();
  await figure.getByRole('button', { name: 'Show figure' }).tap();
  await expect(figure.locator('.Stage-stage')).toHaveCount(0);
  await figure.getByRole('switch').tap();
  await figure.getByRole('button', { name: 'Show clusters' }).tap();
  await inBothOrientations(page, () => expectTogether(figure, true));
});

test('Raft’s servers show their terms, with no zoom button over them', async ({ page }) => {
  for (const link of ['#/raft/free-play?t=1', '#/raft/first-visit?t=1.5']) {
    await openLink(page, link);
    await expect(
      stageOf(page)
        .locator('[data-node="n2"]')
        .getByText(/^t(erm )?\d/),
    ).toBeVisible();
    await expect(button(page, 'Zoom in')).toBeHidden();
  }
});

test('a message’s card leaves the stage clear', async ({ page }) => {
  await openPaused(page, '#/raft/free-play?t=1');
  await page
    .getByRole('button', { name: /^Write/ })
    .first()
    .tap();
  await button(page, 'Next').tap();
  await expect(page.getByText(/appends x=1/).first()).toBeVisible();
  await page.locator('[data-message^="n3>n2"]').last().tap();
  await expectClearOfStage(page, page.getByRole('group', { name: 'Selected message' }));
});

test('a challenge’s result leaves the stage clear', async ({ page }) => {
  await page.goto('./#/challenge/lost-write');
  await button(page, 'Next').tap();
  await page.locator('[data-node="n1"] [role="button"]').first().press('Enter');
  for (const name of ['Crash n1', 'Run to end']) await button(page, name).tap();
  await expectClearOfStage(page, page.getByRole('heading', { name: 'Solved in 1 move' }));
});

test('a challenge shows its whole title and every move, and names the way on', async ({ page }) => {
  await page.setViewportSize(UPRIGHT);
  await page.goto('./#/course');
  for (const id of ['stale-candidate', 'diverging-replicas', 'two-traitors', 'local-timestamp']) {
    await page.goto(`./#/challenge/${id}`);
    await expect(button(page, 'Run to end')).toBeInViewport({ ratio: 1 });
    await expect(page.getByRole('heading', { level: 1 })).toBeInViewport({ ratio: 1 });
    if (id === 'stale-candidate')
      await expect(page.getByText('Next item')).toBeInViewport({ ratio: 1 });
  }
});

test('every tool is in view on a small phone on its side', async ({ page }) => {
  await page.setViewportSize({ width: 568, height: 320 });
  for (const id of ['raft', 'pbft', 'two-phase-commit', 'causal-broadcast']) {
    await openLink(page, `#/${id}/free-play?t=1`);
    const toolbar = page.getByRole('toolbar', { name: 'Tools' });
    for (const tool of await toolbar.getByRole('button').all())
      await expect(tool).toBeInViewport({ ratio: 0.99 });
    expect((await toolbar.boundingBox())?.height).toBeLessThanOrEqual(48);
  }
});
