import type { Locator, Page } from '@playwright/test';
import { storyLink } from '../src/course/testing/homework.ts';
import samples from '../src/scenario/pins/stored-formats.json' with { type: 'json' };
import { axeViolationsInBothThemes } from './axe.ts';
import { choose, openLink, shared, stageOf, toldOf, waitForRun } from './cluster.ts';
import { button } from './course-steps.ts';
import { expect, test } from './fixtures.ts';
import { openOffline } from './navigation.ts';
import { captionOf } from './phases.ts';
import { speechOf } from './speech.ts';

test.use({ viewport: { width: 1366, height: 657 } });

const COMMIT = '#/two-phase-commit/free-play?t=1';

const waitingOf = (page: Page, name: RegExp = /^Deliver/): Locator =>
  page.getByRole('group', { name: 'Waiting messages and timers' }).getByRole('button', { name });

const toolOf = (page: Page, name: RegExp): Locator =>
  page.getByRole('toolbar', { name: 'Tools' }).getByRole('button', { name }).first();

const stopTime = async (page: Page): Promise<void> => {
  await choose(page, 'More', 'By hand');
  await expect(button(page, 'Let time run')).toBeVisible();
};

const beginTransaction = async (page: Page): Promise<void> => {
  await stopTime(page);
  await toolOf(page, /^Transaction/).click();
  await expect(waitingOf(page)).toHaveCount(3);
};

test('the manual’s COMMIT reaches one participant, and a link steps through it @gate', async ({
  page,
}) => {
  await openLink(page, COMMIT);
  await page.getByRole('region', { name: 'Try this' }).getByText('By hand').click();
  await expect(captionOf(page)).toContainText('Time stands still');
  await toolOf(page, /^Transaction/).click();
  for (const name of ['PREPARE', 'PREPARE', 'PREPARE', 'YES', 'YES', 'YES', 'COMMIT'])
    await button(page, new RegExp(`^Deliver ${name}\\S*(\\s\\S+)?\\sto\\sn\\d$`)).click();
  await expect(waitingOf(page, /^Deliver COMMIT/)).toHaveCount(2);
  await expect(stageOf(page)).not.toContainText(' ms');
  await toolOf(page, /^Crash/).click();
  await expect(captionOf(page)).toContainText('a crash does not recall what was sent');
  await expect(page.locator('[data-by-hand="lost"]', { hasText: 'COMMIT' })).toHaveCount(2);
  expect(await axeViolationsInBothThemes(page)).toEqual([]);

  const { fingerprint, hash } = await shared(page);
  await page.goto('about:blank');
  await openLink(page, hash);
  await expect(captionOf(page)).toContainText('n1 crashes');
  expect((await shared(page)).fingerprint).toBe(fingerprint);
  await page.keyboard.press('ArrowLeft');
  await expect(captionOf(page)).toContainText('n2 receives “COMMIT”');
  await page.keyboard.press('ArrowRight');
  await button(page, 'Let time run').click();
  await expect(toldOf(page, 'n3')).toHaveAccessibleName(/idle.*holds c=1$/, { timeout: 60_000 });
});

test('a mouse delivers, drops and duplicates messages, and fires a timer', async ({ page }) => {
  await openLink(page, COMMIT);
  await beginTransaction(page);
  expect(await axeViolationsInBothThemes(page)).toEqual([]);
  await waitingOf(page, /^Deliver .* to n3/).click();
  await expect(captionOf(page)).toContainText('n3 receives');
  await waitingOf(page, /^Deliver .* to n4/).hover();
  await expect(page.locator('[data-lit="true"]')).toHaveCount(1);
  await waitingOf(page, /^Drop .* to n4/).click();
  await expect(page.locator('[data-by-hand="lost"]')).toHaveCount(1);
  await waitingOf(page, /^Deliver .* to n2/).click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Duplicate' }).click();
  await waitingOf(page, /^2 messages from n1: PREPARE .* to n2/).click();
  await page.getByRole('menuitem', { name: /^Deliver PREPARE .* to n2, no\. 2/ }).click();
  await expect(waitingOf(page, /^Deliver PREPARE .* to n2/)).toHaveCount(1);
  await waitingOf(page, /^Fire n1’s vote timeout/).click();
  await expect(captionOf(page)).toContainText('It aborts');
  await button(page, 'Deliver all').click();
  await expect(waitingOf(page)).toHaveCount(0);
});

