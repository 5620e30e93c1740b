import type { Page } from '@playwright/test';
import { seriousAxeViolations } from './axe.ts';
import { choose, openLink, stageOf } from './cluster.ts';
import { crashInChallenge } from './course-steps.ts';
import { expect, test } from './fixtures.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 1440, height: 900 } });

const press = (page: Page, name: string): Promise<void> =>
  page.getByRole('button', { name, exact: true }).click();
const field = (page: Page, name: string) => page.getByRole('textbox', { name, exact: true });
const stepsOf = (page: Page) =>
  page.getByRole('list', { name: 'Stops and faults' }).getByRole('listitem');
const caption = (page: Page) => page.getByRole('region', { name: 'Story' });
const addCaption = async (page: Page, text: string): Promise<void> => {
  await press(page, 'Add caption');
  await field(page, 'Caption').fill(text);
  await press(page, 'Save');
};

test.beforeEach(async ({ page }) => {
  await openLink(page, '#/raft/playground?t=1');
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await choose(page, 'Other options', /^Author a story/);
});

test('a question survives a reload and a fault, and is shared from the start', async ({ page }) => {
  await press(page, 'Add question');
  await expect(field(page, 'Question')).toBeFocused();
  await field(page, 'Question').fill('Is a <b>new</b> leader elected?');
  await field(page, 'Option 1').fill('Yes');
  await field(page, 'Option 2').fill('No');
  await field(page, 'Time in seconds').fill('0.5');
  await page.reload();
  await press(page, 'Add question');
  await press(page, 'Save');
  await expect(page.getByRole('alert')).toHaveText('Mark one option as correct.');
  await page.keyboard.press('Space');
  expect(await seriousAxeViolations(page)).toEqual([]);
  await press(page, 'Save');
  await page
    .getByRole('toolbar', { name: 'Tools' })
    .getByRole('button', { name: /^Crash/ })
    .click();
  await press(page, 'Share');
  const link = await field(page, 'Link from the start').inputValue();
  expect(link).toContain('?t=0.5');
  await page.goto(link);
  await expect(page.getByText('Is a <b>new</b> leader elected?').first()).toBeVisible();
  await press(page, 'Edit: Question: Is a <b>new</b> leader elected?');
  await press(page, 'Remove');
  await expect(stepsOf(page)).toHaveText([/Action crash/]);
});

test('a caption, a fault and a caption at one moment stay in that order', async ({ page }) => {
  await addCaption(page, 'All is well.');
  await choose(page, 'Partition', 'Isolate the leader');
  await addCaption(page, 'The leader is cut off.');
  await addCaption(page, 'It does not know yet.');
  await expect(stepsOf(page)).toHaveText([
    '1.000 Stop 1 All is well.',
    /^1\.000 Action partition/,
    '1.000 Stop 2 The leader is cut off.',
    '1.000 Stop 3 It does not know yet.',
  ]);
  await expect(caption(page)).toContainText('It does not know yet.');
  expect(await seriousAxeViolations(page)).toEqual([]);
  await press(page, 'Share');
  await page.getByRole('radio', { name: 'From the start' }).check();
  await page.goto(await field(page, 'Link from the start').inputValue());
  await expect(caption(page)).toContainText('All is well.');
  await expect(stageOf(page)).not.toContainText('1 of 5');
  await press(page, 'Next');
  await expect(caption(page)).toContainText('The leader is cut off.');
  await expect(stageOf(page)).toContainText('1 of 5');
});

