/* The calls through which the editor learns which branch of an action or handler ran. `protocol/guest/statements.ts` has their hook. */
import type { AnyNode, Program } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import type { Wrap } from './module-edits.ts';
import { keyStatements } from './statement-keys.ts';

const BRANCHES = /^(If|Switch|Try|For|ForIn|ForOf|While|DoWhile)Statement$/;

const isFunction = ({ type }: AnyNode): boolean => type.includes('Function');

const isListed = (node: AnyNode, parent: AnyNode): boolean =>
  parent.type === 'BlockStatement' || (parent.type === 'SwitchCase' && parent.test !== node);

/** Whether a statement is the body of an `if`, an `else` or a loop, without braces. */
const isBareBody = (node: AnyNode, parent: AnyNode): boolean =>
  BRANCHES.test(parent.type) &&
  node.type !== 'BlockStatement' &&
  ['body', 'consequent', 'alternate'].some((name) => Reflect.get(parent, name) === node);

/** Returns the probe of each statement in a function that has a branch. Other code gets none, and so runs no slower. */
export const probeStatements = (tree: Program): ReadonlyMap<AnyNode, Wrap> => {
  const branching = new Set<AnyNode>();
  const statements: { node: AnyNode; isBare: boolean; functions: readonly AnyNode[] }[] = [];
  fullAncestor(tree, (visited, _, path) => {
    const [node, ancestors] = [visited as AnyNode, path.slice(0, -1) as AnyNode[]];
    const parent = ancestors.at(-1) ?? tree;
    const isBare = isBareBody(node, parent);
    const functions = ancestors.filter(isFunction);
    if (BRANCHES.test(node.type)) for (const each of functions) branching.add(each);
    if (isBare || isListed(node, parent)) statements.push({ node, isBare, functions });
  });
  statements.sort((a, b) => a.node.start - b.node.start);
  const keys = keyStatements(statements, ({ node }) => node.loc?.start.line ?? 1);
  return new Map(
    [...keys]
      .filter(([{ functions }]) => functions.some((each) => branching.has(each)))
      .map(([{ isBare, node }, key]) => {
        const probe = `$$ran.$$record?.('${key}');`;
        return [node, { node, before: isBare ? `{${probe}` : probe, after: isBare ? '}' : '' }];
      }),
  );
};
