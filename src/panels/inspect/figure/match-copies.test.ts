import { expect, it } from 'vitest';
import { plainHoldings } from '../../../kit/copies/common-holdings.ts';
import { indexPlace, keyCopy } from '../../../kit/copies/copy.ts';
import { colourCopiesLikeStage } from './match-copies.ts';

const stylesOf = (cells, copies, log) => {
  const columns = cells.map((_, index) => ({ label: `${index + 1}` }));
  const grid = { kind: 'grid', log, columns, rows: [{ node: 'n1', cells }] };
  const servers = [{ id: 'n1', holdings: plainHoldings(...copies) }];
  return colourCopiesLikeStage({ diagrams: [grid] }, servers).diagrams[0].rows[0].cells.map(
    ({ style }) => style,
  );
};

it('finds a log’s entry by its index, whatever the cell says', () => {
  const copies = [1, 2].map((index) => keyCopy('x', '1', 'applied', { place: indexPlace(index) }));
  const cells = [{ text: 'x ← 1' }, { text: 'x=1', style: 'dashed' }];
  expect(stylesOf(cells, copies, '')).toEqual(['filled', 'dashed']);
});

it('tells two writes of one value apart, and ignores a cell that only reads like them', () => {
  const copies = [keyCopy('x', '1', 'applied'), keyCopy('x', '1', 'held', { request: 'c1#2' })];
  const cells = ['c1#1', 'c1#2'].map((request) => ({ text: '', copy: { id: 'x=1', request } }));
  expect(stylesOf([...cells, { text: 'x=1' }], copies)).toEqual(['filled', 'outlined', undefined]);
});
