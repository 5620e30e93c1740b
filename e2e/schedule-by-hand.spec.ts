import { nodeOf, openPaused, openSetup } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { buttonOf, captionOf } from './phases.ts';

test('a schedule with manual timeouts overwrites an uncommitted entry', async ({ page }) => {
  const press = async (name: string | RegExp, caption: string | RegExp): Promise<void> => {
    await buttonOf(page, name).last().click();
    await expect(captionOf(page)).toContainText(caption);
  };
  const fireTimeout = async (id: string): Promise<void> => {
    await nodeOf(page, id).click();
    await press(/^Fire election/i, `${id}’s election timeout is triggered`);
  };
  await page.setViewportSize({ width: 1366, height: 657 });
  await openPaused(page, '#/raft/free-play?t=1');
  await openSetup(page);
  await page
    .getByRole('group', { name: 'Timeouts' })
    .getByRole('button', { name: /manual/i })
    .click();

  await fireTimeout('n1');
  await press('Result', 'n1 leads term 1');

  await buttonOf(page, /^Write x=1 at n1/).click();
  await press('Next', 'n1 appends');
  await buttonOf(page, 'Interrupt a broadcast').click();
  await page.getByRole('checkbox', { name: 'n2' }).check();
  await press('Crash n1', 'crashes');
  await press('Result', 'x=1 is stored on n1 and n2, but not committed');

  await fireTimeout('n5');
  await press('Result', 'n5 has become the leader, and has overwritten that write on n2.');
});
