import {
  type RevisionSheet,
  SHEET_LABELS,
  type SheetStatement,
  type SheetTextSpan,
} from './sheet.ts';

/** A sheet, and a sentence for each line that had to be left out of it. */
export interface ParsedSheet {
  readonly sheet: RevisionSheet;
  readonly problems: readonly string[];
}

/** A list item, which has one cell for the whole protocol, or a row of the table. */
interface Row {
  readonly name: string | undefined;
  readonly cells: readonly string[];
  readonly isInTable: boolean;
}

const EMPTY_CELL = '—';

const TABLE_RULE = /^\|[-:| ]+$/;

const parseSpans = (markdown: string): readonly SheetTextSpan[] =>
  markdown
    .split(/(\[[^[\]]+\]\(#\/[^\s()]+\))/)
    .filter((part) => part !== '')
    .map((part) => {
      const [, text, href] = /^\[(.+)\]\((#\/.+)\)$/.exec(part) ?? [];
      return text === undefined || href === undefined ? { text: part } : { text, href };
    });

const parseRow = (line: string): Row => {
  if (!line.startsWith('|')) {
    const [, name, text = ''] = /^- \*\*(.+?):\*\* (.+)$/.exec(line) ?? [];
    return { name, cells: [text], isInTable: false };
  }
  const [name, ...cells] = line
    .split('|')
    .slice(1, -1)
    .map((cell) => cell.trim());
  return { name: name?.replaceAll('*', ''), cells, isInTable: true };
};

const listSummaryLines = (readme: string): readonly string[] =>
  (readme.split(/^## /m).find((section) => /^Summary\s*\n/.test(section)) ?? '')
    .split('\n')
    .slice(1)
    .map((line) => line.trim())
    .filter((line) => line !== '' && !TABLE_RULE.test(line));

/** Reads the Summary section of a protocol's README. Returns null if there is none, or if it is ordinary prose. */
export const parseSheet = (readme: string): ParsedSheet | null => {
  const lines = listSummaryLines(readme);
  const header = lines.find((line) => line.startsWith('|'));
  const algorithms = header === undefined ? [] : parseRow(header).cells;
  const statements: SheetStatement[] = [];
  const problems: string[] = [];
  for (const line of lines.filter((each) => each !== header)) {
    const { cells, isInTable, name } = parseRow(line);
    const label = SHEET_LABELS.find((each) => each === name);
    if (label === undefined)
      problems.push(`"${line}" must start with one of ${SHEET_LABELS.join(', ')}, in bold.`);
    else if (statements.some((each) => each.label === label))
      problems.push(`"${label}" occurs twice. Join the two lines.`);
    else if (isInTable && cells.length !== algorithms.length)
      problems.push(`"${label}" needs a cell for each algorithm. Write ${EMPTY_CELL} for none.`);
    else
      statements.push(
        ...cells.flatMap((cell, index) => {
          const algorithm = isInTable ? algorithms[index] : undefined;
          if (cell === EMPTY_CELL) return [];
          return { label, ...(algorithm && { algorithm }), spans: parseSpans(cell) };
        }),
      );
  }
  return statements.length === 0 ? null : { sheet: { algorithms, statements }, problems };
};
