import { readFileSync, writeFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { courseCommand } from '../src/cli/course/command.ts';
import { courseAddress } from '../src/course/address.ts';
import { parseCourse } from '../src/course/course-text.ts';
import { labAddress } from '../src/labs/link.ts';
import { button, crashInChallenge, download, link, upload } from './course-steps.ts';
import { expect, test } from './fixtures.ts';
import { dragOver } from './settled.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const GRADING = { timeout: 150_000 };

const ASSIGNMENT = `# Assignment: Week 1
id: hurried
- labs/unique-ids
- design/blog
- challenge/lost-write
- raft/be-a-server?last=2
`;
const ADDRESS = `./${courseAddress(parseCourse(ASSIGNMENT))}`;

const SOLUTION = `import { defineProtocol, found } from 'quorate';
export default defineProtocol({ initialState: () => ({ count: 0 }), durable: ['count'], states: { running: {
  request(node, { message }) { node.reply(message.request, found(node.id + '-' + ++node.state.count)); },
} } });
`;

const editorOf = (page: Page) => page.getByRole('textbox', { name: 'Your code' });
const progressOf = (page: Page) => page.getByRole('region', { name: 'Your progress' });
const statusOf = (page: Page, title: string) => page.locator('a[data-status]', { hasText: title });

const drop = async (page: Page, text: string): Promise<void> => {
  const dataTransfer = await page.evaluateHandle((content) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([content], 'solution.ts'));
    return transfer;
  }, text);
  await dragOver(page, dataTransfer);
  await page.dispatchEvent('body', 'drop', { dataTransfer });
};

const pass = async (page: Page): Promise<void> => {
  await button(page, 'Run this code').click();
  await button(page, 'Check').click();
  await expect(page.getByRole('region', { name: 'Checks' })).toContainText('Passed. Your', GRADING);
};

const handIn = async (page: Page, name: string): Promise<Buffer> => {
  await page.getByLabel('Your name').fill(name);
  return (await download(page, () => button(page, 'Download file to hand in').click())).buffer;
};

test('a hurried student’s hand-in is marked as her ticks say, and a reset leaves nothing of it', async ({
  page,
  context,
}, info) => {
  test.setTimeout(600_000);
  await page.goto(ADDRESS);
  const other = await context.newPage();

  await test.step('drops her solution, and reloads', async () => {
    await link(page, /^Start:/).click();
    await editorOf(page).press('ControlOrMeta+a');
    await page.keyboard.insertText('// My first try');
    await drop(page, SOLUTION);
    await pass(page);
    await page.reload();
    await expect(page.getByText('You have passed this lab with the code').first()).toBeVisible();
  });

  await test.step('solves the design in a second tab', async () => {
    await other.goto(ADDRESS);
    await statusOf(other, 'Blog').click();
    await button(other, 'Add a server in Virginia').click();
    await expect(other.getByText(/meets all 3/).first()).toBeVisible(GRADING);
    await other.goBack();
    await expect(progressOf(other)).toContainText('2 of 4 done', GRADING);
  });

  await test.step('wins the challenge on a detour into the course, where it does not count', async () => {
    await page.goto('./#/course');
    await expect(progressOf(page)).toBeVisible();
    await page.goto('./#/challenge/lost-write');
    await button(page, 'Next').click();
    await crashInChallenge(page, 'n1');
    await button(page, 'Run to end').click();
    await expect(page.getByRole('heading', { name: /^Solved/ })).toBeVisible();
    await page.goto('./#/labs/unique-ids');
    await expect(editorOf(page)).toContainText('type State');
  });

  await test.step('goes Back into the homework, and plays the role play across a reload', async () => {
    await page.evaluate(() => history.go(-3));
    await expect(editorOf(page)).toContainText('++node.state.count');
    await link(page, 'Back to Week 1').click();
    await statusOf(page, 'Be a server').click();
    await button(page, 'Vote for n1').click();
    await button(page, 'Next').click();
    await expect(page).toHaveURL(/decision=2/);
    await page.reload();
    await expect(statusOf(other, 'Be a server')).toHaveAttribute('data-status', 'new');
    await button(page, 'Vote for n3').click();
    await link(page, 'Finish').click();
    await expect(progressOf(page)).toContainText('3 of 4 done · 2 of 3 points');
  });

  await test.step('hands in, and the command agrees', async () => {
    const [course, file] = [info.outputPath('week.txt'), info.outputPath('a.json')];
    writeFileSync(course, ASSIGNMENT);
    writeFileSync(file, await handIn(page, 'Student A'));
    const output: string[] = [];
    const terminal = { write: (text: string) => output.push(text), writeError: () => {} };
    await courseCommand(['mark', course, file, '--workers', '1', '--csv', '-'], terminal);
    expect(output.join('')).toContain('Student A,,2,3,1,1,,');
    for (const [title, status] of Object.entries({
      Unique: 'done',
      Blog: 'done',
      Challenge: 'new',
    }))
      await expect(statusOf(page, title)).toHaveAttribute('data-status', status);
  });

  await test.step('resets while the lab is open in the other tab', async () => {
    await statusOf(other, 'Unique IDs').click();
    await expect(editorOf(other)).toContainText('++node.state.count');
    const saved = await download(page, () => button(page, 'Export progress').click());
    await button(page, 'Reset').click();
    await button(page, 'Delete').click();
    await expect(editorOf(other)).toContainText('type State');
    await expect(page.getByLabel('Your name')).toHaveValue('');
    expect(JSON.parse(String(await handIn(page, 'Student B'))).work).toEqual({});
    await upload(page, 'Import progress', saved);
    await expect(progressOf(page)).toContainText('3 of 4 done');
    await statusOf(page, 'Unique IDs').click();
    await button(page, 'Menu').click();
    await page.getByRole('menuitem', { name: 'Earlier versions of my code' }).click();
    await button(page, 'Restore a version').click();
    await page.getByRole('menuitem', { name: /Your code 1 line/ }).click();
    await expect(editorOf(page)).toHaveText('// My first try');
  });
});

