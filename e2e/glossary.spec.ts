import type { Page } from '@playwright/test';
import { seriousAxeViolations } from './axe.ts';
import { navigateTo, openLink } from './cluster.ts';
import { expect, test } from './fixtures.ts';

const STOP = '#/raft/split-vote?t=0.3';

const termIn = (page: Page) =>
  page.getByRole('region', { name: 'Story' }).getByRole('link', { name: /^term$/i });
const definitionIn = (page: Page) => page.getByRole('dialog', { name: 'Term', exact: true });

test('a term in a caption opens its definition, which links to an example', async ({ page }) => {
  await openLink(page, STOP);
  await termIn(page).click();
  await expect(definitionIn(page)).toContainText('at most one leader');
  await expect(definitionIn(page)).toHaveCSS('opacity', '1');
  expect(await seriousAxeViolations(page)).toEqual([]);
  await definitionIn(page).getByRole('link').click();
  await expect(page).toHaveURL(/#\/raft\/first-visit\?t=/);
  await expect(definitionIn(page)).toBeHidden();
});

test('a definition opens and closes by keyboard without leaving Present', async ({ page }) => {
  await openLink(page, `?present${STOP}`);
  await termIn(page).press('Enter');
  await expect(definitionIn(page).getByRole('link')).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(definitionIn(page)).toBeHidden();
  await expect(termIn(page)).toBeFocused();
  await expect(page.getByRole('banner')).toBeHidden();
});

test('the library lists the glossary by protocol', async ({ page }) => {
  await openLink(page, STOP);
  await navigateTo(page, 'Library');
  await page.getByRole('link', { name: 'Glossary' }).click();
  const glossary = page.getByRole('region', { name: 'Glossary' });
  await expect(glossary).toContainText('Split brain');
  await glossary.getByRole('combobox').click();
  await page.getByRole('option', { name: 'Dynamo' }).click();
  await expect(glossary).not.toContainText('Split brain');
  await expect(glossary).toContainText('Hinted handoff');
  await expect(page.getByRole('listbox')).toBeHidden();
  expect(await seriousAxeViolations(page)).toEqual([]);
});

test.describe('on a phone', () => {
  test.use({ hasTouch: true, viewport: { width: 390, height: 664 } });

  test('a tap opens a definition in an embed, and the example opens outside it', async ({
    page,
  }) => {
    await openLink(page, `?embed${STOP}`);
    await termIn(page).tap();
    await expect(definitionIn(page)).toBeInViewport({ ratio: 1 });
    const example = definitionIn(page).getByRole('link');
    await expect(example).toHaveAttribute('target', '_blank');
    await expect(example).not.toHaveAttribute('href', /embed/);
  });
});
