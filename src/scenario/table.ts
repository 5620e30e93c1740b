/** Formats rows as text columns, the first left-aligned and the others right-aligned. */
export const textTable = (rows: readonly (readonly string[])[]): string => {
  const columns = Math.max(0, ...rows.map((row) => row.length));
  const widths = Array.from({ length: columns }, (_, column) =>
    Math.max(...rows.map((row) => row[column]?.length ?? 0)),
  );
  return rows
    .map((row) =>
      row
        .map((cell, column) =>
          column === 0 ? cell.padEnd(widths[column] ?? 0) : cell.padStart(widths[column] ?? 0),
        )
        .join('  ')
        .trimEnd(),
    )
    .map((line) => `  ${line}\n`)
    .join('');
};

/** Formats a Markdown table, the first column left-aligned and the others right-aligned. */
export const markdownTable = (
  header: readonly string[],
  rows: readonly (readonly string[])[],
): string => {
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |\n`;
  const rule = header.map((_, column) => (column === 0 ? '---' : '--:'));
  return line(header) + line(rule) + rows.map(line).join('');
};

/** Escapes plain text for one line of Markdown, such as a table cell. */
export const escapeMarkdown = (text: string): string =>
  text.replace(/[\\`*_[\]<>|~&$]/g, '\\$&').replace(/[\r\n]+/g, ' ');