test('a link’s code ticks nothing until it is kept', async ({ page, context }) => {
  test.slow();
  const overview = await context.newPage();
  await overview.goto(ADDRESS);
  await page.goto(ADDRESS);
  await expect(progressOf(page)).toBeVisible();
  await page.goto(`./${labAddress({ lab: 'unique-ids', source: SOLUTION })}`);
  await pass(page);
  const checks = page.getByRole('region', { name: 'Checks' });
  await expect(checks).toContainText('does not count as your work until you keep it');
  await expect(statusOf(overview, 'Unique IDs')).toHaveAttribute('data-status', 'new');
  await checks.getByRole('button', { name: 'Keep' }).press('Enter');
  await expect(statusOf(overview, 'Unique IDs')).toHaveAttribute('data-status', 'done');
});

test('the work that release 1.8 stored opens whole', async ({ page }) => {
  const path = new URL('../src/tools/compatibility/released/work-e5fc1c8c.json', import.meta.url);
  const files: Record<string, string> = JSON.parse(readFileSync(path, 'utf8'));
  const open = (name: string) => page.goto(`./${files[name]?.trim().replace(/^[^#]*/, '')}`);
  await page.goto('./#/help');
  await page.evaluate(
    (text) => void Object.assign(localStorage, JSON.parse(text)),
    files['local-storage-student.json'] ?? '',
  );
  await page.goto('./#/course?unit=atomic-commit');
  await expect(progressOf(page)).toContainText('Score 7% · 1 of 14 units passed');
  await expect(statusOf(page, 'Be a server: Two-phase')).toHaveAttribute('data-status', 'done');
  await page.goto('./#/course/practice');
  for (const [hash, status] of [
    ['challenge/lost-write', 'done'],
    ['design/blog', 'done'],
    ['labs/broadcast', 'started'],
    ['labs/unique-ids', 'started'],
  ])
    await expect(page.locator(`a[data-status][href="#/${hash}"]`)).toHaveAttribute(
      'data-status',
      `${status}`,
    );
  await page.goto('./#/labs/broadcast');
  await expect(editorOf(page)).toContainText('// To do: resend');
  await page.goto('./#/lesson/failure-models');
  await expect(page.getByText('You predicted: 100')).toBeVisible();

  await open('assignment-link.txt');
  await expect(progressOf(page)).toContainText('1 of 3 done · 1 of 3 points');
  await statusOf(page, 'Unique IDs').click();
  await expect(editorOf(page)).toContainText('// My first try');
  await open('linked-draft-address.txt');
  await expect(editorOf(page)).toContainText("durable: ['count']");
  await button(page, 'Keep').click();
  await link(page, 'Back to Week 1').click();
  await expect(progressOf(page)).toContainText('2 of 3 done');

  await button(page, 'Reset').click();
  await button(page, 'Delete').click();
  await expect(progressOf(page)).toContainText('0 of 3 done');
  const buffer = Buffer.from(files['progress-assignment.json'] ?? '');
  await upload(page, 'Import progress', { name: 'a.json', mimeType: 'application/json', buffer });
  await expect(progressOf(page)).toContainText('1 of 3 done · 1 of 3 points');
});

for (const sample of ['local-storage.json', 'progress.json'])
  test(`release 2.0's ${sample} opens with its marks and a lab's versions`, async ({ page }) => {
    const path = new URL('../src/tools/compatibility/released/work-2.0.0.json', import.meta.url);
    const files: Record<string, string> = JSON.parse(readFileSync(path, 'utf8'));
    const text = files[sample] ?? '';
    const isStorage = sample === 'local-storage.json';
    await page.goto('./#/help');
    if (isStorage)
      await page.evaluate((json) => void Object.assign(localStorage, JSON.parse(json)), text);
    await page.goto(`./${files['assignment-link.txt']}`);
    if (!isStorage)
      await upload(page, 'Import progress', {
        name: sample,
        mimeType: 'application/json',
        buffer: Buffer.from(text),
      });
    await expect(progressOf(page)).toContainText('1 of 2 done');
    await statusOf(page, 'Unique IDs').click();
    await expect(editorOf(page)).toContainText('// My second try');
    await button(page, 'Menu').click();
    await page.getByRole('menuitem', { name: 'Earlier versions of my code' }).click();
    await button(page, 'Restore a version').click();
    await page.getByRole('menuitem', { name: /Your code 1 line/ }).click();
    await expect(editorOf(page)).toHaveText('// My first try');
  });
