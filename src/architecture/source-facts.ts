import { type ESTree, parseSync, Visitor } from 'vite';
import { OWNING_CALLS } from './banned.ts';

/** One import in a source file. */
export type ImportFact = {
  /** As written: `./world.ts`, `xstate`, `node:fs`. */
  readonly specifier: string;
  readonly line: number;
  /** Whether the import is erased when types are stripped. */
  readonly typeOnly: boolean;
  /** Whether it is a dynamic `import()`. */
  readonly lazy: boolean;
  /** Whether the specifier is computed at run time. `specifier` is then the expression's text. */
  readonly computed: boolean;
};

/** A name and its source position. */
export type NameFact = { readonly name: string; readonly line: number };

/** The imports and names used by one source file. */
export type SourceFacts = {
  readonly imports: readonly ImportFact[];
  /** Lines with `export * from` or `export * as name from`. */
  readonly starExports: readonly number[];
  /** Identifiers that refer to a value or a type, excluding property and member names. */
  readonly identifiers: readonly NameFact[];
  /** The names of members that are accessed with a dot or destructured, on any object. */
  readonly members: readonly NameFact[];
  /** The members of Math accessed with a dot. Any other use of Math is recorded as `Math`. */
  readonly mathMembers: readonly NameFact[];
  /** The `await`s and the names called in components and hooks, except in work that one of `OWNING_CALLS` owns. */
  readonly unowned: readonly NameFact[];
  /** The functions called as the module loads, except in the argument of `registerGlobal`. */
  readonly unregistered: readonly NameFact[];
};

/**
 * Parses a TypeScript source file and lists its imports and names.
 *
 * @param file the name for errors; its extension determines whether JSX is allowed
 * @throws SyntaxError if the text does not parse
 */
