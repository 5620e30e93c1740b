import type { Locator, Page } from '@playwright/test';
import { nodeOf, openLink, stageOf, toldOf } from './cluster.ts';
import { activate, button } from './course-steps.ts';
import { expect, test } from './fixtures.ts';
import { speechOf } from './speech.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const captionOf = (page: Page): Locator =>
  page.getByRole('region', { name: 'Story' }).locator('p').first();

/** Waits until the caption matches, and then until all of it has been spoken. */
const expectCaptionSpoken = async (page: Page, wanted: RegExp): Promise<void> => {
  await expect(captionOf(page)).toContainText(wanted);
  await expect(speechOf(page)).toContainText((await captionOf(page).textContent()) ?? 'no caption');
};

/** Opens a run and waits for the live region, which loads with the focus handling and the tooltips. */
const openSpoken = async (page: Page, hash: string): Promise<void> => {
  await openLink(page, hash);
  await expect(speechOf(page)).toContainText('paused at');
};

const styleOf = (target: Locator, property: string): Promise<string> =>
  target.evaluate((each, name) => getComputedStyle(each).getPropertyValue(name), property);

test('a story is spoken by every route, and the focus follows its question', async ({ page }) => {
  const { keyboard } = page;
  await openSpoken(page, '#/raft/first-visit');
  await expect(speechOf(page)).toContainText(/Five servers replicate.* 1 of 16\.$/);
  await expect(speechOf(page)).not.toContainText(/script|partition/);
  await activate(button(page, 'Next'));
  await expect(speechOf(page)).toContainText(/n2 is the leader of term 1.* 2 of 16\.$/);
  await keyboard.press('Enter');
  await expect(speechOf(page)).toContainText(
    /3 of 16\. When can n2 .*\? 3 options: Option A: .* Option C: /,
  );
  await expect(page.getByRole('heading', { name: /^When can n2/ })).toBeFocused();

  await activate(page.getByRole('button', { name: /As soon as n2 itself/ }));
  await expect(button(page, 'See what happens')).toBeFocused();
  await expect(speechOf(page)).toContainText('Your answer: As soon as');
  await speechOf(page).evaluate((region) => {
    const note = () =>
      sessionStorage.setItem('heard', `${sessionStorage['heard']} ${region.textContent}`);
    new MutationObserver(note).observe(region, { childList: true });
  });
  await keyboard.press('Enter');
  await expect
    .poll(() => page.evaluate(() => sessionStorage['heard']))
    .toMatch(/4 of 16\..*Not quite\. You chose .* Answer: Once three/);
  await expect(button(page, 'Next')).toBeFocused();

  await keyboard.press('ArrowLeft');
  await expect(speechOf(page)).toContainText(/3 of 16\. When can n2/);
  await keyboard.press('ArrowLeft');
  await expect(speechOf(page)).toContainText('2 of 16');
  // In one task, so that the second key comes during the animation.
  await page.evaluate(() => {
    for (const key of ['ArrowRight', 'ArrowRight'])
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
  });
  await expect(speechOf(page)).toContainText('3 of 16');
});

test('an action is spoken with its explanation, and the stage is one widget', async ({ page }) => {
  const { keyboard } = page;
  await openSpoken(page, '#/raft/playground?t=1.5');
  const description = page.locator('[data-stage-description]');
  await expect(description).toContainText('Leader in term 1: n3.');
  await expect(stageOf(page).getByRole('button')).toHaveCount(
    await stageOf(page).locator('[data-node]').count(),
  );
  await activate(stageOf(page).getByRole('toolbar').getByRole('button', { name: /^n1, / }));
  const actions = page.getByRole('toolbar', { name: 'Actions for n1' }).getByRole('button');
  await expect(actions.first()).toBeFocused();
  await keyboard.press('ArrowUp');
  await expect(actions.last()).toBeFocused();
  await keyboard.press('ArrowDown');
  await keyboard.press('Enter');
  await expect(description).toContainText('Down: n1.');
  await expect(toldOf(page, 'n1')).toBeFocused();
  await keyboard.press('k');
  await expectCaptionSpoken(page, /n1 restarts .*disk/);

  await keyboard.press('\\');
  await activate(button(page, 'More for n1'));
  await page.getByRole('menuitem', { name: 'Link…' }).press('Enter');
  await activate(button(page, 'n1 – n2'));
  await page
    .getByLabel('Actions for the link n1 – n2')
    .getByRole('button', { name: 'Cut both ways' })
    .press('Enter');
  await expect(description).toContainText('Cut links: between n1 and n2.');
});

