import { seriousAxeViolations } from './axe.ts';
import { stageOf } from './cluster.ts';
import { expect, test } from './fixtures.ts';

test('a chapter on a phone loads a figure when it is near, steps through it and opens it', {
  tag: '@gate',
}, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#/chapter/raft');
  const figure = page.getByRole('figure').last();
  const open = figure.getByRole('button', { name: 'Open in the simulator' });
  await expect(figure).toBeAttached();
  await expect(open).toHaveCount(0);
  await figure.scrollIntoViewIfNeeded();
  await figure.getByRole('button', { name: 'Next' }).click();
  await expect(figure).toContainText(/2 of \d/);
  expect(await page.getByRole('main').evaluate((main) => main.scrollWidth - main.clientWidth)).toBe(
    0,
  );
  expect(await seriousAxeViolations(page)).toEqual([]);
  await open.click();
  await expect(page.getByRole('button', { name: 'Share' }).or(stageOf(page)).first()).toBeVisible();
  await expect(page).not.toHaveURL(/chapter/);
  await page.goBack();
  await expect(page).toHaveURL(/chapter\/raft\?section=/);
});

test('a lecturer’s chapter opens from a file, and its markup stays text', async ({ page }) => {
  await page.goto('./#/course/mark');
  const text =
    '# Chapter: Mine\n\nSee <img src=x> and [this](javascript:alert(1)).\n\n```question\nWhy?\n- [ ] A -> No.\n- [x] B -> Yes.\n```\n';
  await page
    .locator('input[type=file][multiple]')
    .setInputFiles({ name: 'mine.md', mimeType: 'text/markdown', buffer: Buffer.from(text) });
  await expect(page.getByRole('article')).toContainText(
    'See <img src=x> and [this](javascript:alert(1)).',
  );
  await page.getByRole('button', { name: 'B', exact: true }).click();
  await expect(page.getByRole('article').getByRole('status')).toHaveText('Correct. Yes.');
});

test('a chapter is also a plain page with a title and still figures', async ({ page }) => {
  await page.goto('./chapters/quorums.html');
  await expect(page).toHaveTitle(/Quorums.* · Quorate/);
  await expect(page.getByRole('figure').first().getByRole('img')).toBeVisible();
  await page.getByRole('link', { name: /with live figures/ }).click();
  await expect(page.getByRole('navigation', { name: 'Sections' })).toBeVisible();
});

test('every protocol has a plain page with a still, its listing and a link to free play', async ({
  page,
}) => {
  await page.goto('./protocols/two-phase-commit.html');
  await expect(page).toHaveTitle('Two-phase commit · Quorate');
  await expect(page.getByRole('figure').getByRole('img')).toBeVisible();
  await expect(page.locator('pre')).toContainText(/prepare/i);
  expect(await page.getByRole('navigation').getByRole('link').count()).toBeGreaterThanOrEqual(49);
  await page.getByRole('link', { name: /free play/ }).click();
  await expect(stageOf(page)).toBeVisible();
});

test('a switch plays the changed run beside the original, and Reset restores the story', async ({
  page,
}) => {
  await page.goto('./#/chapter/raft?section=who-can-win-an-election');
  const figure = page
    .getByRole('figure')
    .filter({ has: page.getByRole('switch', { name: 'Election restriction' }) });
  await expect(figure).toContainText('n1 has committed x=1');
  await figure.getByRole('switch').focus();
  await page.keyboard.press('Space');
  const changed = figure.getByRole('group', { name: 'Election restriction: on' });
  await expect(changed).toContainText('n5 gets only its own vote.');
  await expect(figure.getByRole('group', { name: 'Original' })).toContainText('n5 wins term 2');
  await expect(figure.getByRole('switch')).toBeFocused();
  await figure.getByRole('button', { name: 'Replay' }).click();
  await expect(changed).toContainText('both runs are the same');
  expect(await seriousAxeViolations(page)).toEqual([]);
  await figure.getByRole('button', { name: 'Reset' }).click();
  await expect(figure).toContainText('n1 has committed x=1');
  await expect(figure.getByRole('switch')).not.toBeChecked();
});

test('a figure’s caption is withdrawn when its run changes', async ({ page }) => {
  await page.goto('./#/chapter/atomic-commit');
  const figure = page.locator('figure', { hasText: 'next read does not see it' });
  await figure.scrollIntoViewIfNeeded();
  await figure.getByRole('switch', { name: 'Commit wait' }).click();
  await expect(figure).toContainText('so it sees a=1');
  await expect(figure.locator('figcaption')).toBeHidden();
});

test('Print waits until the key steps of every figure are drawn, and adds the answers', async ({
  page,
}) => {
  test.slow();
  await page.addInitScript(() => {
    window.print = () => {
      const steps = [...document.querySelectorAll('figure > [inert]')];
      document.body.dataset.blank = `${steps.filter((step) => !step.querySelector('svg[role]')).length}`;
    };
  });
  await page.goto('./#/chapter/raft');
  await page.getByRole('button', { name: 'Print' }).click();
  await expect(page.locator('body')).toHaveAttribute('data-blank', '0', { timeout: 60_000 });
  await page.emulateMedia({ media: 'print' });
  await expect(page.getByText(/\(d\) n5 overwrites x=a/)).toBeVisible();
  await expect(page.getByText(/\(e\) n1 committed x=c, and with it x=a/)).toBeVisible();
  await expect(page.getByText('n5 gets only its own vote.')).toBeVisible();
  await expect(page.getByRole('heading', { name: 'Answers' })).toBeVisible();
  await expect(page.getByRole('switch')).toHaveCount(0);
});

test('the course starts with its first chapter', async ({ page }) => {
  await page.goto('./#/course');
  await page.getByRole('link', { name: /^Start/ }).click();
  await expect(page).toHaveURL(/chapter\/system-models/);
  await expect(
    page.getByRole('figure').first().getByText('the reply', { exact: true }),
  ).toBeInViewport();
});

test('a chapter leads to its own unit, and a released link to a unit keeps its meaning', async ({
  page,
}) => {
  const openUnit = page.locator('details[open] > summary');
  await page.goto('./#/chapter/transactions');
  await page.getByRole('link', { name: 'Practise unit 9' }).click();
  await expect(openUnit).toContainText('Transactions and isolation');
  await page.goto('./#/chapter/transactions');
  await expect(page.getByRole('link', { name: /^Continue: Two-phase locking/ })).toBeAttached();
  await page.goto('./#/course?unit=9');
  await expect(openUnit).toContainText('Atomic commitment');
});

test('Continue returns from the home page to the section being read, until the chapter’s end', async ({
  page,
}) => {
  await page.goto('./#/chapter/paxos');
  const heading = page.getByRole('heading', { name: 'Why Paxos is safe' });
  await heading.evaluate((element) => element.scrollIntoView());
  await expect
    .poll(() => page.evaluate(() => localStorage['quorate.unfinished']))
    .toContain('is safe');
  await page.goto('./');
  await page.getByRole('link', { name: /^Continue the course Why Paxos is safe/ }).click();
  await expect(heading).toBeInViewport();
  await expect(async () => {
    await page.getByRole('link', { name: 'Next chapter' }).scrollIntoViewIfNeeded();
    expect(await page.evaluate(() => localStorage['quorate.results'])).toContain('chapter/paxos');
  }).toPass();
  await page.goto('./#/course');
  await expect(page.getByRole('link', { name: 'Continue: Paxos in five minutes' })).toBeVisible();
});