test('a broadcast that only informs is one mark, whose list delivers or drops each message', async ({
  page,
}) => {
  await openLink(page, '#/paxos/free-play?t=1');
  await stopTime(page);
  await toolOf(page, /^Propose/).click();
  for (const link of ['n1 to n2', 'n1 to n3', 'n2 to n1', 'n3 to n1', 'n1 to n2'])
    await waitingOf(page, new RegExp(`^Deliver .* from ${link}`)).click();
  const crowd = (count: number): Locator =>
    waitingOf(page, new RegExp(`^${count} messages from n2: ACCEPTED`));
  await crowd(4).press('Enter');
  await page.getByRole('menuitem', { name: /^Deliver ACCEPTED .* to n1/ }).press('Enter');
  await expect(captionOf(page)).toContainText('n1 receives “ACCEPTED');
  expect(await axeViolationsInBothThemes(page)).toEqual([]);
  await crowd(3).click();
  await page.getByRole('menuitem', { name: 'Drop all 3' }).click();
  await expect(waitingOf(page, /from n2.*ACCEPTED|ACCEPTED.* from n2/)).toHaveCount(0);
});

test('a double click fires a timer once, and Redo repeats what Undo took back', async ({
  page,
}) => {
  await openLink(page, '#/raft/free-play?t=1');
  await stopTime(page);
  await waitingOf(page, /^Fire n1’s election timeout/).dblclick();
  await expect(captionOf(page)).toContainText('term 2');
  await expect(button(page, 'Redo')).toHaveCount(0);
  await button(page, 'Undo').click();
  await expect(waitingOf(page)).toHaveCount(0);
  await button(page, 'Redo').press('Enter');
  await expect(waitingOf(page, /^Deliver RequestVote term 2/)).toHaveCount(4);
  await expect(button(page, 'Undo')).toBeFocused();
});

test('a keyboard does the same, and each move is spoken', async ({ page }) => {
  await openLink(page, COMMIT);
  await page.keyboard.press('Shift+H');
  await expect(speechOf(page)).toContainText('Time stands still');
  await toolOf(page, /^Transaction/).press('Enter');
  await waitingOf(page, /^Deliver .* to n2/).focus();
  await page.keyboard.press('Tab');
  await expect(waitingOf(page, /^Deliver .* to n3/)).toBeFocused();
  await page.keyboard.press('Space');
  await expect(speechOf(page)).toContainText('n3 receives');
  await expect(waitingOf(page, /./).and(page.locator(':focus'))).toHaveCount(1);
  await waitingOf(page, /^Deliver .* to n4/).press('Delete');
  await expect(speechOf(page)).toContainText('is dropped');
  await button(page, 'Back').focus();
  await page.keyboard.press('ArrowRight');
  await expect(speechOf(page)).toContainText('n2 receives');
  await page.keyboard.press('Shift+H');
  await expect(waitingOf(page)).toHaveCount(0);
  await expect(button(page, 'Pause')).toBeVisible();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('a finger loses a client’s reply', async ({ page }) => {
    await openLink(page, '#/primary-backup/free-play?t=1');
    await stopTime(page);
    await page.getByRole('switch', { name: 'Hold clients’ messages' }).tap();
    await toolOf(page, /^Write/).tap();
    for (const link of ['c1 to n1', 'n1 to n2', 'n2 to n1'])
      await waitingOf(page, new RegExp(`^Deliver .* ${link}`)).tap();
    await button(page, 'Drop…').tap();
    await page.getByRole('menuitem', { name: /^n1 → c1/ }).tap();
    await expect(captionOf(page)).toContainText('from n1 to c1 is dropped');
    await expect(button(page, 'Let time run')).toBeInViewport({ ratio: 1 });
    expect(await axeViolationsInBothThemes(page)).toEqual([]);
  });
});

