/* Finds the expression that makes a value, and the property that makes a member, without running the code. */
import {
  importedNameOf,
  initializerOf,
  isVariableRead,
  type NameBindings,
  parametersOf,
  readBindings,
} from './bindings.ts';
import { createMutationTest } from './changes.ts';
import {
  argumentsOf,
  childOf,
  hasParseError,
  isComment,
  isFunction,
  keyNodeOf,
  literalKeyOf,
  returnedSyntaxNodesOf,
  type SyntaxTreeNode,
  siblingOf,
  unwrapSyntaxNode,
} from './syntax.ts';

/** An expression, with the arguments of the calls through which it was reached. */
export interface Value {
  readonly node: SyntaxTreeNode;
  /** The argument bound to each parameter, keyed by the parameter's definition. Null is an unknown argument. */
  readonly bound?: ReadonlyMap<SyntaxTreeNode, Value | null> | undefined;
  /** For a call of XState or the kit, the function's name: `setup`, or `.provide` for a method. */
  readonly callee?: string;
  /** If `callee` is a method, the object that it is called on. */
  readonly receiver?: Value;
}

/** A property or an item that may define a member. */
export interface PossibleMemberDefinition {
  readonly whole: SyntaxTreeNode;
  /** The member's value, or null for a getter or setter. */
  readonly value: Value | null;
  /** False if it depends on a condition, or if its key is unknown. */
  readonly isCertain: boolean;
}

/**
 * The members that may define a key, from the latest in the source back to the first that is certain. Null means code
 * that could not be analysed.
 */
export type MemberCandidates = readonly (PossibleMemberDefinition | null)[];

/** Limits on one search, so that recursive or very repetitive code cannot hang the page. */
const MAX_DEPTH = 100;
const MAX_STEPS = 2_000;
/** The total number of properties, items and other nodes that all searches in one file may read. */
const MAX_NODES_READ = 2_000_000;

/** The calls that return their argument. */
const IDENTITIES = /^(\.createStateConfig|\.createAction)$/;

/** Returns a sub-expression of a value, with the same bound arguments. Returns null for a spread or a missing node. */
export const subexpressionValueOf = (
  { bound }: Value,
  node: SyntaxTreeNode | undefined,
): Value | null => (node && node.name !== 'Spread' ? { node, bound } : null);

/** Returns an argument of a call. */
export const argumentOf = (call: Value, index: number): Value | null => {
  const given = argumentsOf(call.node).slice(0, index + 1);
  return given.some(({ name }) => name === 'Spread')
    ? null
    : subexpressionValueOf(call, given[index]);
};

/** Joins the candidates of several sources, such as spreads. The first source overrides the others. */
export const mergeMemberCandidates = <Source>(
  sources: readonly Source[],
  candidatesOf: (source: Source) => MemberCandidates,
): MemberCandidates => {
  const found: (PossibleMemberDefinition | null)[] = [];
  for (const source of sources) {
    found.push(...candidatesOf(source));
    if (found.at(-1)?.isCertain) break;
  }
  return found;
};

/** Returns the same candidates marked as uncertain, for use when they apply only under a condition. */
export const asConditionalCandidates = (candidates: MemberCandidates): MemberCandidates =>
  candidates.map((each) => each && { ...each, isCertain: false });

const valueOfProperty = (object: Value, property: SyntaxTreeNode): Value | null => {
  if (childOf(property, 'get') || childOf(property, 'set')) return null;
  return subexpressionValueOf(object, isFunction(property) ? property : property.parts.at(-1));
};

const enumMembersOf = (body: Value, key: string): MemberCandidates => {
  const whole = body.node.parts.find((each) => each.name === 'PropertyName' && each.text === key);
  const value = whole && siblingOf(whole)?.name === 'Equals' ? siblingOf(whole, 2) : undefined;
  return [whole ? { whole, value: subexpressionValueOf(body, value), isCertain: true } : null];
};

