import { readFile } from 'node:fs/promises';
import type { Locator, Page } from '@playwright/test';
import { seriousAxeViolations } from './axe.ts';
import { choose, openDockTab, openLink, openPanels, savePicture, stageOf } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { dragOver } from './settled.ts';

const open = async (page: Page, hash: string): Promise<void> => {
  await openLink(page, hash);
  await openPanels(page);
  await expect(page.locator('#branches')).toBeAttached();
};

/** The names of the branches, as the row of pills shows them. */
const branches = (page: Page): Locator => page.locator('#branches').locator('[aria-current]');
const current = (page: Page): Locator => page.locator('#branches').locator('[aria-current="true"]');

const drag = async (page: Page, handle: Locator, pixels: number): Promise<void> => {
  const box = await handle.boundingBox();
  if (box === null) throw new Error('There is nothing to drag.');
  const x = box.x + box.width / 2;
  const y = box.y + box.height / 2;
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + pixels, y, { steps: 5 });
  await page.mouse.up();
};

const fork = async (page: Page): Promise<void> => {
  await open(page, '#/raft/wrong-side?t=1.284');
  await page.keyboard.press('3');
  await page.keyboard.press(',');
  await page.keyboard.press(',');
  await page.keyboard.press('k');
  await expect(current(page)).toHaveText(/^crash n3 at 1\.2\d\d s$/);
};

