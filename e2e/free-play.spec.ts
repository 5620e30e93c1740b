import { seriousAxeViolations } from './axe.ts';
import { choose, openLink, openPaused, pause, shownSeconds, toldOf } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { buttonOf, captionOf, nextUntil } from './phases.ts';

test('the home page is quiet, and Next follows a write to its end', async ({ page }) => {
  await openLink(page, '');
  await expect(page.getByRole('region', { name: 'Try this' }).getByRole('button')).toHaveCount(3);
  // Play would otherwise race Next to the ending.
  await buttonOf(page, 'Pause').click();
  await page.getByRole('button', { name: /^Write x=1/ }).click();
  await expect(page.getByRole('region', { name: 'Figure' })).toBeVisible();
  await expect(captionOf(page)).toContainText('write x=1');
  await nextUntil(page, /^Your write x=1 is committed/);
  await expect(buttonOf(page, 'Cut off the leader')).toBeFocused();
});

test('an experiment stops at its decisive moment and asks for the user’s part', async ({
  page,
}) => {
  await openPaused(page, '#/two-phase-commit');
  const experiment = page.getByRole('button', {
    name: /^Crash the coordinator after the votes What/,
  });
  await expect(experiment).toBeVisible();
  expect(await seriousAxeViolations(page)).toEqual([]);
  await experiment.click();
  await expect(captionOf(page)).toContainText('What can the participants do?');
  await expect(toldOf(page, 'n1')).toHaveAccessibleName(/down/);
  await nextUntil(page, /n2 and n3 are blocked.* Your turn: restart n1\./);
  await buttonOf(page, 'Do it for me').click();
  await expect(toldOf(page, 'n1')).toHaveAccessibleName(/up/);
  await nextUntil(page, /^What can the participants do\? They could only wait/);
});

test('other traffic is announced, and a link keeps the switch', async ({ page }) => {
  await openPaused(page, '#/raft/free-play?t=1.5');
  const traffic = page.getByRole('switch', { name: 'Keep writing' });
  await choose(page, 'More', 'Keep writing');
  await expect(traffic).toBeChecked();
  await nextUntil(page, /^Meanwhile, c2 sends a request to write/);
  await expect(page).not.toHaveURL(/free-play\?/);
  await page.reload();
  await expect(traffic).toBeChecked();
  await traffic.click();
  // The switch may go once it is off.
  await expect(page.getByRole('switch', { name: 'Keep writing', checked: true })).toHaveCount(0);
});

test('the library opens free play, where Paxos offers a new decision', async ({ page }) => {
  await page.goto('./#/library?page=paxos');
  await page.getByRole('link', { name: /^Free play/ }).click();
  await pause(page);
  await page.getByRole('button', { name: /^Propose two values at once Which/ }).click();
  await nextUntil(page, /The value B is chosen/);
  await page.getByRole('tab', { name: 'Try this' }).click();
  await buttonOf(page, 'New decision').click();
  await expect(page).toHaveURL(/#\/(s|paxos)\//);
  await expect(captionOf(page)).not.toContainText('B is chosen');
  await expect(page.getByRole('region', { name: 'Try this' })).toBeVisible();
});

test('the first screen’s main button leads through a write to an election, which survives a reload', async ({
  page,
}) => {
  await openPaused(page, '');
  await nextUntil(page, /^Your write x=1 is committed/);
  await buttonOf(page, 'Cut off the leader').click();
  await expect(captionOf(page)).toContainText('A partition');
  await nextUntil(page, /^n2 leads term 2/);
  const answer = await captionOf(page).textContent();
  await expect(page).toHaveURL(new RegExp(`t=${await shownSeconds(page)}`));
  await page.reload();
  await expect(captionOf(page)).toHaveText(answer ?? '');
});

test('the toolbar and Next block two-phase commit', async ({ page }) => {
  await openPaused(page, '#/two-phase-commit/free-play?t=1');
  await buttonOf(page, /^Transaction/).click();
  await nextUntil(page, /vote Yes/);
  await buttonOf(page, /^Crash/).click();
  await nextUntil(page, /^n2, n3 and n4 are blocked.* is undecided\./);
});

test('the toolbar and Next make a second Paxos proposer adopt the first value', async ({
  page,
}) => {
  await openPaused(page, '#/paxos/free-play?t=1');
  await buttonOf(page, /^Crash( n1)?$/).click();
  await buttonOf(page, /^Propose( A)?$/).click();
  await nextUntil(page, /^Phase 1: n2 sends PREPARE/);
  await buttonOf(page, 'Result').click();
  await expect(captionOf(page)).toContainText('Your value A is chosen');
  await buttonOf(page, /^Restart/)
    .first()
    .click();
  await buttonOf(page, /^Propose( B)?$/).click();
  await nextUntil(page, /n1 adopts A instead of its own B/);
});

test('the toolbar and Next crash a Raft leader whose entry is stored but not committed', async ({
  page,
}) => {
  await openPaused(page, '#/raft/free-play?t=1');
  await buttonOf(page, /^Write x=1/).click();
  await nextUntil(page, /store x=1 and reply\. n3 cannot commit it/);
  await buttonOf(page, 'Crash leader').click();
  await nextUntil(page, /^n[1245] commits its no-op of term 2, .* and with it x=1/);
});

test('the first offer plays on, also after Share, and no button moves', { tag: '@gate' }, async ({
  page,
}) => {
  await openLink(page, '');
  await page.getByRole('button', { name: /^Crash the leader/ }).click();
  await buttonOf(page, 'Share').click();
  await expect(page.getByRole('dialog', { name: /^Share/ })).toBeVisible();
  const main = page.locator('[data-main-action]');
  const x = (await main.boundingBox())?.x;
  await page.keyboard.press('Escape');
  await expect(page.getByRole('table', { name: 'What happened' })).toContainText('elected');
  const steps = page.getByRole('region', { name: 'Story' }).locator('button:not(p *)');
  await expect(steps).toHaveText(['Back', /^(Result|Step through)$/, /./]);
  expect((await main.boundingBox())?.x).toBe(x);
  await page.keyboard.press('ArrowLeft');
  await expect(buttonOf(page, 'Play')).toBeVisible();
});

test('Play tells an update’s steps, and rests on its result', async ({ page }) => {
  await openLink(page, '#/crdt/free-play?t=1');
  await page
    .getByRole('button', { name: /^Increment/ })
    .first()
    .click();
  for (const text of ['to its own copy', 'The merge keeps', 'has reached all its replicas'])
    await expect(captionOf(page)).toContainText(text);
});

test('a phone’s More has Speed and Keep writing, which starts a link playing', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await openLink(page, '#/raft/free-play?t=1');
  await choose(page, 'More', 'Speed');
  await page.getByRole('slider', { name: 'Speed' }).press('ArrowRight');
  await page.keyboard.press('Escape');
  await choose(page, 'More', 'Keep writing');
  await expect(captionOf(page)).toContainText(/c2’s request to write .* succeeds/);
  await choose(page, 'More', 'Stop writing');
  await expect(buttonOf(page, 'Pause')).toBeVisible();
});
