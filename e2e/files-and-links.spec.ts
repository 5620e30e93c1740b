import type { Page } from '@playwright/test';
import samples from '../src/scenario/pins/stored-formats.json' with { type: 'json' };
import { seriousAxeViolations } from './axe.ts';
import { openLink } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { dragOver } from './settled.ts';

/** Drops a text on the page as a fenced file whose name does not reveal its kind. */
const drop = async (page: Page, text: string): Promise<void> => {
  const dataTransfer = await page.evaluateHandle(
    (bytes) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([new Uint8Array(bytes)], 'notes.txt'));
      return transfer;
    },
    [...Buffer.from(`\ufeff\`\`\`\n${text}\n\`\`\``)],
  );
  await dragOver(page, dataTransfer);
  await page.dispatchEvent('body', 'drop', { dataTransfer });
};

const notice = (page: Page) => page.getByRole('complementary', { name: 'About this link or file' });

test('each dropped file opens as the kind that it is', async ({ page }) => {
  await openLink(page, '#/raft/playground?t=0');
  await drop(page, `${samples.story.text}0 ms delay requestVote by 5 ms`);
  await expect(notice(page)).toContainText('With three servers, one may fail.');
  await expect(page).toHaveURL(/\?t=0\.5$/);
  await drop(page, '# T (ends 1 s)\nOn Raft\n1 ms partiton n1\n2 ms crash n9');
  await expect(page.getByRole('dialog').getByText(/^Line \d/)).toHaveText([
    /Did you mean "partition"/,
    /n9/,
  ]);
  await page.keyboard.press('Escape');
  await drop(page, samples.historyJson.text);
  await expect(page.getByRole('dialog')).toContainText(/linearizab/i);
  await page.keyboard.press('Escape');
  await drop(page, samples.experiment.text);
  await expect(page).toHaveURL(/#\/sweep\/own/);
});

test('damaged links open and report corrections and ignored parameters', async ({ page }) => {
  await openLink(page, `${samples.linkV1.text.replace('&', '&amp;')}).`);
  await expect(notice(page)).toContainText('Raft has been corrected');
  expect(await seriousAxeViolations(page)).toEqual([]);
  await notice(page).getByRole('button').press('Enter');
  await expect(notice(page)).toBeHidden();
  await page.evaluate(() => {
    location.hash = encodeURIComponent('/Compare/calm/Raft,Paxos?seeds=1..1&amp;server=3');
  });
  await expect(notice(page)).toContainText('Ignored in this link: server=3.');
});
