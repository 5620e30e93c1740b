import { describe, expect, it } from 'vitest';
import { compare } from '../../../compare/compare.ts';
import { defaultComparison } from '../../../compare/table/address.ts';
import type { ProtocolComparison } from '../../../compare/table/comparison.ts';
import { localWorker } from '../../../compare/testing/local-worker.ts';
import { loadProtocol } from '../../../protocols/index.ts';
import {
  cellDisplayLines,
  comparisonCellToneOf,
  durationBarFraction,
  runLinksOfCell,
} from './cell-style.ts';
import { tableText } from './table-files.ts';

const { order } = defaultComparison('leader-dies', [{ protocol: 'raft' }, { protocol: 'gossip' }]);

const measured = async (): Promise<ProtocolComparison> => {
  let last: ProtocolComparison | null = null;
  const means = { loadProtocol, workers: [localWorker()] };
  for await (const state of compare({ ...order, seeds: { first: 1, last: 2 } }, means))
    last = state;
  if (last === null) throw new Error('Nothing was measured.');
  return last;
};

const comparison = await measured();
const [raft, gossip] = comparison.columns;
if (raft === undefined || gossip === undefined) throw new Error('Columns are missing.');

describe('the table on the page', () => {
  it('colours a cell by its result', () => {
    const tones = (id: keyof typeof raft.cells) => [
      comparisonCellToneOf(raft.cells[id]),
      comparisonCellToneOf(gossip.cells[id]),
    ];
    expect(tones('consistency')).toEqual(['good', 'fair']);
    expect(tones('writeMessages')).toEqual(['plain', 'plain']);
    expect(tones('blocked')[0]).toBe('good');
  });

  it('opens the median run and, if it differs, the worst', () => {
    const { withoutWrites, writeMessages } = raft.cells;
    expect(runLinksOfCell(withoutWrites).map(({ label }) => label)).toEqual([
      'the median run',
      'the worst run',
    ]);
    expect(runLinksOfCell(writeMessages)).toHaveLength(1);
    expect(runLinksOfCell(gossip.cells.consistency)[0]?.label).toBe('an example run');
    expect(runLinksOfCell({ kind: 'none', reason: 'no reads' })).toEqual([]);
  });

  it('gives a row’s longest duration the longest bar, and other values none', () => {
    const shares = comparison.columns.map((column) =>
      durationBarFraction('writeLatency', column, comparison.columns),
    );
    expect(Math.max(...shares.map(Number))).toBe(1);
    expect(shares[1]).toBeLessThan(1);
    expect(durationBarFraction('writeMessages', raft, comparison.columns)).toBeNull();
  });

  it('keeps a number and its unit on one line', () => {
    expect(cellDisplayLines(raft.cells.withoutWrites)[0]).toMatch(
      /^\d+\u00a0ms \(\d+ to \d+\u00a0ms\)$/,
    );
    expect(cellDisplayLines(raft.cells.writeLatency)[0]).toMatch(/^\d+ · \d+ · \d+\u00a0ms$/);
  });
});

describe('the table as a file', () => {
  it('has the same content in CSV, Markdown and SVG', () => {
    const titles = ['Raft', 'Gossip'];
    expect(tableText(comparison, 'csv').split('\r\n')[0]).toBe(`,${titles.join(',')}`);
    expect(tableText(comparison, 'md')).toContain(`|  | ${titles.join(' | ')} |`);
    const svg = tableText(comparison, 'svg');
    for (const text of [...titles, 'Messages per write', 'seeds 1 to 2'])
      expect(svg).toContain(text);
    expect(svg).not.toMatch(/NaN|undefined/);
  });
});
