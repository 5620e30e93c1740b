// @vitest-environment happy-dom
import { expect, it } from 'vitest';
import { session } from '../../../session/store.ts';
import { readPage } from '../../shell/assistance/read-page.ts';
import { all, expectText, find, openPage } from '../../testing/open-page.tsx';

it('shows a row from the first request on, which opens its sentence and Why?', async () => {
  const page = await openPage('#/two-phase-commit/free-play?t=1');
  expect(all('table', 'Requests')).toEqual([]);
  session.intervene({ kind: 'kill', node: 'n4' });
  await page.press(/^Transaction/, 'Result');
  await expectText('table', 'Requests').toContain('Aborted');
  await page.press(/^Explain b=1/);
  await expectText('table', 'Requests').toContain('no vote from n4');
  await find('button', 'Why?', await find('table', 'Requests'));
  await page.press('Summary');
  await find('table', 'Requests', await find('dialog', 'Summary'));
});

it('speaks every row at an ending, after its headline', async () => {
  const page = await openPage('#/two-phase-commit/free-play?t=1');
  await page.press(/^Transaction/, 'Result');
  session.intervene({ kind: 'kill', node: 'n4' });
  await page.press(/^Transaction/, 'Result');
  const spoken = () =>
    readPage(session.store.getState())
      .parts.map(({ text }) => text)
      .join(' ');
  await expect
    .poll(spoken, { timeout: 10_000 })
    .toMatch(
      /is aborted.* b=1 c=1 d=1: Committed; reply ok; held by .*n3; held by n4 before crashing\. b=2 c=2 d=2: Aborted; reply refused\./,
    );
  expect(spoken()).not.toContain('Summary');
});
