import type { Listing, PseudocodeLine } from '../../kit/algorithm/listing.ts';

/**
 * A variable that is declared in the pseudocode's `durable` or `volatile` block, or a field whose storage is unknown.
 */
export interface VariableDeclaration {
  readonly name: string;
  readonly storage: 'disk' | 'memory' | 'unknown';
  /** The pseudocode's comment on the variable. */
  readonly meaning: string | null;
  /** True if the variable belongs to a part of the pseudocode that is folded away, such as retries. */
  readonly isFolded: boolean;
}

/** Returns `value` and `ts` for `value[k], ts[k] := …`, and nothing for a line of prose. */
const namesIn = (statement: string): readonly string[] => {
  const [targets = ''] = statement.split(':=');
  const names = targets
    .replace(/\[[^\]]*\]|[()]/g, '')
    .split(',')
    .map((name) => name.trim());
  return names.every((name) => /^\S+( \S+)?$/.test(name)) ? names : [];
};

const declarationsIn = (
  { comment, parts, text }: PseudocodeLine,
  storage: VariableDeclaration['storage'],
): readonly VariableDeclaration[] => {
  const statements = text.split(';');
  const clauses = comment?.split('; ') ?? [];
  return statements.flatMap((statement, index) =>
    namesIn(statement).map((name) => ({
      name,
      storage,
      // In `a := 0; b := 0  // one; other`, each statement has its own clause.
      meaning: clauses.length === statements.length ? (clauses[index] ?? null) : comment,
      isFolded: parts.length > 0,
    })),
  );
};

/** Lists the variables that one variant of the pseudocode declares, in order. */
export const variableDeclarationsOf = (variant: Listing): readonly VariableDeclaration[] =>
  variant
    .filter(({ kind }) => kind === 'durable' || kind === 'volatile')
    .flatMap(({ kind, lines }) =>
      lines.flatMap((line) => declarationsIn(line, kind === 'durable' ? 'disk' : 'memory')),
    )
    .filter(({ name }, index, all) => all.findIndex((each) => each.name === name) === index);
