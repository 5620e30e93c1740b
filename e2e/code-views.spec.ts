/* Where and when the code of a user's protocol is open. */
import { readFileSync } from 'node:fs';
import type { Page, TestInfo } from '@playwright/test';
import { courseAddress } from '../src/course/address.ts';
import { parseCourse } from '../src/course/course-text.ts';
import { stampedId } from '../src/protocols/stamp.ts';
import { FAILOVER } from '../src/sandbox/protocol/testing/failover.ts';
import { packCode } from '../src/scenario/links/code.ts';
import samples from '../src/scenario/pins/stored-formats.json' with { type: 'json' };
import released from '../src/tools/compatibility/released/work-2.0.0.json' with { type: 'json' };
import { axeViolationsInBothThemes } from './axe.ts';
import { choose, nodeOf, openLink, stageOf, toldOf, waitForRun } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { openOffline } from './navigation.ts';
import { captionOf } from './phases.ts';

test.use({ viewport: { width: 1366, height: 657 }, contextOptions: { reducedMotion: 'reduce' } });

const SOURCE = FAILOVER.replace(
  '  durable:',
  `  stories: \`
    # takeover: A takeover (ends 1 s)
    A backup takes over.
    with nodes 3
    310 ms  crash n1  "The primary crashes."
            question "Which server takes over?" option 1
            - "n2" -> "Correct. It has the shorter timeout."
            - "n3" -> "Not quite. It waits longer than n2."
    700 ms  restart n1  "n1 returns as a backup."
  \`,
  durable:`,
);

const linkTo = (path: string): string =>
  `#/${stampedId('my-protocol', SOURCE)}/${path}${path.includes('?') ? '&' : '?'}code=${packCode(SOURCE)}`;

/** Free play after n1 has become the primary, with further parameters. */
const freePlay = (query = ''): string => linkTo(`free-play?t=0.13${query}`);

const paneOf = (page: Page) => page.locator('section[aria-label="Code"]');
const editorOf = (page: Page) => page.getByRole('textbox', { name: 'Your code' });
const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true });
const stripOf = (page: Page) => paneOf(page).getByRole('region', { name: 'Step' });
const marksOf = (page: Page) => paneOf(page).locator('[data-mark]');
const panelOf = (page: Page, id: string) => page.getByRole('region', { name: `Inside ${id}` });

const openAfresh = async (page: Page, address: string): Promise<void> => {
  await page.goto('about:blank');
  await page.goto(address);
  await waitForRun(page);
};

/** Returns the link that Share offers for this moment. */
const shareLink = async (page: Page): Promise<string> => {
  await button(page, 'Share').click();
  await page.getByRole('radio', { name: 'At this moment' }).check();
  const field = page.getByLabel('Link to this moment');
  await expect(field).toHaveValue(/code=/);
  return field.inputValue();
};

const presentLecture = async (page: Page, links: readonly string[]): Promise<void> => {
  const lecture = parseCourse(`# Course: Mine\n\n${links.map((link) => `- ${link}\n`).join('')}`);
  await page.goto(`?present${courseAddress(lecture)}?item=1`);
  await waitForRun(page);
};

test('a link opens with its code from 1,000 px, unless it names another view', {
  tag: '@gate',
}, async ({ page }) => {
  await page.setViewportSize({ width: 1_000, height: 657 });
  await openLink(page, freePlay());
  await expect(editorOf(page)).toContainText("initial: 'backup'");
  for (const view of ['&tab=states', '&open=events', '&open=details&node=n1']) {
    await openLink(page, freePlay(view));
    await expect(button(page, 'Code'), view).toHaveAttribute('aria-expanded', 'false');
  }
  await expect(panelOf(page, 'n1')).toBeVisible();
  await openLink(page, linkTo('takeover'));
  await expect(paneOf(page), 'another run of the same code').toBeHidden();
  await page.setViewportSize({ width: 999, height: 657 });
  await openAfresh(page, freePlay());
  await expect(paneOf(page)).toBeHidden();
  await openLink(page, freePlay('&editor=open'));
  await expect(paneOf(page)).toBeVisible();
});

