import { nodeOf, openLink } from './cluster.ts';
import { expect, test } from './fixtures.ts';

/** Every participant has voted Yes, and the coordinator has crashed undecided. */
const BLOCKED =
  '#/two-phase-commit/s/2/z2y6Q4kYYNWpWwCs4VN1IfU-UiS5FaWmKhRAyh9IbJkYwaPLBDW6UOpFkEORBEB1DRHVMNxDiHrYkNzAIi2pE6hPk3DUp8k4xEFFDZJ4LEp-QYlDQwMjQ0sjYB7A4Q3MzIwZq-CWCSQw0oARFgCKL6tqoJ3AmgoYXcDS1KgWAA?t=2';

test('a blocked participant looks the same in a run that commits, and the way back survives a reload', {
  tag: '@gate',
}, async ({ page }) => {
  await openLink(page, BLOCKED);
  await nodeOf(page, 'n3').click();
  const panel = page.getByRole('region', { name: 'Inside n3' });
  const body = panel.getByRole('group', { name: 'Contents of n3' });
  const caption = page.getByRole('region', { name: 'Story' });
  const strip = page.getByRole('region', { name: 'Another run' });
  await expect(panel).toContainText('n1 is only cut off, and c1 has been told “committed”.');
  await expect(body).toContainText('for the decision on c1#1');
  const before = await body.innerHTML();
  await body.getByRole('button', { name: 'Why?' }).click();
  await expect(caption).toContainText('n1 is down');

  await panel.getByRole('button', { name: 'Show that run' }).press('Enter');
  await expect(nodeOf(page, 'c1')).toContainText('committed');
  await expect(caption).toContainText('n3 cannot tell this run from yours');
  await expect(panel.getByRole('button', { name: 'Back to my run' })).toBeFocused();
  await expect(caption.getByRole('button', { name: /^Heal/ })).toBeVisible();
  await expect.poll(() => body.innerHTML()).toBe(before);

  await expect(page).toHaveURL(/\/b\/2\//);
  await page.reload();
  await expect(panel).toContainText('Nothing above has changed');
  await strip.getByRole('button', { name: 'Back to my run' }).click();
  await expect(nodeOf(page, 'n1')).toHaveAttribute('data-status', 'down');
  await expect(strip).toBeHidden();
  await expect.poll(() => body.innerHTML()).toBe(before);
});
