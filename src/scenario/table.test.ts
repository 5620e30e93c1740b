import { expect, it } from 'vitest';
import { csvFile, csvTable } from './csv.ts';
import { escapeMarkdown } from './table.ts';

it.each(['=1+1', '+2 nodes', '-1+2', '@SUM(A1)', ' =A1', '\t1'])(
  'keeps %j from being evaluated by a spreadsheet',
  (text) => {
    expect(csvTable([[text]])).toBe(`"'${text}"\r\n`);
  },
);

it('leaves numbers as numbers and quotes every separator', () => {
  expect(csvTable([['-1.5', '-2e-7', 'a,"b"', 'a;=b']])).toBe('-1.5,-2e-7,"a,""b""","a;=b"\r\n');
});

it('starts a saved CSV file with a UTF-8 byte-order mark', async () => {
  const bytes = new Uint8Array(await csvFile([['·']]).arrayBuffer());
  expect([...bytes]).toEqual([0xef, 0xbb, 0xbf, 0xc2, 0xb7, 13, 10]);
});

it('keeps markup, pipes and line breaks out of a Markdown cell', () => {
  expect(escapeMarkdown('a|b\r\n<i> *c* [d](e)')).toBe('a\\|b \\<i\\> \\*c\\* \\[d\\](e)');
});
