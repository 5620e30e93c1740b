/*
 * Decides whether other code may change a member of an object or array literal. It follows the literal through every
 * constant, container and function that holds it. Any use that it does not understand counts as a change.
 */
import { memoize } from 'es-toolkit/function';
import {
  importedNameOf,
  initializerOf,
  isAssignedOrDeleted,
  isVariableRead,
  type NameBindings,
  namesDefinedIn,
  parametersOf,
} from './bindings.ts';
import {
  argumentsOf,
  childOf,
  closest,
  hasParseError,
  isFunction,
  keyNodeOf,
  literalKeyOf,
  type SyntaxTreeNode,
  siblingOf,
  unwrapSyntaxNode,
  wrappedExpressionOf,
} from './syntax.ts';

/** The special steps of a route, besides `.name`: any key or index, a function's result, and any route at all. */
const [ANY_KEY, RESULT, ANYWHERE] = ['*', '()', '**'];

/**
 * An expression whose value may contain the watched member of the literal. `route` is the path from that value to the
 * member, such as `['.idle', '.after']`, and its last step is the member itself.
 */
interface Holder {
  readonly node: SyntaxTreeNode;
  readonly route: readonly string[];
}

/** The holders that a value flows into next, or null if the watched member may be changed there. */
type Flow = readonly Holder[] | null;

/**
 * Limits on the number of holders followed, for one literal and for the whole file. Beyond them a literal counts as
 * changed, so that no file takes long to analyse.
 */
const MAX_HOLDERS = 500;
const MAX_HOLDERS_IN_FILE = 300_000;

const CHANGING_METHODS =
  /^\.(apply|bind|call|copyWithin|fill|pop|push|reverse|shift|sort|splice|unshift|__\w+__)$/;
const CALLBACK_METHODS = /^\.(every|filter|find\w*|flatMap|forEach|map|reduce\w*|some|toSorted)$/;
const XSTATE_METHODS = /^(createAction|createMachine|createStateConfig|extend|provide)$/;
/**
 * Global functions that never change their arguments. The result of one in `HOLDING_CALLS` may also contain a part of
 * an argument.
 */
const READING_CALLS =
  /^((console|JSON|Math)\.\w+|Array\.isArray|Object\.(keys|hasOwn)|String|Number)$/;
const HOLDING_CALLS = /^Object\.(entries|freeze|fromEntries|seal|values)$/;
/** The kinds of parent node that only read a value or discard it. */
const READERS =
  /^(Export\w+|ExpressionStatement|ImportGroup|Interpolation|UnaryExpression|\w+Type|(If|While|Switch|Do)Statement|ForInSpec)$/;

const stepOf = (key: SyntaxTreeNode | undefined): string => {
  const literal = literalKeyOf(key);
  return literal === null ? ANY_KEY : `.${literal}`;
};

const mayMatch = (one: string | undefined, other: string): boolean =>
  one === other || (one !== RESULT && (one === ANY_KEY || other === ANY_KEY));

const anywhereIn = (node: SyntaxTreeNode): Holder => ({ node, route: [ANYWHERE] });

/** Returns whether a holder's value may be the literal itself, rather than something that contains it. */
const mayBeLiteral = ({ route }: Holder): boolean => route.length === 1;

const join = (flows: readonly Flow[]): Flow =>
  flows.includes(null) ? null : flows.flatMap((each) => each ?? []);

/** Follows a value into the uses of a name, or of every name in a pattern. */
const intoTarget = (
  target: SyntaxTreeNode | undefined,
  { route }: Holder,
  bindings: NameBindings,
): Flow => {
  if (target === undefined || target.name === 'Spread') return null;
  if (target.name === 'VariableDefinition')
    return bindings.isConstant(target)
      ? bindings.usesOf(target).map((node) => ({ node, route }))
      : null;
  // Destructuring the literal itself only reads its members.
  if (route.length === 1 && route[0] !== ANYWHERE) return [];
  return namesDefinedIn(target).flatMap((each) => bindings.usesOf(each).map(anywhereIn));
};

/** Returns the function that an expression is, or that it names directly. */
const localFunctionOf = (given: SyntaxTreeNode, bindings: NameBindings): SyntaxTreeNode | null => {
  const node = unwrapSyntaxNode(given);
  const definition = isVariableRead(node) ? bindings.definitionOf(node) : null;
  if (definition === null) return isFunction(node) ? node : null;
  const value =
    definition.parent?.name === 'FunctionDeclaration'
      ? definition.parent
      : initializerOf(definition);
  return value && bindings.isConstant(definition) && isFunction(unwrapSyntaxNode(value))
    ? unwrapSyntaxNode(value)
    : null;
};