test('an experiment leaves the focus on its next step', async ({ page }) => {
  await openSpoken(page, '');
  await expect(button(page, 'Play')).toBeVisible();
  await activate(page.getByRole('button', { name: /^Write on both sides/ }));
  await expect(button(page, 'Do it for me')).toBeFocused();
  await expectCaptionSpoken(page, /Your turn/);
  await page.keyboard.press('Enter');
  await expectCaptionSpoken(page, /asks n\d to write/);
  for (const phase of [/appends x=1/, /stores x=1/, /conflict at index/]) {
    await page.keyboard.press('Enter');
    await expectCaptionSpoken(page, phase);
  }
  const figure = page.getByRole('region', { name: 'Figure' });
  await expect(figure).toContainText(/In conflict: n\d/);
  await expect(figure.getByRole('columnheader', { name: /first conflict/ })).toBeAttached();
  await expect(figure.getByRole('rowheader')).toHaveCount(5);
});

test('a chapter opens at its heading, and its figure is described and spoken', async ({ page }) => {
  await page.goto('./#/chapter/raft');
  await expect(page.getByRole('heading', { level: 1, name: 'Raft' })).toBeFocused();
  const figure = page.getByRole('figure').first();
  await figure.scrollIntoViewIfNeeded();
  await expect(figure.getByRole('list', { name: 'State of the cluster' })).toContainText('n1');
  await expect(speechOf(page)).toBeEmpty();
  await activate(figure.getByRole('button', { name: 'Next' }));
  await expect(speechOf(page)).toContainText(/\w\. 2 of \d$/);
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Enter');
  await expect(speechOf(page)).toContainText(/1 of \d$/);
  await expect(figure.getByRole('button', { name: 'Next' })).toBeFocused();
});

test('a reset figure shares a plain container with its tabs, so Orca keeps its place', async ({
  page,
}) => {
  await page.goto('./#/chapter/raft?section=committing-entries-from-earlier-terms');
  const figure = page.getByRole('figure').filter({ hasText: 'n1 and n5 each append an entry' });
  const container = figure.locator('> [aria-live="off"]');
  await container.getByRole('tablist').waitFor();
  const opening = await container.locator('p[data-spoken]').textContent();
  await container.getByRole('switch').press('Space');
  // The switch loads every checker and judges two runs.
  await expect(speechOf(page)).toContainText('so a committed entry is lost', { timeout: 90_000 });
  const reset = container.getByRole('button', { name: 'Reset' });
  await activate(reset);
  await expect(speechOf(page)).toContainText(`${opening} 1 of 8`);
  await expect(container.getByRole('tablist')).toBeAttached();
  await expect(reset).toBeFocused();
});

test('feedback has a paragraph inside its status, so Orca can reread it', async ({ page }) => {
  await page.goto('./#/chapter/raft');
  await activate(
    page.getByText('Check yourself.').first().locator('../..').getByRole('button').first(),
  );
  const status = page.getByRole('article').getByRole('status').first();
  await expect(status.getByRole('paragraph')).toHaveText(/^(Correct|Not quite)\. \S/);
});

test('a lab speaks its verdict without the running count, and each run says why it failed', async ({
  page,
}) => {
  test.slow();
  await page.goto('./#/labs/vector-clocks');
  await speechOf(page).evaluate((region) => {
    const note = () =>
      sessionStorage.setItem('heard', `${sessionStorage['heard']} ${region.textContent}`);
    new MutationObserver(note).observe(region, { childList: true });
  });
  await activate(page.getByRole('button', { name: 'Check', exact: true }));
  const heard = () => page.evaluate(() => sessionStorage['heard'] ?? '');
  await expect.poll(heard, { timeout: 60_000 }).toMatch(/Not passed: \d+ checks? failed\./);
  await expect.poll(heard).toContain('n3 delivered “answer”');
  expect(await heard()).not.toContain('so far');
  await page.getByRole('tab', { name: 'Checks' }).click();
  await expect(button(page, 'Showing')).toHaveAccessibleDescription(
    /^Failed: Holds back a reply.* n3 delivered “answer”/,
  );
});

