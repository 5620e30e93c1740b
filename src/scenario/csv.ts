import Papa from 'papaparse';

/** Text that a spreadsheet would evaluate. A negative number is none. */
const FORMULA = /^(?!-\d+(?:\.\d+)?(?:e[+-]?\d+)?$)(?:\s*[=+\-@]|[\t\r])/;

/** Formats rows as CSV (RFC 4180). Text that a spreadsheet would evaluate gets a leading apostrophe. */
export const csvTable = (rows: readonly (readonly string[])[]): string =>
  // Spreadsheets in many locales split on semicolons.
  `${Papa.unparse([...rows], { escapeFormulae: FORMULA, quotes: (cell: string) => cell.includes(';') })}\r\n`;

/** Returns a CSV file to save. Excel needs the byte-order mark to recognise UTF-8. */
export const csvFile = (rows: readonly (readonly string[])[]): Blob =>
  new Blob(['\ufeff', csvTable(rows)], { type: 'text/csv;charset=utf-8' });
