import { expect, type Page } from '@playwright/test';
import { stageOf } from './cluster.ts';
import { button, download, link } from './course-steps.ts';
import { test } from './host.ts';

test.use({ serviceWorkers: 'allow' });
// The installation downloads the whole build.
test.slow();

const SAVING = { timeout: 180_000 };

const lineOf = (page: Page) => page.getByRole('menuitem', { name: /offline/ });
const openMenu = (page: Page) => page.getByRole('button', { name: 'Menu', exact: true }).click();

/** Records the notice, which a slow test could miss. */
const WATCH_NOTICE = `new MutationObserver(() => {
  if (document.querySelector('header')?.textContent.includes('Available offline')) window.sawNotice = true;
}).observe(document, { childList: true, subtree: true })`;

test('the offline copy reports a failure, resumes, and is checked on later visits', async ({
  page,
  host,
}) => {
  const name = [...host.files.keys()].find((each) => /^assets\/zab-[\w-]{8}\.js$/.test(each))!;
  const content = host.files.get(name)!;
  host.files.set(name, '<h1>Sorry, that page is missing</h1>');
  await page.addInitScript(WATCH_NOTICE);
  await page.goto(`${host.url}#/course`);
  await expect(page.getByRole('heading', { name: 'Your progress' })).toBeVisible();
  await openMenu(page);
  await expect(lineOf(page)).toContainText('Saving for offline use failed', SAVING);

  host.files.set(name, content);
  const requests: string[] = [];
  host.server.on('request', ({ url }) => requests.push(url!));
  await lineOf(page).click();
  await page.waitForFunction(() => 'sawNotice' in window, null, SAVING);
  expect(requests.join()).toContain(name);
  expect(requests.join()).not.toMatch(/assets\/(?:pbft|type-worker|pyodide)/);

  // A later visit finds that a file has gone from the cache, and does not claim a whole copy.
  await page.evaluate(async (url) => {
    for (const cache of await caches.keys())
      await (await caches.open(cache)).delete(url, { ignoreVary: true });
  }, name);
  host.files.delete(name);
  await page.reload();
  await openMenu(page);
  await expect(lineOf(page)).toContainText('failed', SAVING);
  host.files.set(name, content);
  await lineOf(page).click();
  await openMenu(page);
  await expect(lineOf(page)).toContainText('Available offline', SAVING);

  host.server.closeAllConnections();
  host.server.close();
  await page.goto(`${host.url}?offline#/raft/be-a-server?decision=2`);
  await button(page, 'Vote for n3').click();
  // The stage wraps a callout into lines, with no space between them.
  await expect(page.locator('.Stage-scene')).toContainText(/Two ?leaders ?in ?one ?term/);
  await page.goto(`${host.url}?offline#/zab/playground?t=1`);
  await expect(stageOf(page)).toBeVisible();
  await button(page, 'Share').click();
  const file = await download(page, () => button(page, /^HTML$/).click());
  expect(file.name).toMatch(/\.html$/);
  await page.keyboard.press('Escape');
  await openMenu(page);
  await expect(lineOf(page)).toContainText('Available offline', SAVING);
  expect(await page.evaluate('window.sawNotice')).toBeUndefined();
  await lineOf(page).click();
  await expect(page.getByRole('heading', { name: 'Offline use' })).toBeInViewport();
  const [notices] = await Promise.all([
    page.context().waitForEvent('page'),
    link(page, 'Licences').click(),
  ]);
  await expect(notices.locator('body')).toContainText(
    /quorate \d.*Mozilla Public License.*PYTHON SOFTWARE FOUNDATION LICENSE.*CC BY 4\.0.*Natural Earth/s,
  );

  await page.goto(`${host.url}?offline#/labs/unique-ids`);
  await expect(button(page, 'Check')).toBeVisible();
  await page.getByRole('combobox', { name: 'Language' }).click();
  await expect(page.getByRole('option')).toHaveText(['TypeScript', 'XState machine']);
});

test('with Save-Data the copy is saved on request, and then kept whole unasked', async ({
  page,
  host,
}) => {
  await page.addInitScript(
    `Object.defineProperty(navigator.connection, 'saveData', { value: true })`,
  );
  await page.goto(`${host.url}#/course`);
  await openMenu(page);
  await expect(lineOf(page)).toContainText(/Save for offline use\s*[1-9]\.\d MB/, SAVING);
  expect(await page.evaluate(() => navigator.serviceWorker.getRegistrations())).toEqual([]);
  await lineOf(page).click();
  await expect(page.getByRole('banner')).toContainText(/Saving for offline use: \d+%/);
  await openMenu(page);
  await expect(lineOf(page)).toContainText('Available offline', SAVING);
  await page.reload();
  await openMenu(page);
  await expect(lineOf(page)).toContainText('Available offline', SAVING);
});

test('a browser that saves data is only offered the copy, although a parent folder has a worker', async ({
  page,
  host,
}) => {
  await page.addInitScript(
    `Object.defineProperty(navigator.connection, 'saveData', { value: true })`,
  );
  host.files.set('/parent.js', '');
  await page.goto(`${host.url}notices.txt`);
  await page.evaluate(async () => {
    await navigator.serviceWorker.register('/parent.js');
    await navigator.serviceWorker.ready;
  });
  await page.goto(`${host.url}#/course`);
  await openMenu(page);
  await expect(lineOf(page)).toContainText('Save for offline use');
  const scopes = await page.evaluate(async () =>
    (await navigator.serviceWorker.getRegistrations()).map(({ scope }) => new URL(scope).pathname),
  );
  expect(scopes).toEqual(['/']);
});
