import type { Page } from '@playwright/test';
import { axeViolationsInBothThemes } from './axe.ts';
import { choose, jumpToNextStop, openDockTab, openLink, openPanels, stageOf } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { waitUntilSettled } from './settled.ts';

/**
 * Every size that the page is made for: phones upright and sideways, a projector, a laptop (as it is
 * and at 200 % zoom, which leaves 720 × 450) and a large screen.
 */
const sizes = [
  [320, 568],
  [568, 320],
  [390, 664],
  [844, 340],
  [720, 450],
  [1024, 768],
  [1440, 900],
  [1920, 1080],
] as const;

/** A parted cluster with a stale leader, both of which wait for a quorum. */
const parted = '#/raft/wrong-side?t=1.284';

const logsOf = (page: Page) => page.getByRole('table', { name: /^The servers’ logs by index/ });

interface Rect {
  readonly name: string;
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

interface Measures {
  readonly stageHeight: number;
  /** Of the height of the window, for caption and stage together. */
  readonly share: number;
  readonly smallestType: number;
  readonly nameType: number;
  readonly valueType: number;
  /** Texts of the stage that reach beyond it. */
  readonly cutOff: readonly string[];
  readonly cards: readonly Rect[];
  readonly discs: readonly Rect[];
  readonly scrolls: { readonly sideways: number; readonly down: number };
}

/** Measures the page as it is drawn, in CSS pixels. */
const measure = (page: Page): Promise<Measures> =>
  page.evaluate(() => {
    const stage = document.querySelector('[aria-label^="The cluster"]');
    const caption = document.querySelector('[aria-label="Story"]');
    if (!(stage instanceof SVGSVGElement) || caption === null) throw new Error('No stage.');
    const box = stage.getBoundingClientRect();
    const scale = box.width / stage.viewBox.baseVal.width;
    const typeOf = (element: Element): number =>
      Number.parseFloat(getComputedStyle(element).fontSize) * scale;
    const texts = [...stage.querySelectorAll('text')].filter(
      (text) => text.textContent !== '' && text.getBoundingClientRect().width > 0,
    );
    const rect = (name: string, element: Element) => {
      const { left, top, right, bottom } = element.getBoundingClientRect();
      return { name, left, top, right, bottom };
    };
    const textsIn = (selector: string) => texts.filter((text) => text.closest(selector) !== null);
    const named = textsIn('[data-node^="n"]').filter((text) => /^n\d+$/.test(text.textContent));
    const values = textsIn('[data-value]');
    const smallest = (of: readonly Element[]) => Math.min(...of.map(typeOf));
    const tolerance = 1;
    return {
      stageHeight: box.height,
      share: (box.height + caption.getBoundingClientRect().height) / window.innerHeight,
      smallestType: smallest(texts),
      nameType: smallest(named),
      valueType: smallest(values),
      cutOff: texts
        .filter((text) => {
          const { left, top, right, bottom } = text.getBoundingClientRect();
          return (
            left < box.left - tolerance ||
            right > box.right + tolerance ||
            top < box.top - tolerance ||
            bottom > box.bottom + tolerance
          );
        })
        .map((text) => text.textContent),
      cards: [...stage.querySelectorAll('[data-quorum]')].map((card) =>
        rect(card.getAttribute('data-quorum') ?? '', card),
      ),
      discs: [...stage.querySelectorAll('[data-node]')].map((node) =>
        // The button within is round the disc or the card, wider by its halo.
        rect(node.getAttribute('data-node') ?? '', node.querySelector('[role="button"]') ?? node),
      ),
      scrolls: {
        sideways: document.documentElement.scrollWidth - window.innerWidth,
        down: document.documentElement.scrollHeight - window.innerHeight,
      },
    };
  });

/** How far a disc's button reaches beyond the disc at most. */
const HALO = 30;

const overlaps = (one: Rect, other: Rect): boolean =>
  Math.min(one.right, other.right) - Math.max(one.left, other.left) > HALO &&
  Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > HALO;

for (const [width, height] of sizes) {
  test(`stage and caption come first, and axe finds nothing, at ${width} × ${height}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await openLink(page, parted);
    await expect(stageOf(page).locator('[data-node="n5"]')).toBeVisible();
    await page.evaluate(() => document.fonts.ready);
    const measures = await measure(page);
    expect(measures.stageHeight, 'height of the stage').toBeGreaterThanOrEqual(240);
    expect(measures.share, 'share of stage and caption').toBeGreaterThanOrEqual(0.5);
    expect(measures.smallestType, 'smallest type on the stage').toBeGreaterThanOrEqual(13.99);
    expect(measures.cutOff, 'text that is cut off').toEqual([]);
    expect(measures.scrolls).toEqual({ sideways: 0, down: 0 });
    for (const card of measures.cards) {
      for (const disc of measures.discs) {
        expect(overlaps(card, disc), `the card of ${card.name} over ${disc.name}`).toBe(false);
      }
    }
    await expect(page.getByRole('button', { name: 'Next', exact: true })).toBeInViewport({
      ratio: 1,
    });
    await page.keyboard.press('g');
    await expect(logsOf(page)).toBeVisible();
    expect(await axeViolationsInBothThemes(page)).toEqual([]);
  });
}

for (const [width, height] of [
  [390, 664],
  [1024, 768],
  [1440, 900],
] as const) {
  test(`a quorum encloses its servers at ${width} × ${height}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    const labelOf = (id: string) => stageOf(page).locator(`[data-quorum="${id}"]`).first();
    const shapeOf = (id: string) =>
      stageOf(page).locator(`[data-counted-by="${id}"][data-earlier="false"]`);
    await openLink(page, '#/raft/figure-8?t=0.43');
    await expect(labelOf('n1')).toContainText('Copies of a: 3 of 5; needs an entry from term 4');
    await expect(shapeOf('n1')).toHaveAttribute('data-members', 'n1 n2 n3');
    await expect(shapeOf('n1')).toHaveAttribute('data-complete', 'false');
    await openLink(page, parted);
    // A node is waiting on each side of the partition.
    for (const [id, title, members] of [
      ['n1', /ACKs|Votes/, /n1/],
      ['n5', /ACKs/, 'n4 n5'],
    ] as const) {
      await stageOf(page).locator(`[data-node="${id}"]`).dispatchEvent('click');
      await expect(labelOf(id)).toContainText(title);
      await expect(shapeOf(id)).toHaveAttribute('data-members', members);
      await expect(stageOf(page).locator('[data-earlier="false"]')).toHaveCount(2);
    }
  });
}