/** Returns whether a function uses `arguments`, through which it could reach a value without naming a parameter. */
const usesHiddenArguments = ({ text }: SyntaxTreeNode): boolean => /\barguments\b/.test(text);

const intoArgument = (holder: Holder, call: SyntaxTreeNode, bindings: NameBindings): Flow => {
  const [first] = call.parts;
  if (first === undefined || call.name !== 'CallExpression') return null;
  const callee = unwrapSyntaxNode(first);
  const isMethod = callee.name === 'MemberExpression';
  const owner = (isMethod && callee.parts[0]) || callee;
  const definition = isVariableRead(owner) ? bindings.definitionOf(owner) : null;
  const name = isMethod ? (callee.parts[1]?.text ?? '') : importedNameOf(definition);
  if (importedNameOf(definition) !== null || XSTATE_METHODS.test(name ?? ''))
    return name === 'defineProtocol' ? [] : [anywhereIn(call)];
  if (definition === null && READING_CALLS.test(callee.text)) return [];
  if (definition === null && HOLDING_CALLS.test(callee.text)) return [anywhereIn(call)];
  const local = localFunctionOf(callee, bindings);
  const given = argumentsOf(call);
  if (!local || usesHiddenArguments(local) || given.some((each) => each.name === 'Spread'))
    return null;
  const parameters = parametersOf(local).slice(0, given.indexOf(holder.node) + 1);
  return parameters.some((each) => each.name === 'Spread')
    ? null
    : intoTarget(parameters[given.indexOf(holder.node)], holder, bindings);
};

const intoCallback = (callback: SyntaxTreeNode | undefined, bindings: NameBindings): Flow => {
  const local = callback && localFunctionOf(callback, bindings);
  if (!local) return callback?.text === 'Boolean' ? [] : null;
  return parametersOf(local)
    .flatMap(namesDefinedIn)
    .flatMap((each) => bindings.usesOf(each).map(anywhereIn));
};

const intoMethod = (holder: Holder, step: string, call: SyntaxTreeNode, file: File): Flow => {
  const [first, second, ...rest] = holder.route;
  if (file.usesThis || step === ANY_KEY || first === RESULT) return null;
  if (CHANGING_METHODS.test(step)) return null;
  const isLiteral = mayBeLiteral(holder) && first !== ANYWHERE;
  const callback = CALLBACK_METHODS.test(step) ? argumentsOf(call)[0] : undefined;
  // A callback's third parameter is the array itself.
  const seesArray =
    callback && parametersOf(localFunctionOf(callback, file.bindings) ?? call).length > 2;
  if (isLiteral && !seesArray) return [];
  if (first !== ANYWHERE && first !== ANY_KEY)
    return first === step && second === RESULT ? [{ node: call, route: rest }] : [];
  return join([[anywhereIn(call)], callback ? intoCallback(callback, file.bindings) : []]);
};

const intoMember = (holder: Holder, member: SyntaxTreeNode, file: File): Flow => {
  const [first, ...rest] = holder.route;
  const step = stepOf(member.parts[1]);
  const call = closest(member.parent, (each) => wrappedExpressionOf(each) === undefined);
  if (call?.name === 'CallExpression') return intoMethod(holder, step, call, file);
  if (first !== ANYWHERE && !mayMatch(first, step)) return [];
  if (mayBeLiteral(holder) && isAssignedOrDeleted(member)) return null;
  if (first === ANYWHERE) return [anywhereIn(member)];
  return rest.length === 0 ? [] : [{ node: member, route: rest }];
};

/** Follows a value into the object or array that it is a member of, or is spread into. */
const intoContainer = ({ node, route }: Holder, container: SyntaxTreeNode, step: string): Flow => {
  if (siblingOf(node, -1)?.name !== 'Spread') return [{ node: container, route: [step, ...route] }];
  // A copy shares the literal's members, but a change of the copy is no change of the literal.
  return route.length === 1 && route[0] !== ANYWHERE ? [] : [{ node: container, route }];
};