test('a presenter’s remote delivers the messages', async ({ page }) => {
  await openLink(page, COMMIT);
  await button(page, 'Present').click();
  await beginTransaction(page);
  await page.keyboard.press('PageDown');
  await expect(captionOf(page)).toContainText('n2 receives');
  await page.keyboard.press('PageUp');
  await expect(captionOf(page)).toContainText('c1 asks n1');
});

test('a reader stops time in a story, and goes back to it', async ({ page }) => {
  await openLink(page, '#/two-phase-commit/first-visit');
  const opening = await captionOf(page).textContent();
  await stopTime(page);
  await expect(captionOf(page)).toContainText('Time stands still');
  await page.keyboard.press('Backspace');
  await expect(captionOf(page)).toHaveText(opening);
});

test('a story that holds time shows its waiting messages, and a click takes over', async ({
  page,
}) => {
  await openLink(page, await storyLink(samples.byHandStory.text));
  while ((await waitingOf(page).count()) === 0) {
    await button(page, 'Next').click();
    await waitForRun(page);
  }
  await waitingOf(page, /^Deliver .* to n3/).click();
  await expect(captionOf(page)).toContainText('n3 receives');
  await expect(button(page, 'Deliver all')).toBeVisible();
});

test('a slide by hand plays from a lecture’s file, where the lecturer can go on', async ({
  page,
}, info) => {
  test.slow();
  await openLink(page, COMMIT);
  await beginTransaction(page);
  await waitingOf(page, /^Deliver .* to n4/).click();
  await button(page, 'Share').click();
  await choose(page, 'Add to', 'New lecture');
  await expect(page.getByRole('dialog')).toContainText('as slide 1.');
  await choose(page, 'Add to', /^Open lecture/);
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    button(page, 'Download as HTML').click(),
  ]);
  await file.saveAs(info.outputPath('by-hand.html'));
  await openOffline(page, info.outputPath('by-hand.html'));
  await waitForRun(page);
  const end = page.getByText('This is the end of the lecture.');
  const captions = new Set<string>();
  while ((await end.count()) === 0) {
    await page.keyboard.press('PageDown');
    await waitForRun(page);
    captions.add(await captionOf(page).textContent());
  }
  expect([...captions].join('\n')).toMatch(/c1 asks n1.*\n.*n4 receives/);
  await waitingOf(page, /^Deliver .* to n3/).click();
  await expect(captionOf(page)).toContainText('n3 receives');
  await page.keyboard.press('PageDown');
  await expect(captionOf(page)).toContainText('n2 receives');
});

test('a user’s own machine is driven by hand', async ({ page }) => {
  test.slow();
  await openLink(page, '#/write');
  await expect(page.getByRole('button', { name: /^n1,.*primary/i })).toBeVisible();
  await stopTime(page);
  // The cluster was playing, so time may have stopped with copies in flight.
  const wait = button(page, /^Wait for/);
  await expect(wait.or(waitingOf(page)).first()).toBeVisible();
  if (!(await wait.isVisible())) await button(page, 'Deliver all').click();
  await wait.click();
  await waitingOf(page).first().click();
  await expect(captionOf(page)).toContainText(/n\d receives/);
});

test('a pair and a run by hand exclude each other, and say why', async ({ page }) => {
  await openLink(page, samples.byHandLink.text);
  await expect(button(page, 'Compare with…')).toBeDisabled();
  await page.goto('./#/pair/who-answers?t=4.2');
  await expect(stageOf(page)).toHaveCount(2);
  await page.keyboard.press('Shift+H');
  await expect(page.getByText(/By hand is not available.*different messages/)).toBeVisible();
  await button(page, /^More/).click();
  await expect(page.getByRole('menuitem', { name: /By hand.*different messages/ })).toBeDisabled();
});
