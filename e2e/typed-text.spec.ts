import type { Page } from '@playwright/test';
import { seriousAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';
import { dragOver } from './settled.ts';

const drop = async (page: Page, text: string): Promise<void> => {
  const dataTransfer = await page.evaluateHandle((content) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([content], 'notes.txt'));
    return transfer;
  }, text);
  await dragOver(page, dataTransfer);
  await page.dispatchEvent('body', 'drop', { dataTransfer });
};

test('a history is drawn as it is typed, and judged by every criterion', async ({ page }) => {
  await page.goto('./#/course/history');
  const text = page.getByRole('textbox', { name: 'History, one line per process' });
  const verdict = page.getByRole('main').getByRole('status');
  await text.fill('P1: |--W(x)1------------------|\nP2:              |--R(x)0--|');
  await expect(page.getByRole('img', { name: 'P1 W(x)1. P2 R(x)0.' })).toBeVisible();
  await expect(verdict).toContainText('The history is linearizable.');
  await text.fill('P1:\twrite(x,1)\t\nP2:\t\tread(x)=0');
  await expect(verdict).toContainText('Not linearizable');
  await page.getByRole('button', { name: 'Sequential consistency' }).press('Enter');
  await expect(verdict).toContainText('P2 R(x)0, P1 W(x)1');
  expect(await seriousAxeViolations(page)).toEqual([]);
  await text.fill('P1: R(x)');
  await expect(text).toHaveAccessibleDescription(/^Line 1: cannot read "R\(x\)"/);
});

test('a dropped history, diagram or solution opens in its editor', async ({ page }) => {
  await page.goto('./#/labs/unique-ids');
  await drop(page, 'Mine:\n```ts\nexport default { mine: true };\n```');
  await page.getByRole('button', { name: 'Run this code' }).click();
  await expect(page.getByText('Saved in this browser')).toBeAttached();
  await expect(page.getByRole('region', { name: 'Your work' })).toContainText('mine: true');

  await drop(page, 'Figure 1\nP1: P1.1\nP2: P2.1\nP1.1 → P2.1\nstart: P1 = 7');
  await expect(page.getByRole('row', { name: 'P2.1 9 [1,1] none' })).toBeVisible();
  await drop(page, 'P1: a\nP2: b\na -> c');
  await expect(page.getByText('Line 3: There is no event c.')).toBeVisible();

  await drop(page, 'History 1\nP1: W(x)1\nP2:       R(x)0');
  const dialog = page.getByRole('dialog', { name: 'notes.txt' });
  await expect(dialog.getByRole('textbox')).toHaveValue(/^History 1/);
  await expect(dialog.getByRole('status')).toContainText('Not linearizable');
  await drop(page, '0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read nil');
  await expect(dialog.getByRole('button', { name: /Sequential consistency ?: yes/ })).toBeVisible();
});