const outOfFunction = ({ node, route }: Holder, file: File): Flow => {
  const callee = closest(node.parent, isFunction);
  if (callee === null || childOf(callee, 'get')) return null;
  const holder = { node: callee, route: [RESULT, ...route] };
  if (callee.name === 'Property' && callee.parent)
    return [{ node: callee.parent, route: [stepOf(keyNodeOf(callee)), ...holder.route] }];
  const name = childOf(callee, 'VariableDefinition');
  return join([
    name ? intoTarget(name, holder, file.bindings) : [],
    callee.name === 'FunctionDeclaration' ? [] : [holder],
  ]);
};

/** Given the value in a declaration, returns the name or pattern that it is assigned to. */
const targetOf = (value: SyntaxTreeNode): SyntaxTreeNode | undefined =>
  siblingOf(value, siblingOf(value, -2)?.name === 'TypeAnnotation' ? -3 : -2);

const intoParent = (holder: Holder, parent: SyntaxTreeNode, file: File): Flow => {
  const { node, route } = holder;
  switch (parent.name) {
    case 'MemberExpression':
      return parent.parts[0] === node ? intoMember(holder, parent, file) : [];
    case 'Property':
      return parent.parent && parent.parts.at(-1) === node
        ? intoContainer(holder, parent.parent, stepOf(keyNodeOf(parent)))
        : [];
    case 'ArrayExpression':
      return intoContainer(holder, parent, ANY_KEY);
    case 'VariableDeclaration':
      return intoTarget(targetOf(node), holder, file.bindings);
    case 'ForOfSpec':
      return intoTarget(
        targetOf(node),
        mayBeLiteral(holder) && route[0] !== ANYWHERE ? holder : anywhereIn(node),
        file.bindings,
      );
    case 'ArgList':
      return parent.parent && intoArgument(holder, parent.parent, file.bindings);
    case 'CallExpression':
      return [route[0] === RESULT ? { node: parent, route: route.slice(1) } : anywhereIn(parent)];
    case 'ReturnStatement':
    case 'ArrowFunction':
      return outOfFunction(holder, file);
    case 'AssignmentExpression':
      // The old value of the left side is dropped, except by an operator such as `??=`.
      return siblingOf(node)?.text === '=' ? [] : null;
    case 'BinaryExpression':
      return childOf(parent, 'LogicOp') ? [{ node: parent, route }] : [];
    case 'ConditionalExpression':
    case 'SequenceExpression':
      return [{ node: parent, route }];
    default:
      return READERS.test(parent.name) ? [] : null;
  }
};

/** What the search knows of a whole file. */
interface File {
  readonly bindings: NameBindings;
  /** True if the file uses `this` outside a class, so that any method of an object may change that object. */
  readonly usesThis: boolean;
}

const follow = (holder: Holder, file: File): Flow => {
  const { node, route } = holder;
  const { parent } = node;
  if (parent === null || hasParseError(parent)) return null;
  return wrappedExpressionOf(parent) === node
    ? [{ node: parent, route }]
    : intoParent(holder, parent, file);
};

const idOf = ({ node, route }: Holder): string =>
  JSON.stringify([node.from, node.to, node.name, route]);

/**
 * Returns a function that says whether other code may change a literal's member. For an array, pass null as the key.
 */
export const createMutationTest = (
  nodes: readonly SyntaxTreeNode[],
  bindings: NameBindings,
): ((literal: SyntaxTreeNode, key: string | null) => boolean) => {
  const isInMethod = (node: SyntaxTreeNode): boolean =>
    closest(node, (each) => isFunction(each) && each.name !== 'ArrowFunction')?.parent?.name !==
    'ClassBody';
  const file = {
    bindings,
    usesThis: nodes.some((each) => each.name === 'this' && isInMethod(each)),
  };
  let budget = MAX_HOLDERS_IN_FILE;
  const mayChange = (start: Holder): boolean => {
    const holders = new Map([[idOf(start), start]]);
    for (const holder of holders.values()) {
      const next = budget > 0 && holders.size <= MAX_HOLDERS ? follow(holder, file) : null;
      if (next === null) return true;
      budget -= 1 + next.length;
      for (const each of next) holders.set(idOf(each), each);
    }
    return false;
  };
  const cached = memoize(mayChange, { getCacheKey: idOf });
  return (node, key) => cached({ node, route: [key === null ? ANY_KEY : `.${key}`] });
};
