import { seriousAxeViolations } from './axe.ts';
import {
  choose,
  nextMomentsUntil,
  nodeOf,
  openLink,
  shownSeconds,
  stageOf,
  toldOf,
} from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { waitUntilSettled } from './settled.ts';

test('an equivocation is visible on the messages and in the logs', async ({ page }) => {
  await openLink(page, '#/pbft/first-visit?t=0.127');
  for (const [node, value] of [
    ['n2', 'x=2'],
    ['n3', 'x=3'],
  ]) {
    await expect(
      stageOf(page)
        .locator(`[data-label^="${node}>"], [data-message^="${node}>"]`)
        .filter({ hasText: value })
        .first(),
    ).toBeVisible();
    await expect(nodeOf(page, node)).toContainText(value);
  }
});

test('Dynamo is drawn as a ring with the hash of the key, which the legend explains', async ({
  page,
}) => {
  await openLink(page, '#/dynamo/first-visit?t=0.125');
  await expect(page.locator('[data-topology="ring"]')).toHaveText('key x');
  await choose(page, 'More', 'Legend');
  await expect(page.getByRole('dialog', { name: 'Legend' })).toContainText('hash ring');
  expect(await seriousAxeViolations(page)).toEqual([]);
});

test('a role change is animated', async ({ page }) => {
  await openLink(page, '#/raft/playground?t=1');
  await expect(page.locator('[data-ripple]')).toHaveCount(0);
  await page.getByRole('button', { name: 'Crash leader' }).click();
  await expect(nodeOf(page, 'n3').locator('[data-ripple]')).toBeAttached();
});

test('names in the caption have their colours from the stage, and each highlights the other', async ({
  page,
}) => {
  await openLink(page, '#/session-guarantees/first-visit?t=0.06');
  // The names are drawn again when the glossary loads, which ends a hover or a focus.
  await expect(page.getByRole('link', { name: 'write vector', exact: true }).first()).toBeVisible();
  const mention = (name: string) => page.locator(`[data-mention="${name}"]`).first();
  const value = nodeOf(page, 'n1').locator('[data-value="x=1"]');
  await expect(mention('x=1')).toHaveCSS(
    'color',
    await value.evaluate((each) => getComputedStyle(each).color),
  );
  await waitUntilSettled(page);
  await mention('n2').hover();
  await expect(nodeOf(page, 'n2')).toHaveAttribute('data-hovered', 'true');
  await value.hover();
  await expect(mention('x=1')).toHaveAttribute('data-highlighted', 'true');
  await expect(mention('n1')).toHaveAttribute('data-highlighted', 'true');
  await expect(mention('n2')).toHaveAttribute('data-highlighted', 'false');
  await page.mouse.move(0, 0);
  await mention('x=1').focus();
  await expect(value).toHaveAttribute('data-lit', 'true');
  await expect(stageOf(page).locator('[data-light="faded"]')).toHaveCount(0);
  expect(await seriousAxeViolations(page)).toEqual([]);
});

test('a partition shows the differing values and no links across its boundary', async ({
  page,
}) => {
  await openLink(page, '#/crdt/first-visit?t=0.715');
  await expect(stageOf(page).locator('[data-place="key doc"]')).toHaveText([
    'doc=cat',
    'doc=at',
    'doc=ats',
  ]);
  await expect(stageOf(page).getByRole('button', { name: 'Heal this partition' })).toBeAttached();
  await expect(stageOf(page).locator('[data-link="n1>n2"]')).toBeAttached();
  await expect(stageOf(page).locator('[data-link="n1>n3"]')).toHaveCount(0);
  await expect(stageOf(page)).not.toContainText('Replica');
});

for (const viewport of [
  { width: 1440, height: 900 },
  { width: 390, height: 664 },
]) {
  test(`at ${viewport.width} pixels no fault moves a button, and Heal returns the clients`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await openLink(page, '#/raft/playground?t=1.5');
    const toolbar = page.getByRole('toolbar', { name: 'Tools' });
    const tool = (name: string) => toolbar.getByRole('button', { name: new RegExp(`^${name}`) });
    const places = async () => [
      await toolbar
        .getByRole('button')
        .evaluateAll((all) => all.map((each) => each.getBoundingClientRect().left)),
      await nodeOf(page, 'c1').getAttribute('transform'),
      await nodeOf(page, 'c2').getAttribute('transform'),
    ];
    await expect(tool('Restart')).toBeDisabled();
    await expect(tool('Heal')).toBeDisabled();
    await page.evaluate(() => document.fonts.ready);
    const before = await places();
    await tool('Crash').click();
    await expect(tool('Restart')).toBeEnabled();
    expect(await places()).toEqual(before);
    await choose(page, 'Partition', 'Split off a minority');
    await expect(tool('Heal')).toBeEnabled();
    expect((await places())[0]).toEqual(before[0]);
    await tool('Heal').click();
    await expect.poll(places).toEqual(before);
  });
}

