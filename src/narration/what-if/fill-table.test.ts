import { expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { fillTable } from './fill-table.ts';
import { DEFAULT_QUESTION } from './question.ts';
import { cellsOf, formatDetail, tableRequestOf } from './table.ts';

it.each([
  ['send-to-all', 'Agreement, expected'],
  ['two-generals', ''],
])('calls a bad case of %s expected only after a broken assumption', async (id, detail) => {
  const protocol = await loadProtocol(id);
  const request = tableRequestOf(protocol, freePlayOf(protocol).scenario, DEFAULT_QUESTION);
  const red = cellsOf(await fillTable(protocol, request))
    .flatMap(({ results }) => results)
    .filter(({ tone }) => tone === 'bad');
  expect(formatDetail(red[0])).toBe(detail);
});
