import type { ProtocolComparison } from '../../../compare/table/comparison.ts';
import { tableOf } from '../../../compare/table/format.ts';
import { csvFile, csvTable } from '../../../scenario/csv.ts';
import { escapeMarkdown, markdownTable } from '../../../scenario/table.ts';
import { svgElement, textElement, translateGroup } from '../../inspect/diagram/export/svg.ts';

/** The table's export formats, by file extension. */
export type TableExportFormat = 'csv' | 'md' | 'svg';

/** The row height and a generous character width, in pixels. */
const ROW_HEIGHT = 26;
const CHARACTER_WIDTH = 7.8;
const GAP = 24;
const MARGIN = 20;

const ink = '#1b1e23';
const soft = '#5c6470';
const line = '#dedad0';

const headOf = ({ done, order, title, total }: ProtocolComparison): string => {
  const { first, last } = order.seeds;
  const runs = done < total ? `, ${done} of ${total} runs` : '';
  return `${title}: ${order.servers} servers, seeds ${first} to ${last}${runs}`;
};

/** Renders the table as a standalone SVG for slides or print, always in the light theme. */
const tableSvg = (comparison: ProtocolComparison): string => {
  const rows = tableOf(comparison);
  const widths = (rows[0] ?? []).map(
    (_, column) =>
      GAP + CHARACTER_WIDTH * Math.max(...rows.map((row) => (row[column] ?? '').length)),
  );
  const lefts = widths.map((_, column) =>
    widths.slice(0, column).reduce((sum, width) => sum + width, 0),
  );
  const title = headOf(comparison);
  const width =
    2 * MARGIN +
    Math.max(
      widths.reduce((sum, each) => sum + each, 0),
      1.2 * CHARACTER_WIDTH * title.length,
    );
  const height = 2 * MARGIN + (rows.length + 1.5) * ROW_HEIGHT;
  const body = rows.map((row, place) => {
    const cells = row.map((text, column) =>
      textElement(text, {
        x: lefts[column] ?? 0,
        fill: column === 0 ? soft : ink,
        'font-weight': place === 0 ? 700 : 400,
      }),
    );
    const rule = svgElement('path', { d: `M0 9H${width - 2 * MARGIN}`, stroke: line });
    return translateGroup(MARGIN, MARGIN + (place + 2) * ROW_HEIGHT, cells.join('') + rule);
  });
  return svgElement(
    'svg',
    {
      xmlns: 'http://www.w3.org/2000/svg',
      width,
      height,
      viewBox: `0 0 ${Math.ceil(width)} ${Math.ceil(height)}`,
      'font-family': 'Atkinson Hyperlegible Next, system-ui, sans-serif',
      'font-size': 13,
    },
    svgElement('rect', { width: '100%', height: '100%', fill: '#ffffff' }) +
      textElement(title, {
        x: MARGIN,
        y: MARGIN + 12,
        fill: ink,
        'font-size': 16,
        'font-weight': 700,
      }) +
      body.join(''),
  );
};

const types = {
  md: 'text/markdown',
  svg: 'image/svg+xml',
};

/** Formats the results so far as the text of a file. */
export const tableText = (comparison: ProtocolComparison, format: TableExportFormat): string => {
  const table = tableOf(comparison);
  switch (format) {
    case 'csv':
      return csvTable(table);
    case 'md': {
      const [header = [], ...rows] = table.map((row) => row.map(escapeMarkdown));
      return `**${headOf(comparison)}**\n\n${markdownTable(header, rows)}\n${comparison.takeaway}\n`;
    }
    case 'svg':
      return tableSvg(comparison);
  }
};

/** Returns the table as a file to save. */
export const tableFile = (comparison: ProtocolComparison, format: TableExportFormat): Blob =>
  format === 'csv'
    ? csvFile(tableOf(comparison))
    : new Blob([tableText(comparison, format)], { type: types[format] });
