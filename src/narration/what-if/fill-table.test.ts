import { expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { fillWhatIfTable } from './fill-table.ts';
import { DEFAULT_WHAT_IF_QUESTION } from './question.ts';
import { formatCellDetail, whatIfCellsOf, whatIfTableRequestOf } from './table.ts';

it.each([
  ['send-to-all', 'Agreement, expected'],
  ['two-generals', ''],
])('calls a bad case of %s expected only after a broken assumption', async (id, detail) => {
  const protocol = await loadProtocol(id);
  const request = whatIfTableRequestOf(
    protocol,
    freePlayOf(protocol).scenario,
    DEFAULT_WHAT_IF_QUESTION,
  );
  const red = whatIfCellsOf(await fillWhatIfTable(protocol, request))
    .flatMap(({ results }) => results)
    .filter(({ tone }) => tone === 'bad');
  expect(formatCellDetail(red[0])).toBe(detail);
});
