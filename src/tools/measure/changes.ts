/** The items of a generated file as text, by a name such as `raft/figure-8 (verdicts)`. */
export type Items = ReadonlyMap<string, string>;

/** Returns a line for each item that is new, changed or gone. */
export const listChanges = (before: Items, after: Items): readonly string[] =>
  [...new Set([...before.keys(), ...after.keys()])].flatMap((name) => {
    if (before.get(name) === after.get(name)) return [];
    if (!before.has(name)) return `new      ${name}`;
    return `${after.has(name) ? 'changed ' : 'gone    '} ${name}`;
  });
