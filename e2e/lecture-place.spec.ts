import type { Page } from '@playwright/test';
import { choose, openLink, shownSeconds } from './cluster.ts';
import { expect, test } from './fixtures.ts';

test.use({ reducedMotion: 'reduce', viewport: { width: 1280, height: 720 } });

const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true }).first();

const add = async (page: Page, number: number): Promise<void> => {
  await button(page, 'Share').click();
  await choose(page, 'Add to', number === 1 ? 'New lecture' : 'Lecture “');
  await expect(page.getByRole('dialog')).toContainText(`as slide ${number}.`);
};

const present = async (page: Page): Promise<void> => {
  await choose(page, 'Add to', /^Open lecture/);
  await expect(button(page, 'Add text')).toBeVisible();
  await button(page, 'Present').click();
};

test('a continued run starts at its new action, and a detour leads back to its place', {
  tag: '@gate',
}, async ({ page }) => {
  const caption = page.locator('[aria-label="Story"] p').first();
  const bar = page.getByRole('navigation', { name: 'Lecture' });
  await openLink(page, '#/raft/free-play?t=1.5');
  for (const [index, action] of [/^Write( x.*)?$/, 'Crash leader'].entries()) {
    await page.keyboard.press('Escape');
    await button(page, action).click();
    await button(page, 'Result').click();
    await expect(page.getByRole('region', { name: 'Story' })).toContainText('Step through');
    await add(page, index + 1);
  }
  await present(page);
  await expect(caption).toContainText('x=1');
  await choose(page, 'Slide 1 of 2', '2. ');
  await expect(caption).toContainText('crash');
  const start = page.url();
  await page.keyboard.press('PageDown');
  await expect(caption).toContainText('election');
  await expect(page).not.toHaveURL(start);
  const left = await caption.textContent();
  const back = button(page, 'Back to slide 2');
  for (const [hash, goBack] of [
    ['#/paxos/free-play?t=1.5', () => page.goBack()],
    ['#/help', () => back.click()],
    ['#/raft/free-play?t=1', () => page.reload().then(() => back.press('Enter'))],
  ] as const) {
    await page.goto(start.replace(/#.*/, hash));
    await expect(back).toBeVisible();
    await goBack();
    await expect(back).toBeHidden();
    await expect(bar).toContainText('Slide 2 of 2');
    await expect(caption).toHaveText(left);
  }
});

test('a listing stays where its reader scrolled it, during Play and on a slide', async ({
  page,
}) => {
  await openLink(page, '#/raft/free-play?t=1.5&tab=algorithm');
  const heading = page.locator('[data-line]', { hasText: /^on RequestVote/ });
  const offset = () =>
    heading.evaluate((row) =>
      Math.abs(
        row.getBoundingClientRect().top - row.closest('[data-listing]').getBoundingClientRect().top,
      ),
    );
  await heading.evaluate((row) => row.scrollIntoView());
  await expect(page).toHaveURL(/line=on-requestvote/);
  await button(page, /^Write( x.*)?$/).click();
  await button(page, 'Play').click();
  await expect.poll(() => shownSeconds(page)).toBeGreaterThan(1.55);
  await add(page, 1);
  expect(await offset()).toBeLessThan(3);
  await present(page);
  await expect.poll(offset).toBeLessThan(3);
  await expect(page.getByText('boxed formula')).toBeHidden();
  await page.keyboard.press('PageDown');
  await expect(page.getByRole('region', { name: 'Story' })).toContainText('appends');
  expect(await offset()).toBeLessThan(3);
  await button(page, 'Follow').click();
  await expect(page.locator('[data-state=ran]').last()).toBeInViewport();
});

test('a run that opens without a link is a detour too', async ({ page }) => {
  await openLink(page, '#/raft/free-play?t=1.5&line=stale-leader');
  await add(page, 1);
  await present(page);
  for (const name of [/^Reason/, 'Play without this rule']) await button(page, name).click();
  await expect(page).not.toHaveTitle(/^Free play/);
  await button(page, 'Back to slide 1').click();
  await expect(page).toHaveTitle(/^Free play/);
  await expect(page.getByRole('tab', { name: 'Algorithm', selected: true })).toBeVisible();
  await expect(button(page, 'Back to slide 1')).toBeHidden();
});
