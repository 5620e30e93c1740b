import { axeViolationsInBothThemes } from './axe.ts';
import { stageOf } from './cluster.ts';
import { expect, test } from './fixtures.ts';

test('an exercise is answered by keyboard on a phone, and its feedback opens the run', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('#/exercise/log-repiar');
  await expect(page.getByRole('alert')).toContainText('Did you mean "log-repair"?');
  await page.getByRole('link', { name: 'Repair a follower’s log' }).press('Enter');
  await page.getByRole('button', { name: 'Check answers' }).press('Enter');
  await expect(page.getByText('Enter a whole number.')).toHaveCount(3);
  await expect(page.getByRole('textbox').first()).toHaveAttribute('inputmode', 'numeric');
  for (const key of ['2', 'Tab', '1', 'Tab', '9', 'Enter']) await page.keyboard.press(key);
  await expect(page.getByRole('status').filter({ hasText: '2 of 3 correct' })).toBeFocused();
  expect(await axeViolationsInBothThemes(page)).toEqual([]);

  await page.getByRole('link', { name: 'Open the run' }).last().press('Enter');
  await expect(stageOf(page)).toBeVisible();
  await expect(page.getByRole('region', { name: 'Story' })).toContainText(
    'n4 deletes the conflicting entry',
  );
  await page.goBack();
  await expect(page.getByText('2 of 3 correct')).toBeVisible();
  await page.getByRole('link', { name: 'Another like this' }).press('Enter');
  await expect(page.getByRole('textbox').first()).toBeEmpty();
});
