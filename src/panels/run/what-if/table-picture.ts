import type { FigureLayout } from '../../../figures/layout.ts';
import { box, boxWidth, INK, label, type Shape } from '../../../figures/shapes.ts';
import { FONT, textWidth, wrapText } from '../../../figures/text.ts';
import { resultStyleOfSummary } from '../../../narration/results.ts';
import { regionPlacementOf } from '../../../narration/setup.ts';
import {
  formatCellDetail,
  formatCertaintyMark,
  formatResultSummary,
  hasColumnHeadings,
  type WhatIfCell,
  type WhatIfTable,
  whatIfCellsOf,
} from '../../../narration/what-if.ts';
import {
  settingInRealSystemWords,
  withRealSystemSettings,
} from '../../../session/setup/product-settings.ts';
import { shownSetupOf } from '../../../session/setup/shown-setup.ts';
import type { FigureBox } from '../../../sim/protocol/figure.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { formatRegion } from '../../../sim/scenario/regions.ts';
import type { ExportablePicture } from '../../inspect/picture/export-figure.tsx';

const GAP = 6;
const LINE = 22;
const BOX_HEIGHT = 62;
const MIN_COLUMN_WIDTH = 140;
/**
 * The factor by which measured text widths are enlarged, in case the exported image is shown in a wider font than the
 * page's.
 */
const SLACK = 1.2;

const HEADING = { size: FONT.normal, isBold: true, colour: INK } as const;

const layOutTable = (
  table: WhatIfTable,
  boxesOf: (cell: WhatIfCell) => readonly FigureBox[],
): FigureLayout => {
  const { columns, rows, scene } = table;
  const widest = (headings: readonly { readonly label: string }[]): number =>
    SLACK * Math.max(...headings.map((each) => textWidth(each.label, FONT.normal))) + GAP;
  const left = widest(rows) + GAP;
  const pitch = Math.max(
    MIN_COLUMN_WIDTH,
    widest(columns),
    ...whatIfCellsOf(table)
      .flatMap(boxesOf)
      .map((each) => SLACK * boxWidth(each) + GAP),
  );
  const width = left + pitch * columns.length;
  const shapes: Shape[] = [];
  let top = 0;
  const addLine = (draw: (y: number) => readonly Shape[]): void => {
    shapes.push(...draw(top + LINE / 2));
    top += LINE;
  };
  for (const line of scene ? wrapText(scene, FONT.normal, width / SLACK) : [])
    addLine((y) => [label(line, 0, y, { size: FONT.normal, anchor: 'start' })]);
  if (hasColumnHeadings(table)) {
    addLine((y) => [label(columns[0]?.group ?? '', (left + width) / 2, y, { size: FONT.normal })]);
    addLine((y) =>
      columns.map((each, index) => label(each.label, left + pitch * (index + 0.5), y, HEADING)),
    );
  }
  for (const row of rows) {
    const height = BOX_HEIGHT * Math.max(...row.cells.map((cell) => boxesOf(cell).length));
    top += GAP;
    shapes.push(label(row.label, 0, top + height / 2, { ...HEADING, anchor: 'start' }));
    let x = left;
    for (const cell of row.cells) {
      const boxes = boxesOf(cell);
      const [across, down] = [pitch * cell.span, height / boxes.length];
      for (const [index, each] of boxes.entries())
        shapes.push(
          box(each, {
            x: x + across / 2,
            y: top + down * (index + 0.5),
            width: across - GAP,
            height: down - 2,
          }),
        );
      x += across;
    }
    top += height;
  }
  return { width, height: top, sections: [{ top: 0, width, height: top, shapes }] };
};

/** Returns a sentence that lists the settings and regions on which a table of failures depends. */
const describeSetup = (protocol: Protocol, { setup }: WhatIfTable): string => {
  const settings = withRealSystemSettings(protocol, setup, shownSetupOf(protocol, setup).settings)
    .filter(({ kind }) => kind === 'parameter' || kind === 'leader')
    .map((setting) => settingInRealSystemWords(protocol, setup, setting))
    .map(({ label, value }) => (label ? `${label}: ${value}` : value));
  const nodes = Object.entries(regionPlacementOf(setup)).map(
    ([id, region]) => `${id} in ${formatRegion(region)}`,
  );
  return `${[...settings, nodes.join(', ')].join('; ')}.`;
};

/**
 * Returns a completed What if table as a picture for export. Answers that are still hidden are omitted from both the
 * picture and its description.
 */
export const whatIfTablePicture = (
  table: WhatIfTable,
  protocol: Protocol,
  revealed: readonly number[] | undefined,
): ExportablePicture => {
  const cells = whatIfCellsOf(table);
  const isHidden = (cell: WhatIfCell): boolean => revealed?.includes(cells.indexOf(cell)) === false;
  const boxesOf = (cell: WhatIfCell): readonly FigureBox[] =>
    isHidden(cell)
      ? [{ text: '?', colour: 'neutral' }]
      : cell.results.map((result) => ({
          text: result.label,
          details: [formatCellDetail(result), formatCertaintyMark(cell)].filter(Boolean),
          colour: resultStyleOfSummary(result).tone,
          style: resultStyleOfSummary(result).isGrave ? 'filled' : 'tinted',
        }));
  const scene = table.notes
    ? [describeSetup(protocol, table), table.scene, ...(revealed ? [] : table.notes)].join(' ')
    : table.scene;
  return {
    title: `${shownSetupOf(protocol, table.setup).system ?? protocol.title}: ${table.title}`,
    description: cells.map(
      (cell) =>
        `${cell.name}: ${isHidden(cell) ? 'hidden' : cell.results.map(formatResultSummary).join(', or ')}`,
    ),
    layOut: () => layOutTable({ ...table, scene }, boxesOf),
  };
};
