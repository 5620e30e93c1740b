/**
 * Names the statements of a file, which must be in document order. `12:1/2` is the second of two that begin on line 12.
 * The sandbox and the editor parse differently and share no columns. Where they count differently, no key matches.
 */
export const keyStatements = <Statement>(
  statements: readonly Statement[],
  lineOf: (statement: Statement) => number,
): ReadonlyMap<Statement, string> => {
  const byLine = new Map<number, Statement[]>();
  for (const each of statements) {
    const line = lineOf(each);
    byLine
      .set(line, byLine.get(line) ?? [])
      .get(line)
      ?.push(each);
  }
  return new Map(
    [...byLine].flatMap(([line, all]) =>
      all.map((each, index) => [each, `${line}:${index}/${all.length}`] as const),
    ),
  );
};
