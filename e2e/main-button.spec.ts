import { readFileSync } from 'node:fs';
import { protocols } from '../src/protocols/index.ts';
import { choose, openPaused } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { buttonOf, captionOf } from './phases.ts';

test('the main button names an experiment, and Undo returns to the user’s race', async ({
  page,
}) => {
  const main = page.locator('[data-main-action]');
  await openPaused(page, '#/fast-paxos/free-play?t=1');
  await expect(main).toHaveText('Propose without a rival');
  await choose(page, 'More', /^Two at once/);
  await buttonOf(page, 'Result').click();
  await expect(main).toHaveText('Propose without a rival');
  await expect(captionOf(page)).toContainText(/\b[AB] (is|was) chosen/);
  const ending = (await captionOf(page).textContent()) ?? '';
  await main.press('Enter');
  await expect(captionOf(page)).toContainText('Does the value have to pass');
  await buttonOf(page, 'Undo').click();
  await expect(captionOf(page)).toHaveText(ending);
  await page.getByRole('region', { name: 'Story' }).getByText('Step through').press('Enter');
  await expect(main).toHaveText('Next');
  await expect(main).toBeFocused();
});

test('the title of every experiment fits the main button without resizing it', async ({ page }) => {
  const titles: string[] = protocols.flatMap(({ id }) => {
    const file = new URL(`../src/protocols/${id}/generated/catalogue.json`, import.meta.url);
    return JSON.parse(readFileSync(file, 'utf8')).experiments.map(({ title }) => title);
  });
  expect(titles).toContain('Split the vote');
  await openPaused(page, '#/two-phase-commit/free-play?t=1');
  await buttonOf(page, /^Transaction/).click();
  await buttonOf(page, 'Result').click();
  for (const width of [1366, 390, 320]) {
    await page.setViewportSize({ width, height: 657 });
    await expect(page.getByRole('tab', { name: 'Cluster' })).toHaveCount(Number(width < 760));
    const unfit = await buttonOf(page, 'Crash the coordinator after the votes').evaluate(
      (button: HTMLElement, all) => {
        const { offsetHeight, offsetWidth, textContent } = button;
        const found = all.filter((title) => {
          button.textContent = title;
          return button.scrollHeight > offsetHeight || button.scrollWidth > offsetWidth;
        });
        button.textContent = textContent;
        return found;
      },
      titles,
    );
    expect(unfit, `at ${width} px`).toEqual([]);
  }
});

test('a tall figure stays whole above the latest row and two lines of verdicts', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 657 });
  await openPaused(page, '#/mutual-exclusion/free-play?t=1');
  const verdicts = page.getByRole('region', { name: 'Verdicts' });
  const box = await verdicts.boundingBox();
  const tools = page.getByRole('toolbar', { name: 'Tools' });
  for (const name of [/^Request lock/, /^Crash/, /^Request lock/]) {
    await tools.getByRole('button', { name }).click();
    await buttonOf(page, 'Result').click();
    await expect(buttonOf(page, 'Result')).toHaveCount(0);
  }
  await expect(verdicts).toContainText('Unavailable');
  expect(await verdicts.boundingBox()).toEqual(box);
  const figure = page.getByRole('region', { name: 'Figure' }).getByRole('img').first();
  await expect(figure).toBeInViewport({ ratio: 0.99 });
  const rows = page.getByRole('table', { name: 'What happened' }).getByRole('row');
  await expect(rows.last()).toBeInViewport({ ratio: 0.99 });
});