test('a link holds all branches with their names, or only the one shown', async ({
  page,
  browser,
}) => {
  await fork(page);
  await page.keyboard.press('b');
  await page.getByRole('button', { name: 'Rename main' }).click();
  await page.keyboard.type('as it was');
  await page.keyboard.press('Enter');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('radio', { name: 'At this moment' }).check();
  const field = page.getByRole('textbox', { name: 'Link to this moment' });
  await expect(field).toHaveValue(/#\/raft\/(s|wrong-side)\/\d\//);
  await page.getByRole('combobox', { name: 'Branches to include' }).click();
  await page.getByRole('option', { name: /^Both branches/ }).click();
  await expect(field).toHaveValue(/#\/[\w-]+\/b\/2\//);
  const context = await browser.newContext();
  const theirs = await context.newPage();
  await theirs.goto(await field.inputValue());
  await expect(branches(theirs)).toHaveText(['as it was', /crash n3/]);
  await expect(current(theirs)).toHaveText(/crash n3/);
  await context.close();
  await page.getByRole('combobox', { name: 'Branches to include' }).click();
  await page.getByRole('option', { name: 'Only the branch shown' }).click();
  await expect(field).toHaveValue(/#\/raft\/(s|wrong-side)\/\d\//);
});

test('dragging a flag in time makes a branch in which it happens then', async ({ page }) => {
  await open(page, '#/raft/wrong-side?t=1.284');
  await page.getByRole('button', { name: 'Fit the whole run' }).click();
  const flag = page.getByRole('button', { name: /^✂ partition n4 n5/ });
  await drag(page, flag, 60);
  await expect(current(page)).toHaveText(/^isolate n4 and n5 at \d\.\d+ s$/);
  await expect(branches(page)).toHaveCount(2);
  // The old flag stands until the diagram is drawn again.
  await expect(flag).not.toHaveAccessibleName(/go to 0\.940 s/);
  await expect(flag).toBeFocused();
  await page.keyboard.press('Delete');
  await expect(current(page)).toHaveText(/^(without isolate|main)/);
});

test('dragging the message delivery plays the run again with it delivered then', async ({
  page,
}) => {
  await open(page, '#/raft/wrong-side?t=1.284');
  const next = page.getByRole('button', { name: /Next message;/ });
  const handle = page.getByRole('slider', { name: /^Arrival of/ });
  // A message on a cut link has no handle.
  await expect(async () => {
    await next.click();
    await expect(handle).toBeVisible({ timeout: 2_000 });
  }).toPass();
  const before = Number(await handle.getAttribute('aria-valuenow'));
  await drag(page, handle, 30);
  await expect(current(page)).toHaveText(/arrives at/);
  await expect
    .poll(async () => Number(await handle.getAttribute('aria-valuenow')))
    .toBeGreaterThan(before);
});

test('two branches are compared from where they part, and the view has a link', async ({
  page,
}) => {
  await fork(page);
  await page.keyboard.press('b');
  await page.getByRole('button', { name: 'Compare main with the branch shown' }).click();
  const dialog = page.getByRole('dialog', { name: /main|two runs/ });
  await expect(dialog.getByText(/The runs part at/)).toBeVisible();
  await choose(page, 'More tools', /^Key difference/);
  await expect(dialog.locator('[data-differs=true]')).toHaveCount(2);
  await dialog.getByRole('button', { name: 'Share' }).click();
  const link = await page.getByRole('textbox', { name: /^Link/ }).inputValue();
  await page.goto('about:blank');
  await page.goto(link);
  await expect(dialog.locator('[data-differs=true]')).toHaveCount(2, { timeout: 60_000 });
  expect(await seriousAxeViolations(page)).toEqual([]);
  await choose(page, 'More tools', 'Show what differs');
  await expect(page.getByRole('region', { name: 'Current differences' })).toBeVisible();
  expect(await seriousAxeViolations(page)).toEqual([]);
});

test('a comparison plays by key, and ends when another run is opened', async ({ page }) => {
  await fork(page);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.keyboard.press('b');
  await page.getByRole('button', { name: 'Compare main with the branch shown' }).click();
  const dialog = page.getByRole('dialog', { name: /main/ });
  await dialog.getByRole('button', { name: 'Next' }).press('ArrowRight');
  await expect(dialog).toContainText(/2 of \d/);
  await page.goto('./#/raft/wrong-side?t=1');
  await expect(dialog).toHaveCount(0);
});

test('however many branches there are, the page keeps its measure', async ({ page }) => {
  await open(page, '#/raft/wrong-side?t=1.284');
  await page.keyboard.press('b');
  const list = page.getByRole('dialog', { name: 'Branches' });
  const forkHere = list.getByRole('button', { name: 'Fork here' });
  for (let count = 1; count < 20; count++) await forkHere.click();
  await expect(list.getByRole('button', { name: /^branch 20 / })).toBeInViewport({ ratio: 0.9 });
  await page.keyboard.press('Escape');
  await page.keyboard.press('b');
  await forkHere.click();
  await page.keyboard.press('Escape');
  await expect(current(page)).toHaveText('branch 21');
});

test('the script is edited in place, and a row can be switched off', async ({ page }) => {
  await open(page, '#/raft/wrong-side?t=1.284');
  await page.keyboard.press('y');
  const script = page.getByRole('region', { name: 'Script' });
  await script.getByRole('button', { name: /^1\.120 c1: put x=5/ }).click();
  const time = script.getByRole('textbox', { name: 'Time in seconds' });
  await time.fill('soon');
  await script.getByRole('button', { name: 'Change' }).click();
  await expect(script.getByRole('alert')).toContainText('Enter the time in seconds');
  await time.fill('1.2');
  await script.getByRole('button', { name: 'Change' }).click();
  await expect(current(page)).toHaveText(/put x=5.* at 1\.200 s/);
  await script.getByRole('switch', { name: /c1: put x=1/ }).click();
  await expect(current(page)).toHaveText(/^without c1: put x=1/);
  await expect(branches(page)).toHaveCount(3);
  expect(await seriousAxeViolations(page)).toEqual([]);
});

test('the script is edited without a mouse, and the focus is never lost', async ({ page }) => {
  await open(page, '#/raft/wrong-side?t=1.284');
  await page.keyboard.press('y');
  const script = page.getByRole('region', { name: 'Script' });
  const add = script.getByRole('button', { name: 'Add an action' });
  await add.press('Enter');
  await expect(script.getByRole('textbox', { name: 'Time in seconds' })).toBeFocused();
  await page.keyboard.type('0.5');
  await page.keyboard.press('Enter');
  const added = script.getByRole('button', { name: /^0\.500 crash n1/ });
  await expect(added).toBeFocused();
  await added.press('Enter');
  await page.keyboard.press('Escape');
  await expect(script.getByRole('textbox')).toHaveCount(0);
  await expect(added).toBeFocused();
  await script.getByRole('button', { name: /^Delete: crash n1/ }).press('Enter');
  await expect(script.getByRole('button', { name: /^0\.600 fire n5/ })).toBeFocused();
  await script.getByRole('button', { name: 'Add caption' }).press('Enter');
  await expect(page.getByRole('textbox', { name: 'Caption' })).toBeFocused();
  await page.keyboard.type('So it stands.');
  await page.keyboard.press('Enter');
  await expect(script.getByRole('button', { name: /^1\.284 caption: So it/ })).toBeVisible();
  await expect(script.getByRole('button', { name: 'Add caption' })).toBeFocused();
});

test('a scenario saved as a file opens again, and a broken one says where and why', async ({
  page,
}) => {
  await fork(page);
  await page.keyboard.press('y');
  const script = page.getByRole('region', { name: 'Script' });
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    script.getByRole('button', { name: 'Save this run as a file' }).click(),
  ]);
  const text = await readFile(await download.path(), 'utf8');
  const chooser = script.locator('input[type="file"]');
  const broken = text.replace(/"seed": \d+/, '"seed": -1');
  await chooser.setInputFiles({
    name: 'broken.json',
    mimeType: 'application/json',
    buffer: Buffer.from(broken),
  });
  const refused = page.getByRole('dialog', { name: 'broken.json cannot be opened' });
  await expect(refused).toContainText(/Line \d+: .*seed/);
  await page.keyboard.press('Escape');
  await chooser.setInputFiles({
    name: 'mine.json',
    mimeType: 'application/json',
    buffer: Buffer.from(text),
  });
  await expect(branches(page)).toHaveText(['main']);
  await expect(script.getByText('crash n3')).toBeVisible();
});

test('a file that is dropped is opened, or the page says what is wrong with it', async ({
  page,
}) => {
  await open(page, '#/raft/wrong-side?t=1.284');
  const drop = async (...contents: readonly string[]): Promise<void> => {
    const dataTransfer = await page.evaluateHandle((texts) => {
      const transfer = new DataTransfer();
      for (const text of texts) transfer.items.add(new File([text], 'dropped.json'));
      return transfer;
    }, contents);
    await dragOver(page, dataTransfer);
    await page.dispatchEvent('body', 'drop', { dataTransfer });
  };
  const refused = page.getByRole('dialog', { name: /cannot be opened/ });
  await drop('{\n  "version": 1,,\n}');
  await expect(refused).toContainText('Line 2, column 16: expected a key in double quotes');
  await page.keyboard.press('Escape');
  await drop('{}', '{}');
  await expect(refused).toContainText('Drop or choose one file.');
  await page.keyboard.press('Escape');
  await drop(
    [
      '{:process 0, :type :invoke, :f :write, :value 1}',
      '{:process 0, :type :ok, :f :write, :value 1}',
      '{:process 1, :type :invoke, :f :read, :value nil}',
      '{:process 1, :type :ok, :f :read, :value 2}',
    ].join('\n'),
  );
  const recorded = page.getByRole('dialog', { name: 'dropped.json' });
  await expect(recorded.getByRole('status')).toContainText('Not linearizable: p1 read 2');
  await expect(recorded.getByRole('listitem')).toHaveText(['p0 wrote 1', 'p1 read 2']);
  await page.keyboard.press('Escape');
  const scenario = { protocol: 'raft', seed: 1, nodes: 3, clients: [], script: [] };
  await drop(JSON.stringify({ version: 1, ...scenario, untilMicros: 1_000_000 }));
  await expect(stageOf(page)).toHaveAccessibleName(/3 servers/);
});

test('the run and the diagram can be saved', async ({ page }) => {
  await open(page, '#/raft/wrong-side?t=1.284');
  const begins: Readonly<Record<string, RegExp>> = {
    'JSON lines': /^\{"format":"quorate-run"/,
    'ShiViz log': /^\(\?<time>.*\n\n0\.000000 s: n1 starts\nn1 \{"n1":1\}/,
  };
  const saved = new Map<string, string>();
  for (const [name, start] of Object.entries(begins)) {
    await page.getByRole('button', { name: /Save the run as a file/ }).click();
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('dialog').getByRole('button', { name, exact: true }).click(),
    ]);
    const text = await readFile(await download.path(), 'latin1');
    expect(text, name).toMatch(start);
    saved.set(name, text);
  }
  const [head, ...events] = (saved.get('JSON lines') ?? '').trimEnd().split('\n');
  expect(JSON.parse(head ?? '').events).toBe(events.length);
  const [expression = '', , ...log] = (saved.get('ShiViz log') ?? '').split('\n');
  expect(log.join('\n').match(new RegExp(expression, 'g'))).toHaveLength(events.length);
  const png = await savePicture(page, 'Space-time diagram as PNG');
  expect(png.subarray(1, 4).toString()).toBe('PNG');
  const svg = (await savePicture(page, 'Space-time diagram as SVG')).toString();
  expect(svg).toMatch(/^<svg xmlns/);
  // The picture stands by itself, outside the page.
  await page.goto('about:blank');
  await page.setContent(svg);
  for (const words of ['n5', 'term 3', 'leads', 'lost', 'intervention']) {
    await expect(page.locator('svg').getByText(words, { exact: true })).toBeVisible();
  }
});

test('an event that is selected lights its causes, and at a press its effects', async ({
  page,
}) => {
  await open(page, '#/raft/wrong-side?t=1.284');
  await page.getByRole('button', { name: /n1 wins term 3: go to/ }).click();
  const tools = page.getByRole('group', { name: 'The selected event' });
  await expect(tools.getByRole('button', { name: 'causes' })).toHaveAttribute(
    'aria-pressed',
    'true',
  );
  await tools.getByRole('button', { name: 'effects' }).click();
  await expect(tools.getByRole('button', { name: 'effects' })).toHaveAttribute(
    'aria-pressed',
    'true',
  );
  expect(await seriousAxeViolations(page)).toEqual([]);
});

for (const width of [1024, 390]) {
  test(`at ${width} pixels the branches and the script are at hand`, async ({ page }) => {
    await page.setViewportSize({ width, height: width === 390 ? 664 : 768 });
    await open(page, '#/raft/wrong-side?t=1.284');
    await page.keyboard.press('b');
    await page.getByRole('button', { name: 'Fork here' }).click();
    await expect(page.getByRole('button', { name: 'Rename branch 2' })).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('button', { name: /^Branches: branch 2/ })).toBeInViewport();
    await openDockTab(page, 'Script');
    await expect(page.getByRole('region', { name: 'Script' })).toBeVisible();
    expect(await seriousAxeViolations(page)).toEqual([]);
  });

  test(`at ${width} pixels a comparison shows its captions and controls`, async ({ page }) => {
    await page.setViewportSize({ width, height: width === 390 ? 664 : 768 });
    await fork(page);
    await page.keyboard.press('b');
    await page.getByRole('button', { name: 'Compare main with the branch shown' }).click();
    const dialog = page.getByRole('dialog', { name: /main/ });
    await expect(dialog.getByRole('button', { name: 'Next' })).toBeInViewport({ ratio: 1 });
    await expect(dialog.locator('[data-differs]')).toHaveCount(width === 390 ? 1 : 2);
    await expect(dialog.locator('[data-differs]').last()).toBeInViewport();
    expect(await seriousAxeViolations(page)).toEqual([]);
  });
}