for (const [width, height] of [
  [390, 664],
  [1024, 768],
  [1440, 900],
] as const) {
  test(`the seven logs of Figure 7 are seen whole at ${width} × ${height}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await openLink(page, '#/raft/figure-7');
    await page.keyboard.press('g');
    const cells = logsOf(page).locator('td');
    await expect(cells).toHaveCount(7 * 12);
    for (const cell of [cells.first(), cells.last()])
      await expect(cell).toBeInViewport({ ratio: 1 });
  });
}

test('names and values can be read from the last row of a hall', async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  await openLink(page, parted);
  await expect(stageOf(page).locator('[data-node="n5"]')).toBeVisible();
  const { nameType, valueType } = await measure(page);
  expect(nameType).toBeGreaterThanOrEqual(28);
  expect(valueType).toBeGreaterThanOrEqual(28);
});

test('a projector of 1024 × 768 shows every value, lifeline and sentence', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await openLink(page, parted);
  await expect(stageOf(page)).toContainText('3 of 5: can elect and commit');
  await expect(stageOf(page)).toContainText(/2 of 5: ?cannot ?elect ?or ?commit/);
  await choose(page, 'More', 'Hide the side view');
  await expect(page.getByRole('region', { name: 'Figure' })).toHaveCount(0);
  await openPanels(page);
  for (const id of ['n1', 'n2', 'n3', 'n4', 'n5']) {
    await expect(stageOf(page).locator(`[data-node="${id}"]`)).toContainText(/x=\d/);
    const diagram = page.getByRole('region', { name: 'Space-time diagram' });
    await expect(diagram.getByText(id, { exact: true })).toBeVisible();
  }
});

test('a presentation enlarges the type and hides the panels, except Whole run', async ({
  page,
}) => {
  await openLink(page, parted);
  const usual = (await measure(page)).nameType;
  await openPanels(page);
  await expect(page.getByRole('region', { name: 'Space-time diagram' })).toBeVisible();
  await expect.poll(async () => (await measure(page)).nameType).toBeLessThanOrEqual(usual);
  const { share } = await measure(page);
  await page.keyboard.press('p');
  await expect(page.getByRole('banner')).toHaveCount(0);
  await expect(page.getByRole('complementary')).toHaveCount(0);
  await expect(page.getByRole('region', { name: 'Space-time diagram' })).toBeVisible();
  await page.getByRole('button', { name: 'Close Whole run' }).click();
  // The rest is the toolbar and the bar with the verdicts.
  await expect.poll(async () => (await measure(page)).share).toBeGreaterThan(0.88);
  await expect.poll(async () => (await measure(page)).nameType).toBeGreaterThan(usual);

  await page.keyboard.press('Escape');
  await expect(page.getByRole('banner')).toBeVisible();
  await openPanels(page);
  await expect.poll(async () => (await measure(page)).share).toBeCloseTo(share, 2);
});

test('a link can open presenting, or for another page with the way to the whole one', async ({
  page,
}) => {
  await openLink(page, `?present${parted}`);
  await expect(page.getByRole('banner')).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('banner')).toBeVisible();
  await page.reload();
  await expect(page.getByRole('banner')).toBeVisible();

  await openLink(page, `?embed${parted}`);
  await expect(page.getByRole('button', { name: /^Next/ })).toBeVisible();
  await expect(page.getByRole('banner')).toHaveCount(0);
  const whole = page.getByRole('link', { name: 'Open in Quorate' });
  await expect(whole).toHaveAttribute('href', /\/any\/folder\/#\/raft\/wrong-side/);
});

/** Stories whose question is about nodes at every side of the stage. */
const asked = '#/chain-replication/first-visit?t=0.54';

for (const [width, height] of [
  [390, 664],
  [800, 500],
  [1024, 768],
  [1440, 900],
] as const) {
  for (const how of ['present', 'embed']) {
    test(`a question covers nothing of the stage at ${width} × ${height} with ?${how}`, async ({
      page,
    }) => {
      await page.setViewportSize({ width, height });
      await openLink(page, `?${how}${asked}`);
      const card = page.getByRole('region', { name: 'Question' });
      await expect(card).toBeVisible();
      const question = await card.boundingBox();
      const stage = await stageOf(page).boundingBox();
      if (question === null || stage === null) throw new Error('Something is not drawn.');
      const isBeside = question.x >= stage.x + stage.width;
      expect(isBeside || question.y >= stage.y + stage.height).toBe(true);
    });
  }
}

test('a pair’s drawer holds one panel at a time, is dragged, closed, and stays as it was left', async ({
  page,
}) => {
  await page.goto('./#/pair/who-answers?t=1.5');
  await openDockTab(page, 'Space-time');
  const dock = page.locator('#dock');
  await expect(page.getByRole('region', { name: 'Space-time diagram' })).toBeVisible();
  await openDockTab(page, 'Clients');
  await expect(page.getByRole('region', { name: 'Space-time diagram' })).toHaveCount(0);
  const replicas = page.getByRole('region', { name: 'Divergence' });
  await expect(replicas).toBeVisible();

  const height = async () => (await dock.boundingBox())?.height ?? 0;
  const before = await height();
  const splitter = page.getByRole('separator', { name: 'Height of the drawer' });
  await splitter.focus();
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('ArrowUp');
  await expect.poll(height).toBeGreaterThan(before + 20);
  const byKeys = await height();
  const grip = await splitter.boundingBox();
  if (grip === null) throw new Error('The dock has no edge.');
  await page.mouse.move(grip.x + 300, grip.y + grip.height / 2);
  await page.mouse.down();
  await page.mouse.move(grip.x + 300, grip.y - 60, { steps: 5 });
  await page.mouse.up();
  await expect.poll(height).toBeGreaterThan(byKeys + 40);
  const left = await height();

  await page.reload();
  await expect(replicas).toBeVisible();
  expect(Math.abs((await height()) - left)).toBeLessThan(2);

  await page.getByRole('button', { name: 'Close Whole run' }).click();
  await expect(dock).toHaveCount(0);
});

// Tools that do not apply keep their places, so they count too. Free play adds its experiments.
for (const [hash, sideButton, most] of [
  ['', /^Crash the leader/, 43],
  ['#/raft/playground?t=1.5', 'Figure options', 35],
  ['#/crdt/playground?t=1', 'Figure options', 35],
] as const) {
  test(`the stage has 45% of a laptop’s window, with at most ${most} controls around it, at “${hash}”`, async ({
    page,
  }) => {
    await openLink(page, hash);
    for (const name of [sideButton, 'More', 'Undo', 'Start again'])
      await expect(page.getByRole('button', { name })).toBeVisible();
    await expect(page.getByRole('region', { name: 'Verdicts' })).toBeVisible();
    await expect(page.getByRole('slider')).toBeVisible();
    const stage = await stageOf(page).boundingBox();
    expect(((stage?.width ?? 0) * (stage?.height ?? 0)) / (1440 * 900)).toBeGreaterThanOrEqual(
      0.45,
    );
    const controls = await page
      .locator('a[href], button, input, select, summary, [role="button"], [role="separator"]')
      .evaluateAll((all) =>
        all
          .filter(
            (each) => each.checkVisibility() && !each.closest('.Stage-stage, [data-timeline-mark]'),
          )
          .map((each) => each.ariaLabel ?? each.textContent),
      );
    expect(controls.length, controls.join(', ')).toBeLessThanOrEqual(most);
  });
}

/** Returns the places of the stage and the side view. */
const picturesOf = async (page: Page) => {
  await waitUntilSettled(page);
  return Promise.all(
    [stageOf(page), ...(await page.getByRole('tabpanel').all())].map((each) => each.boundingBox()),
  );
};

for (const [width, height, query, keys] of [
  [1366, 657, '', []],
  [900, 620, '?embed', []],
  [1024, 768, '?present', []],
  [1024, 768, '?present', ['a']],
] as const) {
  test(`the stage and the figure keep their sizes through questions, feedback and the score at ${width} × ${height} ${query} ${keys}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await openLink(page, `${query}#/raft/figure-7`);
    await waitUntilSettled(page);
    for (const key of keys) await page.keyboard.press(key);
    const pictures = await picturesOf(page);
    const [stage] = pictures;
    const seen = new Set<string>();
    while (!seen.has('Your answers')) {
      await jumpToNextStop(page);
      expect(await picturesOf(page)).toEqual(pictures);
      for (const name of ['Question', 'Feedback', 'Your answers']) {
        const part = page.getByRole('region', { name });
        if (!(await part.isVisible())) continue;
        seen.add(name);
        await expect(part).toBeInViewport({ ratio: 1 });
        await expect
          .poll(async () => (await part.boundingBox())?.y, name)
          .toBeGreaterThanOrEqual(stage!.y + stage!.height);
        if (name === 'Question') await page.keyboard.press('1');
      }
    }
    expect(seen.size).toBe(3);
    await page.getByRole('button', { name: 'Show answers' }).press('Enter');
    await expect(
      page.getByRole('region', { name: 'Your answers' }).getByRole('list'),
    ).toBeVisible();
    expect(await picturesOf(page)).toEqual(pictures);
  });
}

