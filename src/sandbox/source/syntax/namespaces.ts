/* Sucrase deletes a `namespace` with the values in it. Here it becomes a labelled block first, and then an object. */
import { type AnyNode, parse } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import { applyEdits, declaredNames, type Edit } from '../module-edits.ts';
import { stripTypes } from './parse.ts';

const OPENING = /(?<=(?:^|[;{}])[ \t]*)(export +)?namespace +([\w$]+)(?=\s*\{)/gm;

const LABEL = /^\$\$(export)?\$(.+)/;

const namespaceOf = (node: AnyNode) => {
  if (node.type !== 'LabeledStatement' || node.body.type !== 'BlockStatement') return null;
  const [, keyword, name] = LABEL.exec(node.label.name) ?? [];
  const { body, start } = node.body;
  return name === undefined ? null : { name, isExported: keyword !== undefined, body, start };
};

/** Returns the values that a statement declares. A namespace of types declares none. */
const namesOf = (node: AnyNode): readonly string[] => {
  const namespace = namespaceOf(node);
  if (namespace) return namespace.body.some((each) => namesOf(each).length) ? [namespace.name] : [];
  return declaredNames(node.type === 'ExportNamedDeclaration' ? (node.declaration ?? node) : node);
};

const editsOf = (node: AnyNode, siblings: readonly AnyNode[], isTopLevel: boolean): Edit[] => {
  const namespace = namespaceOf(node);
  if (namespace === null) return [];
  const { body, isExported, name, start } = namespace;
  // A namespace can add to a class, a function or an earlier namespace of its name.
  const isNew = siblings.find((each) => namesOf(each).includes(name)) === node;
  const declaration = `${isExported && isTopLevel ? 'export ' : ''}const ${name}={};`;
  const exported = body.filter(
    (each: AnyNode) => each.type === 'ExportNamedDeclaration' || namespaceOf(each)?.isExported,
  );
  const assign = (statement: AnyNode): string =>
    namesOf(statement)
      .map((member) => `;${name}.${member}=${member};`)
      .join('');
  return [
    [node.start, start, isNew ? `;${declaration}` : ';'],
    ...exported.flatMap((each: AnyNode): Edit[] => [
      [each.start, ('declaration' in each ? (each.declaration ?? each) : each).start, ''],
      [each.end, each.end, assign(each)],
    ]),
    // An enum gets its value after its declaration.
    [node.end - 1, node.end - 1, exported.map(assign).join('')],
  ];
};

/** Like `stripTypes`, but keeps the values of namespaces. */
export const stripTypesKeepingNamespaces = (source: string): string => {
  const labelled = source.replace(
    OPENING,
    (_, keyword: string | undefined, name: string) => `;$$${keyword ? 'export' : ''}$${name}:`,
  );
  const script = stripTypes(labelled);
  if (labelled === source) return script;
  const options = { sourceType: 'module', allowImportExportEverywhere: true } as const;
  const edits: Edit[] = [];
  fullAncestor(parse(script, { ecmaVersion: 2023, ...options }), (node, _, ancestors) => {
    const parent = ancestors.at(-2) as AnyNode | undefined;
    if (parent?.type === 'Program' || parent?.type === 'BlockStatement')
      edits.push(...editsOf(node as AnyNode, parent.body, parent.type === 'Program'));
  });
  return applyEdits(script, edits);
};
