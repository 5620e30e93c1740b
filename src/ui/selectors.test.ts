import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

// Chromium applies these to the whole page, whatever their ancestors: an added message then restyles its neighbours.
it('has no selector that makes every element depend on its siblings', () => {
  const sheets = readdirSync('src', { recursive: true }).filter((path) => path.endsWith('.css'));
  const costly = /(\*|:has\(.*\)) [+~] \*/;
  expect(sheets).not.toEqual([]);
  expect(sheets.filter((path) => costly.test(readFileSync(`src/${path}`, 'utf8')))).toEqual([]);
});
