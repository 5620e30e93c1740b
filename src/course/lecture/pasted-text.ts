/* Rewrites the lists and tables of word processors and spreadsheets as Markdown. */

/** A line of a slide. Lines count from 1. */
export interface SlideLine {
  readonly line: number;
  readonly text: string;
  /** Whether it is inside a fence, and so stays as it is. */
  readonly isCode?: true;
}

/** `splitSlide` turns each leading tab into this many spaces. */
const TAB_SPACES = 4;

/** Word copies its symbol fonts' bullets as private characters or as letters, which a tab follows. */
const PASTED_BULLET =
  /^( *)(?:([•◦▪▫‣●○■□◆❖➢➤►▸\uf076\uf0a7\uf0b7\uf0d8\uf0fc])|([–—·])(?=\s)|([o§Øü])(?=\t| {2}))\s*/;
const MARKER = /^ *(?:[-*+>]|#+|\d{1,3}[.)]|\(?[a-z]\))\s/;

/** The indentation of Word's second and third levels, which a copy can lose. */
const LEVEL_INDENTS: Readonly<Record<string, string>> = { o: '  ', '§': '    ' };

const isListItem = (text: string): boolean => PASTED_BULLET.test(text) || MARKER.test(text);
const indentOf = (text: string): number => text.search(/\S/);

/** A tab after a bullet or beside a table's bar only aligns the text. */
const isRow = (line: SlideLine | undefined): boolean =>
  line !== undefined &&
  !line.isCode &&
  line.text.split('\t').length > (isListItem(line.text) ? 2 : 1) &&
  !/^ *\|.*\|$|\t *\|\s|\s\| *\t/.test(line.text);

const formatTable = (rows: readonly SlideLine[]): readonly SlideLine[] => {
  const indent = Math.min(...rows.map(({ text }) => indentOf(text)));
  const cells = rows.map(({ text }) => [
    ...Array.from({ length: Math.floor((indentOf(text) - indent) / TAB_SPACES) }, () => ''),
    ...text.trim().replace(/\\?\|/g, '\\|').split('\t'),
  ]);
  const columns = Array.from({ length: Math.max(...cells.map(({ length }) => length)) }, () => '-');
  const format = (row: readonly string[] = []): string =>
    `| ${columns.map((_, index) => row[index] ?? '').join(' | ')} |`;
  return rows.flatMap(({ line }, index) =>
    [
      ...(index === 0 ? ['', format(cells[0]), format(columns)] : [format(cells[index])]),
      ...(index === rows.length - 1 ? [''] : []),
    ].map((text) => ({ line, text })),
  );
};

const withTables = (lines: readonly SlideLine[]): readonly SlideLine[] => {
  const groups: SlideLine[][] = [];
  for (const [index, line] of lines.entries()) {
    if (isRow(line) && isRow(lines[index - 1])) groups.at(-1)?.push(line);
    else groups.push([line]);
  }
  return groups.flatMap((group) => (group.length > 1 ? formatTable(group) : group));
};

const withBullets = (lines: readonly SlideLine[]): readonly SlideLine[] => {
  // Markdown would take a whole list that is indented by a tab for code.
  const margin = Math.min(
    ...lines.flatMap(({ isCode, text }) => (!isCode && isListItem(text) ? indentOf(text) : [])),
  );
  const toMarker = (_: string, indent: string, _sign: string, _dash: string, letter = ''): string =>
    `${indent.slice(margin) || (LEVEL_INDENTS[letter] ?? '')}- `;
  return lines.map((line) =>
    line.isCode ? line : { ...line, text: line.text.replace(PASTED_BULLET, toMarker) },
  );
};

/** Turns pasted bullets into list items, and two or more lines with tabs between their cells into a table. */
export const convertPastedText = (lines: readonly SlideLine[]): readonly SlideLine[] =>
  withBullets(withTables(lines));