test('a phone’s stage gives up room only for a question, feedback or the score', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await openLink(page, '#/raft/figure-7');
  const part = page.getByRole('region', { name: /^(Question|Feedback|Your answers)$/ }).first();
  const score = page.getByRole('region', { name: 'Your answers' });
  while (!(await score.isVisible())) {
    await jumpToNextStop(page);
    const [stage] = await picturesOf(page);
    const isShown = await part.isVisible();
    expect(stage!.height).toBeGreaterThanOrEqual(isShown ? 240 : 344);
    if (!isShown) continue;
    await expect(part).toBeInViewport({ ratio: 1 });
    await expect
      .poll(async () => (await part.boundingBox())?.y)
      .toBeGreaterThanOrEqual(stage!.y + stage!.height);
    if (await page.getByRole('region', { name: 'Question' }).isVisible())
      await page.keyboard.press('1');
  }
  await expect(score.getByRole('list')).toBeVisible();
});

test('a caption of any length can be read, and does not move the stage', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 657 });
  await openLink(page, parted);
  const pictures = await picturesOf(page);
  const caption = page.getByRole('region', { name: 'Story' }).locator('p').first();
  for (const [sentences, scrolls] of [
    [10, false],
    [60, true],
    [1, false],
  ] as const) {
    await caption.evaluate(
      (text, count) =>
        text.replaceChildren('The leader sends its log to a follower. '.repeat(count)),
      sentences,
    );
    expect(await picturesOf(page)).toEqual(pictures);
    const { y, height } = (await caption.boundingBox())!;
    expect(y + height).toBeLessThan(pictures[0]!.y);
    await expect(caption).toHaveJSProperty('tabIndex', scrolls ? 0 : -1);
  }
});