export function readFacts(file: string, text: string): SourceFacts {
  const { program, errors } = parseSync(file, text);
  const [error] = errors;
  if (error !== undefined) throw new SyntaxError(`${file} does not parse: ${error.message}`);

  const lineOf = lineFinder(text);
  const imports: ImportFact[] = [];
  const starExports: number[] = [];
  const identifiers = new Map<number, string>();
  const members: NameFact[] = [];
  const mathMembers: NameFact[] = [];
  /** Syntax positions in which an identifier only names a property, member or external item. */
  const mereNames = new Set<number>();

  const mention = (source: { value: string; start: number }, typeOnly: boolean) => {
    const line = lineOf(source.start);
    imports.push({ specifier: source.value, line, typeOnly, lazy: false, computed: false });
  };
  const nameKey = (node: { computed?: boolean; key: ESTree.Node }) => {
    if (node.computed !== true) mereNames.add(node.key.start);
  };

  const components: ESTree.Span[] = [];
  const owned: ESTree.Span[] = [];
  const functions: ESTree.Span[] = [];
  const registered: ESTree.Span[] = [];
  const calls: { readonly name: string; readonly start: number }[] = [];
  const noteFunction = (id: ESTree.Node | null, body: ESTree.Span) => {
    if (id?.type === 'Identifier' && /^([A-Z][a-z]|use[A-Z])/.test(id.name)) components.push(body);
  };
  const noteCall = ({
    callee,
    arguments: [first],
  }: ESTree.CallExpression | ESTree.NewExpression) => {
    const called = callee.type === 'MemberExpression' ? callee.property : callee;
    if (called.type !== 'Identifier') return;
    calls.push(called);
    if (first && OWNING_CALLS.has(called.name)) owned.push(first);
    if (first && called.name === 'registerGlobal') registered.push(first);
  };

  new Visitor({
    VariableDeclarator: ({ id, init }) => {
      const isMemo = init?.type === 'CallExpression' && text.startsWith('memo', init.start);
      if (isMemo || init?.type === 'ArrowFunctionExpression') noteFunction(id, init);
    },
    FunctionDeclaration: (node) => {
      functions.push(node);
      noteFunction(node.id, node);
    },
    FunctionExpression: (node) => void functions.push(node),
    ArrowFunctionExpression: (node) => void functions.push(node),
    CallExpression: noteCall,
    NewExpression: noteCall,
    AwaitExpression: ({ start }) => {
      calls.push({ name: 'await', start });
    },
    ForOfStatement: (node) => {
      if (node.await) calls.push({ name: 'await', start: node.start });
    },
    ImportDeclaration: (node) => {
      const { importKind, specifiers } = node;
      const allTypes =
        specifiers.length > 0 &&
        specifiers.every((each) => each.type === 'ImportSpecifier' && each.importKind === 'type');
      mention(node.source, importKind === 'type' || allTypes);
    },
    ImportSpecifier: (node) => {
      if (node.imported.start !== node.local.start) mereNames.add(node.imported.start);
    },
    ExportNamedDeclaration: (node) => {
      if (node.source === null) return;
      mention(node.source, node.exportKind === 'type');
      for (const { local } of node.specifiers) mereNames.add(local.start);
    },
    ExportSpecifier: (node) => {
      if (node.exported.start !== node.local.start) mereNames.add(node.exported.start);
    },
    ExportAllDeclaration: (node) => {
      mention(node.source, node.exportKind === 'type');
      starExports.push(lineOf(node.start));
      if (node.exported !== null) mereNames.add(node.exported.start);
    },
    ImportExpression: ({ source }) => {
      const line = lineOf(source.start);
      const literal = source.type === 'Literal' && typeof source.value === 'string';
      const specifier = literal ? String(source.value) : text.slice(source.start, source.end);
      imports.push({ specifier, line, typeOnly: false, lazy: true, computed: !literal });
    },
    TSImportType: (node) => mention(node.source, true),
    TSExternalModuleReference: (node) => mention(node.expression, false),
    Identifier: (node) => {
      identifiers.set(node.start, node.name);
    },
    JSXIdentifier: (node) => {
      identifiers.set(node.start, node.name);
    },
    JSXAttribute: (node) => {
      mereNames.add(node.name.start);
    },
    MemberExpression: (node) => {
      if (node.computed || node.property.type !== 'Identifier') return;
      const name = { name: node.property.name, line: lineOf(node.property.start) };
      mereNames.add(node.property.start);
      members.push(name);
      if (node.object.type === 'Identifier' && node.object.name === 'Math') {
        mereNames.add(node.object.start);
        mathMembers.push(name);
      }
    },
    Property: (node) => {
      if (node.key.type === 'Identifier' && !node.computed) {
        members.push({ name: node.key.name, line: lineOf(node.key.start) });
      }
      if (!node.shorthand) nameKey(node);
    },
    PropertyDefinition: nameKey,
    AccessorProperty: nameKey,
    MethodDefinition: nameKey,
    TSPropertySignature: nameKey,
    TSMethodSignature: nameKey,
    TSQualifiedName: (node) => {
      mereNames.add(node.right.start);
    },
    TSNamedTupleMember: (node) => {
      mereNames.add(node.label.start);
    },
    LabeledStatement: (node) => {
      mereNames.add(node.label.start);
    },
    BreakStatement: (node) => {
      if (node.label !== null) mereNames.add(node.label.start);
    },
    ContinueStatement: (node) => {
      if (node.label !== null) mereNames.add(node.label.start);
    },
  }).visit(program);

  return {
    imports,
    starExports,
    identifiers: [...identifiers]
      .filter(([start]) => !mereNames.has(start))
      .map(([start, name]) => ({ name, line: lineOf(start) })),
    members,
    mathMembers,
    unowned: calls
      .filter(({ start }) => covers(components, start) && !covers(owned, start))
      .map(({ name, start }) => ({ name, line: lineOf(start) })),
    unregistered: calls
      .filter(({ start }) => !covers(functions, start) && !covers(registered, start))
      .map(({ name, start }) => ({ name, line: lineOf(start) })),
  };
}

function covers(spans: readonly ESTree.Span[], offset: number): boolean {
  return spans.some(({ start, end }) => start <= offset && offset < end);
}

/** Returns a function that maps an offset in the text to its line, counted from 1. */
function lineFinder(text: string): (offset: number) => number {
  const starts = [0];
  for (let at = text.indexOf('\n'); at !== -1; at = text.indexOf('\n', at + 1)) starts.push(at + 1);
  return (offset) => {
    const after = starts.findIndex((start) => start > offset);
    return after === -1 ? starts.length : after;
  };
}
