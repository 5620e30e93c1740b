import type { AnyNode, Identifier, Literal, Program } from 'acorn';

/** Replaces the text between two offsets. The text has no line breaks, so that lines keep their numbers. */
export type Edit = readonly [start: number, end: number, text: string];

/** A construct and where to put its text. `before` and `after` nest like brackets. */
export type Wrap = { readonly node: AnyNode; readonly before: string; readonly after: string };

const nameOf = (node: Identifier | Literal): string =>
  node.type === 'Identifier' ? node.name : String(node.value);

/** Returns the plain names that a top-level statement declares. */
export const declaredNames = (statement: AnyNode): readonly string[] => {
  if (statement.type === 'VariableDeclaration')
    return statement.declarations.flatMap(({ id }) => (id.type === 'Identifier' ? id.name : []));
  return 'id' in statement && statement.id?.type === 'Identifier' ? [statement.id.name] : [];
};

const exporting = (name: string, local: string): string =>
  `$$exports[${JSON.stringify(name)}]=${local};`;

/** Returns the edits that turn a module into the body of a function of `$$exports` and `$$import`. */
export const moduleEdits = (code: string, { body }: Program): readonly Edit[] =>
  body.flatMap((node): readonly Edit[] => {
    const { end, start } = node;
    const last = code.length;
    if (node.type === 'ImportDeclaration') {
      const bindings = node.specifiers.map((each) => {
        const name =
          each.type === 'ImportSpecifier' ? JSON.stringify(nameOf(each.imported)) : 'void 0';
        return `const ${each.local.name}=$$import(${name},${JSON.stringify(node.source.value)});`;
      });
      return [[start, end, bindings.join('')]];
    }
    if (node.type === 'ExportDefaultDeclaration') {
      const { declaration } = node;
      const [name] = declaration.type.endsWith('Declaration') ? declaredNames(declaration) : [];
      // Only the keywords go, because the expression may start with a parenthesis.
      const keywords = (text: string): Edit => [
        start,
        code.indexOf('default', start) + 'default'.length,
        text,
      ];
      return name === undefined
        ? [keywords('$$exports.default=')]
        : [keywords(''), [last, last, `;${exporting('default', name)}`]];
    }
    if (node.type !== 'ExportNamedDeclaration') return [];
    const { declaration, specifiers } = node;
    const assignments = declaration
      ? declaredNames(declaration).map((name) => exporting(name, name))
      : specifiers.map(({ exported, local }) => exporting(nameOf(exported), nameOf(local)));
    return [
      [start, declaration?.start ?? end, ';'],
      [last, last, `;${assignments.join('')}`],
    ];
  });

/** Returns the edits for wraps that are listed from the outermost to the innermost. */
export const editsOf = (wraps: readonly Wrap[]): readonly Edit[] => [
  ...wraps.map(({ after, node: { end } }): Edit => [end, end, after]).reverse(),
  ...wraps.map(({ before, node: { start } }): Edit => [start, start, before]),
];

/** Applies edits that do not overlap. Those at one offset keep their order, and removed line breaks stay. */
export const applyEdits = (code: string, edits: readonly Edit[]): string => {
  const sorted = edits.toSorted(([one], [other]) => one - other);
  const parts = sorted.map(([start, end, text], index) => {
    const breaks = code.slice(start, end).replace(/[^\n]/g, '');
    return code.slice(sorted[index - 1]?.[1] ?? 0, start) + text + breaks;
  });
  return parts.join('') + code.slice(sorted.at(-1)?.[1] ?? 0);
};