test('a link remembers that the code is closed, or open beneath a server’s panel', async ({
  page,
}) => {
  await openLink(page, freePlay());
  await button(page, 'Close Code').click();
  await expect(page).toHaveURL(/editor=closed/);
  await openAfresh(page, await shareLink(page));
  await expect(paneOf(page)).toHaveCount(0);

  await button(page, 'Code').click();
  await nodeOf(page, 'n2').click();
  await button(page, 'Inside n2').click();
  await openAfresh(page, await shareLink(page));
  await expect(panelOf(page, 'n2')).toBeVisible();
  await button(page, 'Close the panel').click();
  await expect(editorOf(page)).toBeVisible();
});

test('stored links, slides and embeds open the code as they were saved', async ({ page }) => {
  const oldLink = released['link-with-code.txt'].trim().replace(/^[^#]*/, '');
  const embed = /\?embed[^"]*/.exec(samples.codeOpenEmbed.text)![0].replaceAll('&amp;', '&');
  const slideOf = (text: string): string => `?present${courseAddress(parseCourse(text))}?item=1`;
  for (const [name, address, count] of [
    ['open link', samples.codeOpenLink.text, 1],
    ['closed link', samples.codeClosedLink.text, 0],
    ['embed', embed, 1],
    ['slide', slideOf(samples.codeOpenLecture.text), 1],
    ['link of 2.0.0', oldLink, 1],
    ['embed of 2.0.0', `?embed${oldLink}`, 0],
    ['slide of 2.0.0', slideOf(`# Course: Old\n\n- ${oldLink}\n`), 0],
  ] as const) {
    await openAfresh(page, address);
    await expect(editorOf(page), name).toHaveCount(count);
  }
});

test('a click on a server keeps the code, and a click on a client opens its panel', {
  tag: '@gate',
}, async ({ page }) => {
  await openLink(page, freePlay());
  await nodeOf(page, 'n2').click();
  await expect(page).toHaveURL(/editor=open&node=n2/);
  await expect(editorOf(page)).toBeVisible();
  await button(page, 'Inside n2').click();
  await nodeOf(page, 'n3').click();
  await expect(panelOf(page, 'n3')).toBeVisible();
  await expect(paneOf(page)).toBeHidden();
  await button(page, 'Close the panel').click();
  await expect(editorOf(page)).toBeVisible();

  await stageOf(page)
    .getByRole('button', { name: /^client c1, / })
    .dispatchEvent('click');
  await expect(paneOf(page)).toBeHidden();
  await nodeOf(page, 'n1').click();
  await expect(editorOf(page)).toBeVisible();
  await nodeOf(page, 'n1').click();
  await expect(page).not.toHaveURL(/node=/);
});

test('a pair has panels instead of the code', async ({ page }) => {
  await openLink(page, freePlay());
  await button(page, /^Compare with/).click();
  await page.getByRole('dialog').getByRole('button', { name: /^Raft/ }).first().click();
  await expect(button(page, 'Code')).toBeDisabled();
  await nodeOf(page, 'n2').first().click();
  await expect(panelOf(page, 'n2')).toBeVisible();
  await button(page, /^Undo/).click();
  await page.keyboard.press('Escape');
  await expect(editorOf(page)).toBeVisible();
});

test.describe('Present', () => {
  test.use({ viewport: { width: 1280, height: 720 } });

  test('enlarges the code, and switches to States and back', async ({ page }) => {
    await openLink(page, freePlay());
    await button(page, 'Present').click();
    await expect(button(page, 'Download')).toBeHidden();
    await expect(editorOf(page)).toHaveCSS('font-size', '20px');
    expect((await paneOf(page).boundingBox())!.width / 1280).toBeCloseTo(0.58, 2);
    const { height } = (await paneOf(page).locator('.cm-scroller').boundingBox())!;
    expect(height / 27).toBeGreaterThan(15);
    expect(await axeViolationsInBothThemes(page)).toEqual([]);

    await button(page, 'Code').click();
    await expect(stageOf(page)).toBeHidden();
    await button(page, 'Both').click();
    await button(page, 'Hide code').click();
    await page.getByRole('tab', { name: 'States' }).click();
    await expect(page.getByText('Each server runs this machine')).toBeVisible();
    await button(page, 'Cluster').click();
    await button(page, 'Show code').click();
    await expect(editorOf(page)).toBeVisible();
  });

  test('offers Run after an edit, and a remote steps while the editor has the focus', async ({
    page,
  }) => {
    await page.goto(`?present${freePlay('&editor=open')}`);
    await waitForRun(page);
    await expect(button(page, 'Run')).toBeHidden();
    await editorOf(page).press('ControlOrMeta+a');
    await page.keyboard.insertText(SOURCE.replace('My protocol', 'Edited'));
    await button(page, 'Run').press('Enter');
    await expect(page).toHaveTitle(/Edited/);
    await expect(button(page, 'Run')).toBeHidden();

    await button(page, /^Crash/)
      .first()
      .click();
    await expect(captionOf(page)).toContainText('n1 crashes.');
    await editorOf(page).focus();
    await page.keyboard.press('PageDown');
    await expect(captionOf(page)).toContainText('n2 is now the primary');
    await expect(editorOf(page)).not.toBeFocused();

    await nodeOf(page, 'n3').click();
    await editorOf(page).press('Escape');
    await expect(editorOf(page)).not.toBeFocused();
    await page.keyboard.press('Escape');
    await expect(page).toHaveURL(/\?present#(?!.*node=)/);
  });

  test('opens the code only on the slides that were saved with it', async ({ page }) => {
    const still = (seconds: number, query: string): string =>
      linkTo(`free-play?t=${seconds}&end=${seconds}${query}`);
    await presentLecture(page, [
      still(0.13, '&tab=figure&editor=open'),
      still(0.14, '&tab=figure'),
      still(0.15, '&tab=figure&editor=open'),
    ]);
    await expect(editorOf(page)).toBeVisible();
    await page.keyboard.press('PageDown');
    await expect(button(page, 'Show code')).toBeVisible();
    await expect(paneOf(page)).toBeHidden();
    await page.keyboard.press('PageDown');
    await expect(editorOf(page)).toBeVisible();
  });
});

test('a question in a lecture hides every sign of the run in the code', async ({ page }) => {
  await presentLecture(page, [linkTo('takeover?editor=open')]);
  await expect(page.getByText('Which server takes over?')).toBeVisible();
  await expect(stripOf(page)).toHaveText('The marks are hidden until the question is answered.');
  await expect(paneOf(page).locator('[data-mark], [data-token], [data-sign]')).toHaveCount(0);
  await expect(paneOf(page).locator('[data-marks]')).toBeEmpty();
  await nodeOf(page, 'n2').click();
  await page.keyboard.press('Escape');
  await expect(marksOf(page)).toHaveCount(0);
  await button(page, /^A\b.*n2/).click();
  await expect(marksOf(page)).toHaveCount(0);
  await page.keyboard.press('PageDown');
  await expect(paneOf(page).locator('[data-token=n2]').first()).toBeAttached();
});

test('by hand, each delivery is marked in the code', async ({ page }) => {
  await openLink(page, linkTo('free-play?t=0.1'));
  await choose(page, 'More', 'By hand');
  await page.locator('[data-main-action]').click();
  await expect(stripOf(page)).toContainText(/Received copy.*from n1/);
  await expect(marksOf(page).filter({ hasText: "actions: 'adopt'" }).first()).toBeInViewport();
});

test('Add to saves a slide with its code open', async ({ page }) => {
  await openLink(page, freePlay());
  await button(page, 'Share').click();
  await choose(page, 'Add to', 'New lecture');
  await choose(page, 'Add to', 'Open lecture');
  await expect(page.getByText(/My protocol: code/).first()).toBeVisible();
});

test('an embed opens the code only if it was saved with it, and loads no type checker', async ({
  page,
}) => {
  const workers: string[] = [];
  page.on('worker', (worker) => workers.push(worker.url()));
  await page.goto(`?embed${freePlay()}`);
  await waitForRun(page);
  await expect(paneOf(page)).toHaveCount(0);

  await page.setViewportSize({ width: 960, height: 600 });
  await openAfresh(page, `?embed${freePlay('&editor=open')}`);
  await expect(marksOf(page).first()).toBeInViewport();
  expect(await axeViolationsInBothThemes(page)).toEqual([]);

  await page.setViewportSize({ width: 390, height: 600 });
  await expect(page.getByRole('tab', { name: 'Code', selected: true })).toBeVisible();
  await expect(editorOf(page)).toBeVisible();
  await expect(page.locator('[data-main-action]')).toBeInViewport({ ratio: 1 });
  await page.getByRole('tab', { name: 'Cluster' }).click();
  await expect(paneOf(page)).toBeHidden();
  expect(workers.filter((url) => url.includes('type-worker'))).toEqual([]);
});

const exportHtml = async (page: Page, info: TestInfo): Promise<string> => {
  await button(page, 'Share').click();
  const download = page.waitForEvent('download');
  await button(page, 'HTML').click();
  await (await download).saveAs(info.outputPath('run.html'));
  return info.outputPath('run.html');
};

test('an exported file shows the code and runs an edit of it', async ({ page }, info) => {
  await openLink(page, freePlay());
  await openOffline(page, await exportHtml(page, info));
  await waitForRun(page);
  await expect(marksOf(page).first()).toBeInViewport();
  await editorOf(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(SOURCE.replace("initial: 'backup'", "initial: 'primary'"));
  await button(page, 'Run').click();
  await expect(page.locator('[data-harm]')).toContainText('Two primaries');
  await expect(page.getByText('The type checker could not load')).toHaveCount(0);
  await button(page, 'Menu').click();
  const notices = page.waitForEvent('download');
  await page.getByRole('menuitem', { name: /licence notices/ }).click();
  expect(readFileSync(await (await notices).path(), 'utf8')).toContain('@codemirror/view');
});

test('Run says that the stage shows the previous run until the code has loaded', async ({
  page,
}) => {
  await openLink(page, freePlay());
  const status = paneOf(page).getByRole('status');
  const said = await button(page, 'Run').evaluate(async (run: HTMLElement) => {
    run.click();
    await Promise.resolve();
    return run.closest('section')!.textContent;
  });
  expect(said).toContain('The stage still shows the previous run.');
  await expect(status.first()).toBeEmpty();
});

test('a notice lies over the stage, and not over the code', async ({ page }) => {
  await openLink(page, freePlay('&editor=open&dial=nothing'));
  const notice = (await page.getByRole('complementary', { name: /^About this/ }).boundingBox())!;
  expect(notice.x + notice.width).toBeLessThan((await paneOf(page).boundingBox())!.x);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 } });

  test('a link opens on the cluster, and a server’s panel returns to the code', async ({
    page,
  }) => {
    await openLink(page, freePlay('&editor=open&node=n1'));
    await expect(toldOf(page, 'n1')).toBeVisible();
    await expect(paneOf(page)).toHaveCount(0);
    await button(page, 'Code').click();
    await expect(marksOf(page).first()).toBeInViewport();
    await button(page, 'Inside n1').click();
    await expect(panelOf(page, 'n1')).toBeVisible();
    await page.getByRole('button', { name: /^(Close the panel|Back to)/ }).click();
    await expect(editorOf(page)).toBeVisible();
  });

  test('the code keeps its room while the keyboard is up', async ({ page }) => {
    await openLink(page, freePlay());
    await button(page, 'Code').click();
    await editorOf(page).focus();
    await page.setViewportSize({ width: 390, height: 330 });
    const scroller = paneOf(page).locator('.cm-scroller');
    await expect.poll(async () => (await scroller.boundingBox())!.height).toBeGreaterThan(260);
    await expect(button(page, 'Run')).toBeInViewport({ ratio: 1 });
  });
});
