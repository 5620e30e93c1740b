import { courseAddress } from '../src/course/address.ts';
import { parseCourse } from '../src/course/course-text.ts';
import files from '../src/tools/compatibility/released/files-36c5e861.json' with { type: 'json' };
import laterFiles from '../src/tools/compatibility/released/files-6459bfdf.json' with {
  type: 'json',
};
import { expect, test } from './fixtures.ts';

test('the links and stored work of release 36c5e861 open whole', async ({ page }) => {
  await page.addInitScript((stored) => {
    if (location.protocol !== 'about:' && localStorage.length === 0)
      Object.assign(localStorage, stored);
  }, JSON.parse(files['local-storage.json']));
  for (const [name, line, texts] of [
    ['assignment-link.txt', 0, ['Week 5', '1 of 3', '0.41 of 2']],
    ['course-link.txt', 0, ['Lecture 7']],
    ['typed-problem-link.txt', 0, [/not linearizable/i]],
    ['typed-problem-link.txt', 1, ['Show the answer']],
    ['what-if-link.txt', 1, ['Sending PREPARE', /n2, n3 and n4 [^.]*blocked/]],
    ['setup-change-link.txt', 0, ['Play both', /aborted/]],
    ['compare-link.txt', 0, ['1.063', '1.065', '1.035', '1.043']],
  ]) {
    await page.goto(`./${files[name].split('\n')[line]}`);
    for (const text of texts) await expect(page.locator('#root'), name).toContainText(text);
  }
});

test('the views and stored lecture of release 6459bfdf open whole', async ({ page }) => {
  test.slow();
  const stored = {
    ...JSON.parse(laterFiles['local-storage.json']),
    ...JSON.parse(laterFiles['local-storage-lecture.json']),
  };
  await page.addInitScript((values) => {
    if (location.protocol !== 'about:' && localStorage.length === 0)
      Object.assign(localStorage, values);
  }, stored);
  const oldest = parseCourse(JSON.parse(stored['quorate.courses']).at(-1).text);
  await page.goto(`./${courseAddress(oldest, 'edit')}`);
  await expect(page.getByRole('region', { name: /newer version/ })).toContainText('has 14 slides');
  for (const [name, line, texts] of [
    ['hidden-table-link.txt', 1, ['Undecided', 'Blocked']],
    ['compare-link.txt', 0, ['0.915', '0.890']],
  ]) {
    await page.goto(`./${laterFiles[name].split('\n')[line]}`);
    // A comparison simulates its runs first, while workers measure its table.
    for (const text of texts)
      await expect(page.locator('#root'), name).toContainText(text, { timeout: 90_000 });
  }
  for (const { link, tab } of JSON.parse(laterFiles['view-links.json'])) {
    await page.goto(`./${link}`);
    await expect(page.getByRole('tab', { name: tab, selected: true }).first()).toBeVisible();
  }
});