test('the menu of views cuts no tab short in Present', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openLink(page, '?present#/chord/free-play?t=1');
  await choose(page, 'All views', 'Messages');
  await expect(page.getByRole('tab', { name: 'Messages' })).toBeInViewport({ ratio: 0.95 });
  await expect(page.getByRole('tab').first()).toHaveCSS('opacity', '0');
});

test('a presentation has type of 20 px at 1024 × 768, and shows either picture alone', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await openLink(page, `?present${parted}`);
  const drawing = page.getByRole('region', { name: 'Figure' }).getByRole('img');
  const smallestInFigure = () =>
    drawing.evaluate((svg: SVGSVGElement) =>
      Math.min(
        ...[...svg.querySelectorAll('text')].map(
          (text) =>
            Number.parseFloat(getComputedStyle(text).fontSize) * (text.getScreenCTM()?.a ?? 0),
        ),
      ),
    );
  await expect(drawing).toBeInViewport({ ratio: 1 });
  await expect.poll(smallestInFigure).toBeGreaterThan(19.9);
  await expect.poll(async () => (await measure(page)).smallestType).toBeGreaterThan(19.9);
  await expect(page.getByRole('region', { name: 'Story' }).locator('p').first()).toHaveCSS(
    'font-size',
    '24px',
  );
  expect(await axeViolationsInBothThemes(page)).toEqual([]);
  await page.getByRole('button', { name: 'Cluster', exact: true }).click();
  await expect(drawing).toHaveCount(0);
  await expect.poll(async () => (await stageOf(page).boundingBox())?.width).toBe(1024);
  await page.keyboard.press('a');
  await expect(stageOf(page)).toBeHidden();
  await expect(drawing).toBeInViewport({ ratio: 1 });
  await expect.poll(smallestInFigure).toBeGreaterThan(19.9);
});