test('steps are inserted, moved, edited and deleted without losing others', async ({ page }) => {
  await addCaption(page, 'First.');
  await press(page, 'Add caption');
  await field(page, 'Caption').fill('Last.');
  await field(page, 'Time in seconds').fill('1.56');
  await press(page, 'Save');
  await press(page, '1.560 Stop 2 Last.');
  await expect(stepsOf(page).nth(1)).toHaveAttribute('aria-current', 'step');
  await choose(page, 'Partition', 'Isolate the leader');
  await press(page, '1.000 Stop 1 First.');
  await expect(stepsOf(page).first()).toHaveAttribute('aria-current', 'step');
  await page
    .getByRole('toolbar', { name: 'Tools' })
    .getByRole('button', { name: /^Crash/ })
    .click();
  await expect(stepsOf(page)).toHaveText([/First/, /crash/, /Last/, /partition/]);
  await page.getByRole('button', { name: 'Move up: Last.' }).press('Enter');
  await expect(page.getByRole('button', { name: 'Move up: Last.' })).toBeFocused();
  await expect(stepsOf(page)).toHaveText([/First/, /Last/, /crash/, /partition/]);
  await page.getByRole('button', { name: /^Edit: crash/ }).click();
  await field(page, 'Time in seconds').fill('2');
  await press(page, 'Save');
  await press(page, 'Delete: First.');
  await expect(stepsOf(page)).toHaveText([/Last/, /partition/, /^2\.000 Action crash/]);
  await page.keyboard.press('Control+z');
  await expect(stepsOf(page)).toHaveCount(4);
});

test('a goal is set, solved and shared without its solution', async ({ page }) => {
  await press(page, 'Set goal');
  await field(page, 'Goal').fill('Force a new election.');
  await page.getByLabel('Winning condition').selectOption({ label: 'n1’s term is …' });
  await field(page, 'Required value').fill('1');
  await page.getByLabel('Crash a server').check();
  await field(page, 'Limit: Crash a server').fill('1');
  await press(page, 'Save');
  await expect(page.getByRole('alert')).toContainText('reached without any moves');
  expect(await seriousAxeViolations(page)).toEqual([]);
  await field(page, 'Required value').fill('2');
  for (const name of ['Save', 'Play challenge']) await press(page, name);
  await crashInChallenge(page, 'n3');
  for (const name of ['Wait 1 s', 'Save as solution', 'Share']) await press(page, name);
  await page.goto(await field(page, 'Link to the challenge').inputValue());
  await expect(page.getByText('0 moves (par 1)')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Show solution' })).toHaveCount(0);
});

test('the editor completes words, marks errors and keeps its draft', async ({ page }) => {
  await press(page, 'Edit as text');
  const editor = field(page, 'Story text');
  await expect(editor).toBeFocused();
  await press(page, 'Story with captions');
  await editor.press('Control+End');
  await page.keyboard.type('2.5 s parti');
  await expect(page.getByRole('option', { name: 'partition' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.locator('.cm-lintRange-error').last()).toContainText('parti');
  await page.reload();
  await press(page, 'Edit as text');
  await expect(page.getByRole('list', { name: 'Errors' })).toContainText('Line 7 Unknown action');
  expect(await seriousAxeViolations(page)).toEqual([]);
  await editor.press('Control+End');
  await page.keyboard.insertText('tion n1 // my note');
  await page.keyboard.press('Control+Enter');
  await expect(page).toHaveTitle(/A leader crashes/);
  await press(page, 'Edit as text');
  await expect(editor).toContainText('// my note');
});

test('a first caption joins the computed ones, which then follow a correction', async ({
  page,
}) => {
  await openLink(page, '#/paxos/free-play?t=1');
  await page.getByRole('button', { name: /^Propose A/ }).click();
  await addCaption(page, 'Watch the value A.');
  await expect(stepsOf(page).last()).toContainText('A is chosen');
  await page.getByRole('button', { name: /^Edit: c1: propose A/ }).click();
  await page.getByRole('dialog').getByRole('textbox').last().fill('Z');
  await press(page, 'Save');
  await expect(stepsOf(page).last()).toContainText('Z is chosen');
  await expect(stepsOf(page).nth(2)).toContainText('Check Watch the value A.');
  await press(page, 'Undo');
  await expect(stepsOf(page).last()).toContainText('A is chosen');
  await expect(stepsOf(page).nth(2)).not.toContainText('Check');
});
