import { loadProtocol } from '../src/protocols/index.ts';
import { translateOnce } from '../src/ui/translation/testing/translator.ts';
import { choose, nodeOf, openDockTab, openLink, openPanels, openPaused } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { waitUntilSettled } from './settled.ts';

const captionOf = (page) => page.getByRole('region', { name: 'Story' });
const translate = async (page, wraps) => {
  // The glossary loads when the page is idle and draws the caption again, which would undo a single translation.
  await waitUntilSettled(page, { includesPrefetch: true });
  await page.locator('body').evaluate(translateOnce, { wraps, rewords: true });
};
/** A translation has the same letters, in capitals and in another order. */
const lettersOf = (text) => [...text.toUpperCase()].sort().join('');

for (const wraps of [true, false])
  test(`captions stay current when a translator reorders them into ${wraps ? 'font elements' : 'text nodes'}`, async ({
    page,
  }) => {
    const { scenarios } = await loadProtocol('primary-backup');
    const { captions } = scenarios.find(({ id }) => id === 'first-visit').scenario;
    const shown = async () => lettersOf(await captionOf(page).locator('p').first().textContent());
    await openLink(page, '#/primary-backup/first-visit');
    for (const { text } of captions.slice(0, 3)) {
      await expect.poll(shown).toBe(lettersOf(text));
      await translate(page, wraps);
      await captionOf(page)
        .getByRole('button', { name: /next|skip/i })
        .first()
        .click();
    }
  });

test('names, values, code and the clock are not translated', async ({ page }) => {
  await openPaused(page, '#/raft/free-play?t=1&tab=algorithm');
  await page.getByRole('button', { name: /^Write x=1/ }).click();
  await expect(page.locator('.AlgorithmView-blocks')).toContainText('currentTerm');
  await expect(captionOf(page).locator('[data-mention="x=1"]').first()).toBeVisible();
  await translate(page, true);
  await expect(page.locator('font').first()).toBeAttached();
  await expect(page.locator('.AlgorithmView-blocks')).toContainText('currentTerm');
  await expect(
    page.locator(':is(time, [data-mention="x=1"], [data-mention="c1"]) font'),
  ).toHaveCount(0);
  await expect(
    page.locator(':not(font) > font:only-child').filter({ hasText: /^(N\d|X=1)$/ }),
  ).toHaveCount(0);

  await page.goto('./#/help/cli');
  await expect(page.locator('pre').first()).toBeVisible();
  const code = await page.locator('code').allTextContents();
  await translate(page, true);
  await expect(page.locator('article font').first()).toBeAttached();
  expect(await page.locator('code').allTextContents()).toEqual(code);
});

for (const protocol of ['raft', 'dynamo'])
  test(`a value that is written and read in ${protocol} is translated nowhere`, async ({
    page,
  }) => {
    await openPaused(page, `#/${protocol}/free-play?t=1`);
    await page.getByLabel('Data to send').fill('drink=Dr. Oolong, hot');
    for (const name of [/^Write drink/, /^Result/, /^Read/, /^Result/])
      await page.getByRole('button', { name }).first().click();
    await expect(captionOf(page)).toContainText('returned Dr. Oolong, hot');
    await translate(page, false);
    const translated = await page
      .getByText(/OOLONG/)
      .evaluateAll((all) => all.map(({ outerHTML }) => outerHTML));
    expect(translated).toEqual([]);
    await expect(captionOf(page)).toContainText('RETURNED');
  });

test('a value is marked in a message’s card, the panels, a tooltip, Share and Why?', async ({
  page,
}) => {
  const press = async (name) => {
    await page.getByRole('button', { name }).first().click();
    await waitUntilSettled(page);
  };
  const expectMarked = async (place) => {
    await expect(place.getByText(/oolong/).first()).toBeAttached();
    const listUnmarked = () =>
      page
        .getByText(/oolong/)
        .evaluateAll((all) =>
          all.flatMap((each) => (each.closest('[translate="no"]') ? [] : each.outerHTML)),
        );
    await expect.poll(listUnmarked).toEqual([]);
  };
  await openPaused(page, '#/raft/free-play?t=1');
  await page.getByLabel('Data to send').fill('oolong');
  await press(/^Write/);
  await press(/^Result/);
  await choose(page, 'Partition', /^Isolate the leader/);
  await press(/^Result/);
  await page.getByLabel('Data to send').fill('y=oolong');
  await nodeOf(page, 'c2').locator('[data-tool~="write"]').click();
  await page.keyboard.press('m');
  await expectMarked(page.locator('body'));
  await page.keyboard.press('Escape');
  await press(/^Result/);
  // Until the result is drawn, other marks match and then move, which can leave the pointer on none.
  const label = page.locator('svg [data-tip^="Incomplete quorum"][data-tip*="y=oolong"]');
  await expect(label).toBeVisible();
  await waitUntilSettled(page);
  await label.hover();
  await expectMarked(page.locator('.TooltipLayer-tip'));
  await press(/^Explain y=oolong/);
  for (const names of [[/^Why\?/], [/^Share/, /^Diagram$/]]) {
    for (const name of names) await press(name);
    await expectMarked(page.getByRole('dialog').last());
    for (const _ of names) await page.keyboard.press('Escape');
  }
  await openPanels(page);
  for (const name of ['Diagram', 'Space-time', 'Script']) {
    await openDockTab(page, name);
    await expectMarked(page.getByRole('region', { name: 'Whole run' }));
  }
});