test('menus work by keyboard, and return the focus', async ({ page }) => {
  await openLink(page, '#/raft/playground?t=1.5');
  const partition = page.getByRole('button', { name: 'Partition', exact: true });
  const menu = page.getByRole('menu', { name: 'Partition' });
  const open = async (): Promise<void> => {
    await partition.press('Enter');
    await expect(menu.getByRole('menuitem').first()).toBeFocused();
  };
  await open();
  expect(await axeViolationsInBothThemes(page)).toEqual([]);
  for (const key of ['Escape', 'Tab']) {
    await page.keyboard.press(key);
    await expect(partition).toBeFocused();
    await open();
  }
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect(stageOf(page)).toContainText('2 of 5');
  await expect(partition).toBeFocused();
  for (const isOpen of [true, false]) {
    await partition.click();
    await expect(menu).toHaveCount(Number(isOpen));
  }
});

test('the labels of a presented timeline do not overlap', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await openLink(page, '?present#/raft/first-visit?t=2.9');
  await page.getByRole('button', { name: 'Cluster', exact: true }).click();
  await page.getByRole('button', { name: 'Close the answer' }).click();
  const labels = page.locator('[data-timeline-mark] span');
  await expect(labels.nth(3)).toBeVisible();
  const smallestGap = () =>
    labels.evaluateAll((all) => {
      const boxes = all.map((each) => each.getBoundingClientRect());
      return Math.min(...boxes.slice(1).map(({ left }, index) => left - boxes[index]!.right));
    });
  await expect.poll(smallestGap).toBeGreaterThan(0);
});