test('a plain page gives a grid as a table', async ({ page }) => {
  for (const path of ['./protocols/raft.html', './chapters/raft.html']) {
    await page.goto(path);
    const figure = page
      .getByRole('figure')
      .filter({ has: page.getByRole('table') })
      .first();
    await expect(figure.getByRole('img')).toHaveAccessibleName(/^.{1,60}$/);
    await expect(figure.getByRole('rowheader', { name: /^n1/ })).toBeAttached();
  }
});

test('at 400% zoom Present shows a long caption whole, and Next can be reached', async ({
  page,
}) => {
  await page.setViewportSize({ width: 320, height: 256 });
  await openSpoken(page, '?present#/messages/first-visit');
  const caption = captionOf(page);
  await expect(caption).toContainText('an entry for every process');
  expect(
    await caption.evaluate((text) => text.scrollHeight - text.clientHeight),
  ).toBeLessThanOrEqual(1);
  await expect(button(page, /^Exit/)).toBeVisible();
  await expect(button(page, 'Next')).toBeInViewport({ ratio: 1 });
  expect((await stageOf(page).boundingBox()).height).toBeGreaterThan(200);
  await page.mouse.move(160, 128);
  await expect(async () => {
    await page.mouse.wheel(0, 120);
    await expect(button(page, /^Exit/)).toBeInViewport({ timeout: 300 });
  }).toPass({ timeout: 30_000 });
});

test('a challenge speaks its goal and its captions as whole sentences', async ({ page }) => {
  await page.goto('./#/challenge/lost-write');
  await expect(speechOf(page)).toContainText('Lose an acknowledged write with one crash.');
  await activate(button(page, 'Next'));
  await expect(speechOf(page)).toHaveText(/^The primary n1 executes x=1 .*\.$/);
});

test('single-key shortcuts can be switched off for good', async ({ page }) => {
  await openSpoken(page, '#/raft/playground?t=1.5');
  await page.keyboard.press('?');
  await page.getByRole('switch', { name: 'Single-key shortcuts' }).press('Space');
  await page.reload();
  await expect(speechOf(page)).toContainText('paused at');
  for (const key of ['k', 'Shift+H', 'Space', 'ArrowRight']) await page.keyboard.press(key);
  await expect(captionOf(page).locator('[data-outcome]')).toBeVisible();
  await expect(toldOf(page, 'n3')).toHaveAccessibleName(/leader, term 1, up/);
  await expect(button(page, 'Play')).toBeVisible();
});

test('at 400% zoom the wheel scrolls to Next, also over the stage', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 256 });
  await openSpoken(page, '#/paxos/first-visit');
  await page.mouse.move(160, 250);
  await expect(async () => {
    await page.mouse.wheel(0, 120);
    await expect(button(page, 'Next')).toBeInViewport({ ratio: 1, timeout: 300 });
  }).toPass({ timeout: 30_000 });
});

test('a tooltip stays under the pointer, and a click resizes a panel', async ({ page }) => {
  await openSpoken(page, '#/raft/playground?t=1.5');
  const read = page.getByRole('button', { name: /^Read/ });
  await expect(read).toHaveAccessibleDescription(/^Send the request/);
  await expect(read).toHaveAttribute('aria-keyshortcuts', 'R');
  await read.hover();
  const tip = page.getByText(/^Send get/);
  await expect(tip).toBeVisible();
  const box = (await tip.boundingBox())!;
  await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2, { steps: 12 });
  await page.evaluate(() => new Promise(requestAnimationFrame));
  await expect(tip).toBeVisible();
  await nodeOf(page, 'n1').hover();
  await expect(tip).toHaveCount(0);

  await page.goto('./#/pair/who-blocks');
  await expect(page.locator('[data-cluster=second]')).toBeVisible();
  await button(page, 'Whole run').click();
  const splitter = page.getByRole('separator', { name: 'Height of the drawer' });
  const before = Number(await splitter.getAttribute('aria-valuenow'));
  await splitter.click();
  await expect
    .poll(async () => Number(await splitter.getAttribute('aria-valuenow')))
    .toBeGreaterThan(before + 40);
});

