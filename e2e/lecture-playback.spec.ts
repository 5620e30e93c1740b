import type { Page } from '@playwright/test';
import { storyLink } from '../src/course/testing/homework.ts';
import { freePlayOf } from '../src/protocols/free-play.ts';
import { loadProtocol } from '../src/protocols/index.ts';
import { comparisonLink } from '../src/scenario/links/comparison-link.ts';
import { choose, openLink } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { OUTGOING_PAGE, openOffline } from './navigation.ts';

test.use({ reducedMotion: 'reduce', viewport: { width: 1280, height: 720 } });

const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true });

const CAPTION = '[aria-label="Story"] p';
const TABLE = '[aria-label="What if"] tbody';

const STORY = `# Three stops (ends 1 s)
on abd
with nodes 3, seed 1
10 ms "All three servers run."
20 ms crash n3 "One has crashed."
30 ms "Two are a majority."
`;

/** What the class sees after one press: the item's number, and the text of one element. */
type Slide = readonly [item: number, selector: string, text: string];

const expectSlide = async (page: Page, [item, selector, text]: Slide): Promise<void> => {
  await expect(page.locator('nav[aria-label="Lecture"]')).toContainText(`Slide ${item} of`);
  await expect(page.locator(OUTGOING_PAGE)).toHaveCount(0);
  await expect(page.locator(selector).first()).toHaveText(text, { timeout: 90_000 });
};

/** Presses Page Down once for each slide, and then Page Up. */
const expectLecture = async (page: Page, slides: readonly Slide[]): Promise<void> => {
  await expectSlide(page, slides[0]);
  for (const [key, order] of [
    ['PageDown', slides],
    ['PageUp', slides.toReversed()],
  ] as const)
    for (const slide of order.slice(1)) {
      await page.keyboard.press(key);
      await expectSlide(page, slide);
    }
};

test(
  'a lecture made with default choices plays exactly what was rehearsed, in the page and in its file',
  { tag: '@gate' },
  async ({ page }, info) => {
    test.setTimeout(600_000);
    page.setDefaultTimeout(90_000);
    const slides: Slide[] = [[1, 'main h1', 'Copies <b>']];
    let item = 2;
    const note = async (selector: string): Promise<void> => {
      const element = page.locator(selector).first();
      await expect(element.locator('[aria-busy="true"]')).toHaveCount(0);
      const text = (await element.textContent()) ?? '';
      // The class has not sent the write.
      slides.push([
        item,
        selector,
        selector === CAPTION ? text.replace('Your write', 'The write') : text,
      ]);
    };
    const rehearse = async (name: string | RegExp, selector = CAPTION): Promise<void> => {
      const element = page.locator(selector).first();
      const before = (await element.textContent()) ?? '';
      await button(page, name).first().click();
      await expect(element).not.toHaveText(before);
      await note(selector);
    };
    const rehearseSides = async (scope: string): Promise<void> => {
      const position = page.locator(`${scope} small`, { hasText: /^\d+ of \d+$/ });
      const count = Number((await position.textContent())?.split(' ').at(-1));
      for (let step = 1; step <= count; step++) {
        if (step > 1)
          await page.locator(scope).getByRole('button', { name: 'Next', exact: true }).click();
        await expect(position).toHaveText(`${step} of ${count}`);
        await note(`${scope} [data-differs]`);
      }
    };
    const add = async (): Promise<void> => {
      await button(page, 'Share').click();
      await choose(page, 'Add to', item === 2 ? 'New lecture' : 'Lecture “');
      // The heading is added later.
      await expect(page.getByRole('dialog').last()).toContainText(`as slide ${item++ - 1}.`);
    };

    await test.step('an opening picture', async () => {
      await openLink(page, '#/primary-backup/free-play?t=1');
      await note(CAPTION);
      await add();
    });

    await test.step('a write and a crash, saved before their ending', async () => {
      await openLink(page, '#/primary-backup/free-play?t=1.5');
      for (const name of [/^Write x/, 'Next', /^Crash(?! the)/, 'Next']) await rehearse(name);
      await add();
    });

    await test.step('a table with hidden answers', async () => {
      const table = '#/two-phase-commit/free-play?t=1&tab=what-if';
      const open = async (answers: string): Promise<void> => {
        await openLink(page, `${table}&answers=hidden${answers}`);
        await expect(button(page, 'Save table')).toBeEnabled({ timeout: 90_000 });
      };
      const hidden = button(page, /show the answer$/);
      await open('');
      const cells = [...Array(await hidden.count()).keys()];
      for (const left of [2, 1, 0]) {
        await open(`,${cells.slice(0, cells.length - left)}`);
        await expect(hidden).toHaveCount(left);
        await note(TABLE);
      }
      await open(`,${cells.slice(0, -2)}`);
      await add();
    });

    await test.step('a story, which gains no closing slide', async () => {
      await page.goto(`./${await storyLink(STORY)}`);
      for (const [, text] of STORY.matchAll(/"(.+)"/g)) slides.push([item, CAPTION, text]);
      await add();
    });

    await test.step('a comparison and its results', async () => {
      await page.goto('./#/compare/replica-dies/abd,chain-replication?servers=3&seeds=1..1');
      await rehearseSides('main');
      slides.push([item, 'header button:has-text("Show clusters")', 'Show clusters']);
      await add();
    });

    await test.step('a pair of runs', async () => {
      const protocol = await loadProtocol('primary-backup');
      const { scenario } = freePlayOf(protocol);
      const script = [{ atMicros: 1_000_000, intervention: { kind: 'kill', node: 'n1' } }];
      const sides = [
        { label: 'Crash', scenario: { ...scenario, script } },
        { label: 'No crash', scenario },
      ];
      await page.goto(`./${comparisonLink({ protocol, sides, untilMicros: 2_000_000 }).hash}`);
      await rehearseSides('[data-modal]');
      await add();
    });

    await choose(page, 'Add to', /^Open lecture/);
    await page.getByLabel('Unit 1 heading').fill('Copies <b>');
    await button(page, 'Add text').click();
    await page.getByLabel('Text', { exact: true }).fill('Which would you run a bank on?');
    slides.push([item, 'main p', 'Which would you run a bank on?']);
    const download = page.waitForEvent('download');
    await button(page, 'Download as HTML').click();
    await (await download).saveAs(info.outputPath('lecture.html'));

    await button(page, 'Present').click();
    await expectLecture(page, slides);

    await openOffline(page, info.outputPath('lecture.html'));
    await expectLecture(page, slides);
  },
);
