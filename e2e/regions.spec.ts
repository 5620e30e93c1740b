import { seriousAxeViolations } from './axe.ts';
import { choose, openPaused } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { buttonOf, captionOf, nextUntil } from './phases.ts';

test('the map moves a client by keyboard and by dragging, and its write is timed again', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPaused(page, '#/raft/free-play?t=1.5');
  await buttonOf(page, /^Write x=1/).click();
  await nextUntil(page, /^Your write x=1 is committed/);
  await buttonOf(page, /^Setup:/).click();
  const map = page.getByRole('group', { name: 'Regions' });
  const button = (name) => map.getByRole('button', { name });
  const expectWait = (text) => expect(page.getByText(text).first()).toBeVisible();
  await button('Around the world').click();
  await expectWait(/write takes 30\d ms instead of/);
  expect(await seriousAxeViolations(page)).toEqual([]);
  await button('c1 in Virginia').press('Enter');
  await button('Move c1 to Tokyo').press('Enter');
  await expectWait(/write takes 1[23]\d ms instead of/);
  await button('c1 in Tokyo').dragTo(button(/^Sydney/));
  await expectWait(/write takes 23\d ms instead of/);
  await page.keyboard.press('Escape');
  await choose(page, 'Crash…', /^Crash Tokyo/);
  await expect(captionOf(page)).toContainText('n3');
  await choose(page, 'Partition', /^Cut off Virginia/);
  await expect(buttonOf(page, 'Heal')).toBeEnabled();
});