test('forced colours keep the selected tab, the executed line and the playhead', async ({
  page,
}) => {
  await page.emulateMedia({ forcedColors: 'active' });
  await openSpoken(page, '#/raft/first-visit?t=1.6');
  const tab = page.getByRole('tab', { name: 'Algorithm' });
  const unselected = await styleOf(tab, 'background-color');
  await tab.click();
  await expect(tab).not.toHaveCSS('background-color', unselected);
  await expect(page.locator('[data-state="ran"]').first()).toHaveCSS('outline-style', 'solid');
  await expect(page.getByRole('slider')).toHaveCSS('background-image', /gradient/);

  const marks = await page
    .locator('[data-timeline-mark]:not([inert])')
    .evaluateAll((all) => all.map((each) => each.getBoundingClientRect().toJSON()));
  expect(marks.length).toBeGreaterThan(3);
  for (const [index, { width, height, left }] of marks.entries()) {
    expect(Math.min(width, height)).toBeGreaterThanOrEqual(24);
    expect(left).toBeGreaterThanOrEqual((marks[index - 1]?.right ?? 0) - 0.1);
  }
});

test('a node says its side, and Shift+Tab returns to the chosen client', async ({ page }) => {
  await openSpoken(page, '#/raft/free-play?t=1.5');
  const client = page.getByRole('button', { name: /^client c2/ });
  await expect(client).toHaveAccessibleDescription('');
  await page.getByRole('button', { name: /^Partition/ }).press('Enter');
  await page.getByRole('menuitem', { name: /^Isolate the leader/ }).press('Enter');
  for (const node of [client, page.getByRole('button', { name: /^n3,/ })])
    await expect(node).toHaveAccessibleDescription(/^On the side of n3 \(1 of 5: cannot/);
  await client.press('Enter');
  await expect(client).toHaveAttribute('aria-expanded', 'true');
  await button(page, 'Move to the other side').press('Enter');
  await expect(client).toHaveAccessibleDescription(/^On the side of n1, n2, n4, n5 \(4 of 5: can /);
  await page.getByRole('button', { name: /^Write x/ }).press('Shift+Tab');
  await expect(client).toBeFocused();
});

test('a pair names its clusters, and speaks a card’s tag and a verdict’s evidence', async ({
  page,
}) => {
  await page.goto('./#/pair/who-answers?t=4.2');
  await expect(page.getByRole('heading', { name: /^State of/ })).toHaveText([
    'State of the cluster: Raft',
    'State of the cluster: Multi-master',
  ]);
  const cards = page.getByRole('button', { name: /^client c1/ });
  await expect(cards.first()).toHaveAccessibleDescription(/^On the side/);
  await expect(cards.last()).toHaveAccessibleDescription(/^This is stale\./);
  await button(page, 'No (allowed)').press('Enter');
  await expect(page.getByRole('dialog')).toHaveAccessibleDescription(/does not guarantee/);
});

test('the clock is kept from a screen reader only while it runs', async ({ page }) => {
  await openSpoken(page, '#/raft/free-play?t=1.5');
  const clock = page.getByRole('region', { name: 'Time', exact: true }).getByRole('time');
  await expect(clock).toHaveCount(1);
  await page.keyboard.press('Space');
  await expect(clock).toHaveCount(0);
});

test('the focus leaves a tool that its key has disabled, and Tab goes on from there', async ({
  page,
}) => {
  const { keyboard } = page;
  await openSpoken(page, '#/raft/free-play?t=1');
  await keyboard.press('k');
  await button(page, /^Restart/).press('Enter');
  await expect(page.getByRole('toolbar', { name: 'Tools' })).toBeFocused();
  await keyboard.press('Enter');
  await expect(page.locator('[data-stage-description]')).toContainText('No server is down.');
  await keyboard.press('Tab');
  await expect(button(page, 'Partition')).toBeFocused();
});

test('at 200% zoom, every tool is in view', async ({ page }) => {
  await page.setViewportSize({ width: 640, height: 360 });
  for (const protocol of ['raft', 'two-phase-commit']) {
    await openLink(page, `#/${protocol}/free-play?t=1`);
    for (const name of [/^(Write|Transaction)/, 'Partition', 'Heal', 'More'])
      await expect(
        page.getByRole('toolbar', { name: 'Tools' }).getByRole('button', { name }),
      ).toBeInViewport({ ratio: 0.99 });
  }
});
