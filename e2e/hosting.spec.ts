import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { expect } from '@playwright/test';
import { nodeOf, stageOf, toldOf, waitForRun } from './cluster.ts';
import { buildFolder, test } from './host.ts';
import { waitUntilSettled } from './settled.ts';

const LINK = '#/raft/playground?t=1';
const isControlled = () => navigator.serviceWorker.controller !== null;
const expectNewVersion = (page) =>
  expect(page.locator('script[type="module"]')).toHaveAttribute('src', /\.v2\.js$/);

const crashNode = async (page) => {
  await waitForRun(page);
  await nodeOf(page, 'n2').click();
  await page.getByLabel('Actions for n2').getByRole('button', { name: 'Crash' }).click();
  await expect(toldOf(page, 'n2')).toHaveAccessibleName(/down/);
};

test.describe('with the service worker', () => {
  test.use({ serviceWorkers: 'allow' });
  // Each installation downloads the whole build.
  test.slow();

  test('other pages in and below the folder stay reachable', async ({ page, host }) => {
    await page.goto(host.url + LINK);
    await page.waitForFunction(isControlled);
    for (const name of ['syllabus.html', 'week3/index.html']) {
      host.files.set(name, `<h1>${name}</h1>`);
      await page.goto(host.url + name);
      await expect(page.getByRole('heading')).toHaveText(name);
    }
    const schema = await page.goto(`${host.url}scenario.schema.json`);
    expect(await schema!.json()).toHaveProperty('$schema');

    host.server.closeAllConnections();
    host.server.close();
    await page.goto(`${host.url}?present${LINK}`);
    await expect(stageOf(page)).toBeVisible();
  });

  test('a worker that answers for every page is replaced while its tab stays open', async ({
    page,
    host,
  }) => {
    const current = host.files.get('sw.js')!;
    host.files.set('syllabus.html', '<h1>Syllabus</h1>');
    host.files.set(
      'sw.js',
      `onactivate = () => clients.claim();
       onfetch = (event) => event.respondWith(new Response(
         '<script>navigator.serviceWorker.oncontrollerchange = () => { window.replaced = true }</script>hidden',
         { headers: { 'content-type': 'text/html' } }));`,
    );
    await page.goto(`${host.url}syllabus.html`);
    await page.evaluate(() => navigator.serviceWorker.register('sw.js'));
    await page.waitForFunction(isControlled);
    host.files.set('sw.js', current);
    await page.reload();
    await expect(page.getByText('hidden')).toBeVisible();
    await page.waitForFunction(() => 'replaced' in window);
    await page.reload();
    await expect(page.getByRole('heading')).toHaveText('Syllabus');
  });

  test('after a redeploy, reloading gets the new version in every tab', async ({
    page,
    context,
    host,
  }) => {
    await page.goto(host.url + LINK);
    await page.waitForFunction(isControlled);
    await crashNode(page);
    const second = await context.newPage();
    await second.goto(host.url + LINK);
    await waitUntilSettled(second, { includesPrefetch: true });
    host.redeploy();
    await second.reload();
    await expectNewVersion(second);

    await page.getByRole('button', { name: 'Reload', exact: true }).click();
    await expectNewVersion(page);
    await expect(toldOf(page, 'n2')).toHaveAccessibleName(/down/);
  });
});