test('an arrow key at the edge of the cluster moves neither the focus nor the time', async ({
  page,
}) => {
  await openLink(page, '#/raft/playground?t=1.5');
  const leftmost = nodeOf(page, 'c1').getByRole('button');
  await leftmost.press('ArrowLeft');
  await expect(leftmost).toBeFocused();
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  expect(await shownSeconds(page)).toBe(1.5);
});

test('replicas in conflict are marked at the chips that differ, and a discard lingers', async ({
  page,
}) => {
  await openLink(page, '#/raft/playground?t=1.5');
  await choose(page, 'Partition', 'Put the leader in a minority');
  await choose(page, 'Write', 'Write at n3');
  await nextMomentsUntil(page, nodeOf(page, 'n3').locator('[data-conflict]'));
  await page.getByRole('button', { name: 'Heal', exact: true }).click();
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  const lingering = nodeOf(page, 'n3').locator('[data-state="discarded"] [data-lingering]');
  await expect(lingering.first()).toBeVisible({ timeout: 20_000 });
  await expect(lingering).toHaveCount(0, { timeout: 10_000 });
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
});

test('a presentation can cut a link, heal it, write and play', async ({ page }) => {
  await openLink(page, '?present#/raft/free-play?t=1');
  await stageOf(page).locator('[data-link="n1>n3"] > path').last().dispatchEvent('click');
  await page.getByRole('button', { name: 'Cut both ways' }).click();
  const heal = page.getByRole('button', { name: 'Heal', exact: true });
  await heal.click();
  await expect(heal).toBeDisabled();
  await page.getByRole('button', { name: /^Write( x=1)?$/ }).click();
  await expect(stageOf(page).getByRole('button', { name: /^client c1, put x=1/ })).toBeVisible();
  await expect(page.getByRole('button', { name: /^(Play|Pause)$/ })).toBeVisible();
});

test('the navigation keeps its place on pages with different buttons', async ({ page }) => {
  await openLink(page, '#/raft/free-play?t=1');
  const library = page
    .getByRole('navigation', { name: 'Main' })
    .getByRole('link', { name: 'Library' });
  const box = await library.boundingBox();
  await library.click();
  await expect(library).toHaveAttribute('aria-current', 'page');
  await expect.poll(() => library.boundingBox()).toEqual(box);
});

test('a write travels as a chip, fills when it commits, and empties again on the way back', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openLink(page, '#/raft/free-play');
  const stage = stageOf(page);
  const press = (name: RegExp) => page.getByRole('button', { name }).first().click();
  const copies = (state: string) => stage.locator(`[data-value="x=1"][data-state="${state}"]`);
  const flying = stage.locator('[data-carries="x=1"]');
  await press(/^Write/);
  await expect(flying).toHaveCount(1);
  await press(/^Next/);
  await expect(flying).toHaveCount(1);
  await expect(copies('held')).toHaveCount(1);
  await press(/^Next/);
  await expect(copies('held')).toHaveCount(5);
  await press(/^Back/);
  await expect(copies('held')).toHaveCount(1);
  await expect(flying).toHaveCount(1);
  await press(/^Result/);
  await expect(copies('applied')).toHaveCount(5);

  await page.getByRole('tab', { name: 'Logs' }).click();
  await toldOf(page, 'n1').focus();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Tab');
  await expect(nodeOf(page, 'n1').getByRole('img', { name: /^n1: x=1, index 2/ })).toBeFocused();
  await expect(stage.locator('[data-node] [data-lit="true"]')).toHaveText(Array(5).fill('x=1'));
  await expect(page.locator('[data-subject][data-highlighted="true"]')).toHaveText(
    Array(5).fill(/x=1/),
  );

  await press(/^Read/);
  await press(/^Result/);
  await expect(stage.locator('[data-reply="read"] [data-value="x=1"]')).toBeVisible();
});
