import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { externalProgram } from '../src/labs/external/program.ts';
import { recordingOf } from '../src/labs/external/recording.ts';
import { runCheck } from '../src/labs/grading/check.ts';
import { labAddress } from '../src/labs/link.ts';
import { loadLab } from '../src/labs/load.ts';
import { withRuntime } from '../src/labs/python/file.ts';
import { SOLUTIONS } from '../src/labs/python/testing/solutions.ts';
import { labProtocolId } from '../src/labs/submission.ts';
import { encodeLink } from '../src/scenario/links/encode-link.ts';
import { axeViolationsInBothThemes } from './axe.ts';
import { expect, test } from './fixtures.ts';
import { test as hosted } from './host.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** The page and each worker start an interpreter. */
const STARTING = { timeout: 180_000 };

const editorOf = (page: Page) => page.getByRole('textbox', { name: 'Your code' });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const stepOf = (page: Page) => page.getByRole('tabpanel', { name: 'This step' });

const choose = async (page: Page, name: string): Promise<void> => {
  await page.getByRole('combobox', { name: 'Language' }).click();
  await page.getByRole('option', { name }).click();
};

const write = async (page: Page, source: string): Promise<void> => {
  await editorOf(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(source);
};

test('each language has its own texts and draft, and Python downloads as a program', async ({
  page,
}) => {
  await page.goto('./#/labs/unique-ids');
  await write(page, '// mine');
  await choose(page, 'Python');
  await expect(editorOf(page)).toContainText('def on_request');
  await page.getByRole('tab', { name: 'Reference' }).click();
  await expect(page.getByRole('tabpanel', { name: 'Reference' })).toContainText('set_timer');
  await write(page, SOLUTIONS['unique-ids']);
  await page.reload();
  await expect(editorOf(page)).toContainText('DURABLE = ["count"]');
  expect(await axeViolationsInBothThemes(page)).toEqual([]);

  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Menu' }).click();
  await page.getByRole('menuitem', { name: 'Download my code' }).click();
  const file = await download;
  expect(file.suggestedFilename()).toBe('unique-ids.py');
  expect(readFileSync(await file.path(), 'utf8')).toBe(withRuntime(SOLUTIONS['unique-ids']));
  await choose(page, 'TypeScript');
  await expect(editorOf(page)).toHaveText('// mine');
});

test('a recorded run opens without consent and without a sandbox', async ({ page }) => {
  const exchanges = new Map<string, string>();
  const program = externalProgram(
    (line) => {
      const { event, kind } = JSON.parse(line);
      const reply = {
        kind: 'reply',
        request: event?.message?.request,
        outcome: { kind: 'found', value: 'same' },
      };
      const answers = {
        describe: { handlers: ['request'], source: 'def first():\n    return "same"\n' },
        init: { state: {} },
        step: event?.message ? { effects: [reply], output: ['hello'], lines: [2] } : {},
      };
      exchanges.set(line, JSON.stringify(answers[kind]));
      return exchanges.get(line);
    },
    { traces: true },
  );
  const lab = await loadLab('unique-ids');
  const protocol = await lab.build(program, labProtocolId(lab.id));
  const { scenario } = protocol.scenarios.find(({ id }) => id === lab.checks[0].story);
  const { atMicros } = runCheck(protocol, scenario);
  const { hash: run } = encodeLink({ scenario, atMicros, eventCount: null }, []);
  const requests: string[] = [];
  page.on('request', (request) => requests.push(request.url()));
  await page.goto(`./${labAddress({ lab: lab.id, recording: recordingOf(exchanges), run })}`);
  await expect(stepOf(page)).toContainText('> hello');
  await expect(page.getByText('This run was recorded on the command line')).toBeVisible();
  await expect(page.locator('.line-ran')).toContainText('return "same"');
  expect(requests.filter((url) => url.endsWith('.wasm'))).toEqual([]);
  await button(page, 'Back to my draft').click();
  await expect(editorOf(page)).toContainText('defineProtocol');
});

hosted.describe('with the service worker', () => {
  hosted.use({ serviceWorkers: 'allow' });

  hosted('Python loads when it first runs, and then grades offline', async ({ page, host }) => {
    hosted.setTimeout(480_000);
    const requests: string[] = [];
    host.server.on('request', ({ url }) => requests.push(url));
    await page.goto(`${host.url}#/labs/unique-ids`);
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null, null, STARTING);
    await choose(page, 'Python');
    expect(requests.join()).not.toMatch(/pyodide|python_stdlib/);
    await write(
      page,
      `${SOLUTIONS['unique-ids']}def start(node):\n    print("before")\n    while True: pass\n`,
    );
    await button(page, 'Play with my code').click();
    await expect(page.getByText(/does not end/).first()).toBeVisible(STARTING);
    await expect(page.locator('.line-threw')).toContainText('while True');
    const stored = () =>
      page.evaluate(async () => (await (await caches.open('quorate-python')).keys()).length);
    await expect.poll(stored, STARTING).toBe(2);

    host.server.closeAllConnections();
    host.server.close();
    await page.reload();
    await write(page, SOLUTIONS['unique-ids'].replace('{node.id}-', ''));
    await button(page, 'Check').click();
    await expect(page.getByRole('region', { name: 'Story' })).toContainText(
      'both handed out the ID “1”',
      STARTING,
    );
    await expect(stepOf(page)).toContainText('count 0 → 1', STARTING);
    await expect(page.locator('.line-ran').first()).toContainText('count += 1');
  });
});