test('a chunk that a redeploy removed offers a reload, which keeps the run', async ({
  page,
  host,
}) => {
  await page.goto(host.url + LINK);
  await waitUntilSettled(page, { includesPrefetch: true });
  await crashNode(page);
  host.redeploy();
  await page.getByRole('button', { name: 'Share' }).click();
  await expect(page.getByText('Part of Quorate failed to load')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Undo' })).toBeEnabled();
  await page.getByRole('button', { name: 'Reload', exact: true }).click();
  await expectNewVersion(page);
  await expect(toldOf(page, 'n2')).toHaveAccessibleName(/down/);
});

test('a chunk that cannot be fetched offline is reported and the run stays', async ({
  page,
  context,
  host,
}) => {
  await page.goto(host.url + LINK);
  await waitUntilSettled(page, { includesPrefetch: true });
  await crashNode(page);
  await context.setOffline(true);
  await page.getByRole('button', { name: 'Share' }).click();
  await expect(page.getByText('Part of Quorate failed to load')).toBeVisible();
  await expect(toldOf(page, 'n2')).toHaveAccessibleName(/down/);
});

test('opened from disk, the page asks for a web server', async ({ page }) => {
  await page.goto(`${pathToFileURL(buildFolder)}/index.html`);
  await expect(page.getByRole('alert')).toContainText('needs a web server');
});

test('in a strict sandbox, the page names the permission that it needs', async ({ page, host }) => {
  host.files.set('lesson.html', '<iframe sandbox="allow-scripts" src="./?embed"></iframe>');
  await page.goto(`${host.url}lesson.html`);
  await expect(page.frameLocator('iframe').getByRole('alert')).toContainText('allow-same-origin');
});

/** Opens a reveal.js deck whose slides are made from the code that Slides gives for a link. */
const openDeck = async (page, host, link, slidesWith, options = '') => {
  await page.goto(host.url + link);
  await waitForRun(page);
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('button', { name: 'Slides' }).click();
  await page.getByRole('button', { name: 'Code for reveal.js' }).click();
  const code = await page.getByRole('textbox', { name: 'Code for reveal.js' }).inputValue();
  for (const name of ['reveal.js', 'reveal.css', 'plugin/notes.js'])
    host.files.set(
      name,
      readFileSync(new URL(`../node_modules/reveal.js/dist/${name}`, import.meta.url)),
    );
  host.files.set(
    'deck.html',
    `<!doctype html><meta charset="utf-8"><link rel="stylesheet" href="reveal.css">
     <div class="reveal"><div class="slides"><section>${slidesWith(code).join('</section><section>')}</section></div></div>
     <script src="reveal.js"></script><script src="plugin/notes.js"></script>
     <script>addEventListener('message', ({ data }) => (window.isAccepted ||= data === 'remote:accept'))</script>
     <script>Reveal.initialize({ plugins: [RevealNotes], ${options} })</script>`,
  );
  await page.goto(`${host.url}deck.html`);
  // Until the frame accepts the remote, a key turns the slide.
  await page.waitForFunction('window.isAccepted');
};

test('in a reveal.js deck, a remote plays a story’s stops and then turns the slide', async ({
  page,
  host,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openDeck(page, host, '#/raft/figure-8', (code) => ['Before', code, 'After']);
  const frame = page.frameLocator('iframe');
  const caption = frame.locator('[aria-label="Story"]');
  const turnTo = async (key, slide) => {
    await page.keyboard.press(key);
    await expect.poll(() => page.evaluate('Reveal.getIndices().h')).toBe(slide);
  };
  await turnTo('PageDown', 1);
  await expect(frame.getByRole('button', { name: /^Crash/ })).toBeVisible();
  await turnTo('PageUp', 0);
  await turnTo('PageDown', 1);
  await page.keyboard.press('PageDown');
  await expect(caption).toContainText(/2 of \d/);
  await page.evaluate(() => frames[0].postMessage({ quorate: 'go', seconds: 100 }, '*'));
  await expect(caption).toContainText('The end');
  await frame.getByRole('tab', { name: 'States' }).click();
  await turnTo('PageDown', 2);
  await turnTo('PageUp', 1);
  await expect(caption).toContainText('The end');
});

test('reveal.js’s speaker view steps the audience’s story, and its preview follows', async ({
  page,
  host,
}) => {
  test.slow();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openDeck(page, host, '#/raft/figure-8', (code) => [code, 'After', 'Last']);
  const caption = page.frameLocator('iframe').locator('[aria-label="Story"]');
  await expect(caption).toContainText(/1 of \d/);
  await page.keyboard.press('PageDown');
  const [speaker] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('s')]);
  const preview = speaker
    .frameLocator('#current-slide iframe')
    .frameLocator('iframe')
    .locator('[aria-label="Story"]');
  await expect(preview).toContainText(/2 of \d/, { timeout: 60_000 });
  await speaker.keyboard.press('PageDown');
  for (const each of [caption, preview]) await expect(each).toContainText(/3 of \d/);
  // A click moves the focus into the preview's own deck.
  await speaker.locator('#current-slide iframe').click();
  await speaker.keyboard.press('PageUp');
  for (const each of [caption, preview]) await expect(each).toContainText(/2 of \d/);
  await page.evaluate(() => frames[0].postMessage({ quorate: 'go', seconds: 100 }, '*'));
  await expect(caption).toContainText('The end');
  expect(await page.evaluate('Reveal.getIndices().h')).toBe(0);
  await speaker.keyboard.press('PageDown');
  await expect(speaker.frameLocator('#current-slide iframe').locator('section.present')).toHaveText(
    'After',
  );
  expect(await page.evaluate('Reveal.getIndices().h')).toBe(1);
});

test('a deck inside a page takes Page Down only while it has the focus', async ({ page, host }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openDeck(
    page,
    host,
    '#/raft/figure-8',
    (code) => [code],
    "embedded: true, keyboardCondition: 'focused'",
  );
  await page.addStyleTag({ content: '.reveal { height: 600px; margin-bottom: 3000px }' });
  await page.evaluate('Reveal.layout()');
  const caption = page.frameLocator('iframe').locator('[aria-label="Story"]');
  await expect(caption).toContainText(/1 of \d/);
  await page.keyboard.press('PageDown');
  await page.waitForFunction(() => scrollY > 0);
  await page.locator('.reveal').click({ position: { x: 5, y: 5 } });
  await page.keyboard.press('PageDown');
  await expect(caption).toContainText(/2 of \d/);
});

test('a busy cluster plays when a reveal.js deck opens on its slide, and only there', async ({
  page,
  host,
}) => {
  await openDeck(page, host, LINK, (code) => [code, code]);
  // A frame's address follows its clock.
  const seconds = (slide) =>
    page.evaluate((index) => Number(/t=([\d.]+)/.exec(frames[index].location.hash)![1]), slide);
  await expect.poll(() => seconds(0)).toBeGreaterThan(1);
  expect(await seconds(1)).toBe(1);
  await page.evaluate('Reveal.next()');
  await expect.poll(() => seconds(1)).toBeGreaterThan(1);
});

test('a worker script that fails to load offers a reload, and the verdict says so', async ({
  page,
  host,
}) => {
  for (const name of host.files.keys())
    if (name.startsWith('assets/worker-')) host.files.delete(name);
  await page.goto(`${host.url}#/raft/playground?t=2`);
  await expect(page.getByRole('button', { name: 'Reload', exact: true })).toBeVisible();
  await page
    .getByRole('button', { name: /^Write/ })
    .first()
    .click();
  await expect(page.getByText('Unchecked').first()).toBeVisible();
  expect(await page.evaluate(() => performance.getEntriesByType('navigation')[0].type)).toBe(
    'navigate',
  );
});