/**
 * Resolves expressions without running the code. It follows constants, members, spreads, computed keys and functions
 * with a single result.
 */
export class StaticValueResolver {
  readonly #bindings: NameBindings;
  readonly #mayChange: ReturnType<typeof createMutationTest>;
  #depth = 0;
  #steps = 0;
  #nodesRead = 0;

  constructor(nodes: readonly SyntaxTreeNode[]) {
    this.#bindings = readBindings(nodes);
    this.#mayChange = createMutationTest(nodes, this.#bindings);
  }

  /** Returns the literal, function or library call that makes a value, or null if that is unknown. */
  resolve(given: Value | null | undefined): Value | null {
    if (!given || given.callee) return given ?? null;
    const value = { ...given, node: unwrapSyntaxNode(given.node) };
    return this.#limited(null, () => {
      if (isVariableRead(value.node)) return this.#resolveName(value);
      if (value.node.name === 'MemberExpression') return this.#resolveMember(value);
      return value.node.name === 'CallExpression' ? this.#resolveCall(value) : value;
    });
  }

  /** Lists the candidates for a member of an object, an item of an array, or an operand of `and`. */
  membersOf(given: Value | null | undefined, key: string | number): MemberCandidates {
    return this.#limited([null], () => {
      const value = this.resolve(given);
      if (value === null) return [null];
      if (value.callee === 'and') return this.membersOf(argumentOf(value, 0), key);
      const branches = this.#branchesOf(value);
      if (branches)
        return asConditionalCandidates(branches.flatMap((each) => this.membersOf(each, key)));
      if (typeof key === 'string') return this.#propertiesOf(value, key);
      const items = this.itemsOf(value).slice(0, key + 1);
      const item = items.includes(null) ? null : items[key];
      return [item ? { whole: item.node, value: item, isCertain: true } : null];
    });
  }

  /** Lists the items of an array. A null in the list means any number of unknown items. */
  itemsOf(given: Value | null): readonly (Value | null)[] {
    return this.#limited([null], () => {
      const list = this.resolve(given);
      if (list?.node.name !== 'ArrayExpression' || !this.#isReliable(list.node, null))
        return [null];
      const { children, parts } = list.node;
      // A hole, as in `[a, , b]`, has an index but no node.
      const marks = children.filter((each) => !isComment(each) && each.name !== '[');
      if (marks.some(({ name }, index) => name === ',' && (marks[index - 1]?.name ?? ',') === ','))
        return [null];
      return parts.flatMap((item, index) => {
        if (item.name === 'Spread') return [];
        const value = subexpressionValueOf(list, item);
        return parts[index - 1]?.name === 'Spread' ? this.itemsOf(value) : [value];
      });
    });
  }

  #limited<Result>(unknown: Result, search: () => Result): Result {
    if (this.#depth === 0) this.#steps = 0;
    if (this.#depth >= MAX_DEPTH || ++this.#steps > MAX_STEPS) return unknown;
    if (++this.#nodesRead > MAX_NODES_READ) return unknown;
    this.#depth += 1;
    const result = search();
    this.#depth -= 1;
    return result;
  }

  #isReliable(literal: SyntaxTreeNode, key: string | null): boolean {
    this.#nodesRead += literal.parts.length;
    return !hasParseError(literal) && !this.#mayChange(literal, key);
  }

  /** Lists the values that `a ? b : c` or `a && b` may have, leaving out a false one. Null for any other expression. */
  #branchesOf(value: Value): readonly (Value | null)[] | null {
    const { name, parts } = value.node;
    if (name === 'ConditionalExpression')
      return [subexpressionValueOf(value, parts[2]), subexpressionValueOf(value, parts[4])];
    if (name === 'BinaryExpression' && parts[1]?.text === '&&')
      return [subexpressionValueOf(value, parts[2])];
    return name === 'null' ? [] : null;
  }

  #propertiesOf(object: Value, key: string): MemberCandidates {
    const { node } = object;
    if (node.name === 'EnumBody') return enumMembersOf(object, key);
    if (node.name !== 'ObjectExpression' || !this.#isReliable(node, key)) return [null];
    return mergeMemberCandidates(node.parts.toReversed(), (whole) => {
      if (hasParseError(whole)) return [null];
      if (childOf(whole, 'Spread'))
        return this.membersOf(subexpressionValueOf(object, whole.parts[1]), key);
      const name = this.#keyOf(object, whole, keyNodeOf(whole));
      if (name !== null && name !== key) return [];
      return [{ whole, value: valueOfProperty(object, whole), isCertain: name !== null }];
    });
  }

  /** Returns the key of a property or of a member expression. */
  #keyOf(outer: Value, owner: SyntaxTreeNode, key: SyntaxTreeNode | undefined): string | null {
    return literalKeyOf(
      childOf(owner, '[') ? this.resolve(subexpressionValueOf(outer, key))?.node : key,
    );
  }

  #resolveName(use: Value): Value | null {
    const definition = this.#bindings.definitionOf(use.node);
    if (!definition?.parent || !this.#bindings.isConstant(definition)) return null;
    if (use.bound?.has(definition)) return this.resolve(use.bound.get(definition));
    if (importedNameOf(definition) !== null) return { node: definition };
    const { parent } = definition;
    if (parent.name === 'FunctionDeclaration') return subexpressionValueOf(use, parent);
    return this.resolve(
      subexpressionValueOf(use, childOf(parent, 'EnumBody') ?? initializerOf(definition)),
    );
  }

  #resolveMember(member: Value): Value | null {
    const [object, property] = member.node.parts;
    const key = this.#keyOf(member, member.node, property);
    const owner = this.resolve(subexpressionValueOf(member, object));
    if (key === null || owner === null) return null;
    const isIndex = owner.node.name === 'ArrayExpression' && /^\d+$/.test(key);
    const [found] = this.membersOf(owner, isIndex ? Number(key) : key);
    return found?.isCertain ? this.resolve(found.value) : null;
  }

  #resolveCall(call: Value): Value | null {
    const [first] = call.node.parts;
    const target = first && unwrapSyntaxNode(first);
    if (target?.name === 'MemberExpression') {
      const [object, property] = target.parts;
      if (object && target.text === 'Object.freeze' && !this.#bindings.definitionOf(object))
        return this.resolve(argumentOf(call, 0));
      const receiver = this.resolve(subexpressionValueOf(call, object));
      const name = this.#keyOf(call, target, property);
      if (name && importedNameOf(receiver?.node ?? null) === '*') return { ...call, callee: name };
      if (receiver?.callee)
        return IDENTITIES.test(`.${name}`)
          ? this.resolve(argumentOf(call, 0))
          : { ...call, callee: `.${name}`, receiver };
    }
    const callee = this.resolve(subexpressionValueOf(call, target));
    const imported = importedNameOf(callee?.node ?? null);
    return imported ? { ...call, callee: imported } : callee && this.#resolveResult(callee, call);
  }

  #resolveResult(callee: Value, call: Value): Value | null {
    const { node } = callee;
    this.#nodesRead += node.text.length;
    const [result, second] =
      isFunction(node) && !childOf(node, 'Star') ? returnedSyntaxNodesOf(node) : [];
    if (result === undefined || second !== undefined) return null;
    const bound = new Map(callee.bound);
    const parameters = parametersOf(node);
    for (const [index, parameter] of parameters.entries()) {
      // A rest parameter or one with a default is bound as unknown. The first is not a single argument, and the default
      // may replace the argument.
      const isPlain =
        parameters[index - 1]?.name !== 'Spread' &&
        ![1, 2].some((offset) => siblingOf(parameter, offset)?.name === 'Equals');
      bound.set(parameter, isPlain ? argumentOf(call, index) : null);
    }
    return this.resolve({ node: result, bound });
  }
}
