import { seriousAxeViolations } from './axe.ts';
import { openLink, openPaused, shownSeconds } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { nextUntil } from './phases.ts';

test('the algorithm follows a run, leads to a line’s next step and switches a rule off', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await openLink(page, '#/raft/playground?t=1');
  await page.getByRole('button', { name: 'Crash leader' }).click();
  await page.getByRole('tab', { name: 'Algorithm' }).click();
  const view = page.getByRole('region', { name: 'Algorithm' });
  await view.getByRole('button', { name: 'Expand' }).click();
  await view.getByRole('button', { name: /^Go to line \d+: if \|votes\| ≥ majority/ }).click();
  await expect(view.getByRole('status')).toHaveText(/^n\d runs this line at 1\.\d+ s/);
  await expect(
    view.locator('[aria-current=step]', { hasText: '|votes| ≥ majority' }),
  ).toContainText(/wins term 2 with votes from/);
  await expect.poll(() => shownSeconds(page)).toBeGreaterThan(1);
  expect(await seriousAxeViolations(page)).toEqual([]);

  await view.getByRole('button', { name: 'Copy LaTeX' }).click();
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toContain('\\begin{algorithmic}');

  await view
    .getByRole('listitem')
    .filter({ hasText: /^\d+if \(lastLogTerm, lastLogIndex\)/ })
    .getByRole('switch')
    .click();
  await expect(view.locator('del')).toContainText('(lastLogTerm, lastLogIndex)');
  await view.getByRole('button', { name: 'Play without this rule' }).click();
  await expect(page).not.toHaveTitle(/running cluster/i);
  await expect(view.locator('del')).toBeVisible();
});

test('a retyped blank gets the run that breaks it, which a link carries into a presentation', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openLink(page, '#/two-phase-commit/free-play?t=1&tab=algorithm');
  const view = page.getByRole('region', { name: 'Algorithm' });
  const blank = view.locator('[data-blank=restart-in-doubt]');
  const field = view.getByRole('textbox');
  await view.getByRole('button', { name: 'recovery', exact: true }).click();
  await blank.press('Enter');
  await field.fill('abrot');
  await field.press('Enter');
  await expect(field).toHaveAccessibleErrorMessage(/Unknown name "abrot"/);
  await expect(view.locator('mark')).toHaveText('abrot');
  expect(await seriousAxeViolations(page)).toEqual([]);
  await page.getByRole('tab', { name: 'States' }).click();
  await page.getByRole('tab', { name: 'Algorithm' }).click();
  await expect(field).toHaveValue('abrot');

  await field.fill('abo');
  await field.press('Tab');
  await field.press('Enter');
  await expect(blank).toBeFocused();
  await expect(blank).toHaveText(/^abort/);
  await expect(view).toContainText('was: wait');
  await expect(page).toHaveTitle(/modified/i);
  await view.getByRole('button', { name: 'Reset to wait' }).click();
  await expect(page).not.toHaveTitle(/modified/i);
  await page.getByRole('button', { name: /^Undo/ }).click();
  await expect(page.getByRole('button', { name: 'Algorithm changed' })).toBeVisible();

  await view.getByRole('button', { name: 'Find a run that breaks it' }).click();
  await view.getByRole('button', { name: /^Step through the run. Unsafe/ }).click();
  const story = page.getByRole('region', { name: 'Story' });
  await expect(story).toContainText('is now “abort”');
  await nextUntil(page, /With your change/);
  await expect(view.locator('[data-deciding]')).toContainText(/the paper’s .*wait/);

  await page.goto(page.url().replace('#', '?present#'));
  await expect(page.getByText('Algorithm changed:')).toBeVisible();
  await expect(blank).toHaveText(/^abort/);
});

test('a long algorithm opens on its core, and a part unfolds for the reader or a link', async ({
  page,
}) => {
  await page.goto('./?line=on-timeoutnow-of-the-current-term-as-follower.1#/raft/playground?t=1');
  const view = page.getByRole('region', { name: 'Algorithm' });
  await expect(view.locator('[data-chosen]')).toContainText('if a member then startElection()');
  await view.getByRole('button', { name: 'Expand' }).click();
  await expect(view).not.toContainText('sessions');
  await view.getByRole('button', { name: 'retries', exact: true }).press('Enter');
  await expect(view).toContainText('if id ∈ sessions then reply with its result');
  await expect(view).toContainText('on vote retry timer');
  expect(await seriousAxeViolations(page)).toEqual([]);
});

for (const [width, height, mode] of [
  [390, 664, ''],
  [1024, 768, '&present'],
  [800, 600, '&embed'],
] as const) {
  test(`a link opens a line of the algorithm at ${width} × ${height} ${mode}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto(`./?line=deny-outdated-log${mode}#/raft/playground?t=1`);
    const line = page.getByRole('region', { name: 'Algorithm' }).locator('[data-chosen]');
    await expect(line).toContainText('(lastLogTerm, lastLogIndex)');
    await expect(line).toBeInViewport();
  });
}

test('a message’s card has its fields and its fate, and leads to its handler', async ({ page }) => {
  await openPaused(page, '#/raft/free-play?t=1');
  await page
    .getByRole('button', { name: /^Write/ })
    .first()
    .click();
  await page.getByRole('button', { name: /^Next/ }).first().click();
  await expect(page.getByText(/appends x=1/).first()).toBeVisible();
  await page.locator('[data-message^="n3>n2"]').last().click();
  const card = page.getByRole('region', { name: 'Inside AppendEntries' });
  await expect(card).toContainText('prevLogIndex');
  await expect(card.locator('[data-spoken]')).toContainText(/^n2 .*x=1.*It replies/);
  await card.getByRole('button', { name: 'Delay 100 ms' }).click();
  await expect(card.locator('[data-spoken]')).toContainText('it keeps x=1');
  await expect(card).toBeInViewport({ ratio: 1 });
  expect(await seriousAxeViolations(page)).toEqual([]);
  await card.getByRole('button', { name: 'on AppendEntries' }).press('Enter');
  await expect(
    page.getByRole('region', { name: 'Algorithm' }).locator('[data-chosen]'),
  ).toContainText('on AppendEntries');
  await page.getByRole('button', { name: /^Next/ }).first().click();
  await expect(page.getByRole('group', { name: 'Selected message' })).toBeHidden();
});
