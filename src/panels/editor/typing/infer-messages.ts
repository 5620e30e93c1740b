/* Infers a protocol's messages and timers. Where the source may not show every name, the type accepts any. */
import { difference, intersection, uniq } from 'es-toolkit/array';
import { isNotNil } from 'es-toolkit/predicate';
import ts from 'typescript-5';
import { correctSpelling, withoutLongerOrShorterNames } from './spelling.ts';
import {
  hasSpreadOrComputedKey,
  isCallOf,
  listReadFields,
  nameOf,
  objectLiteralKeysOf,
  objectLiteralValueAt,
  type SyntaxNodes,
  unwrapExpression,
} from './syntax.ts';

const ANY_FIELD = '[field: string]: any';

/** The kit declares these events. */
const BUILT_IN_EVENTS = ['request', 'reply', 'processEvent', 'peersChanged', 'behaviourSet'];

/** An object with a `type` under one of these keys names a guard or an action, and is no message. */
const REFERENCE_KEYS = ['guard', 'actions', 'entry', 'exit'];

const isMessage = (literal: ts.ObjectLiteralExpression): boolean => {
  const owner = ts.isArrayLiteralExpression(literal.parent)
    ? literal.parent.parent
    : literal.parent;
  const key = ts.isPropertyAssignment(owner) ? nameOf(owner.name) : undefined;
  const isStateNode =
    objectLiteralValueAt(literal, 'states') !== undefined ||
    (key !== undefined &&
      ['final', 'history'].includes(nameOf(objectLiteralValueAt(literal, 'type')) ?? ''));
  return (
    objectLiteralValueAt(literal, 'type') !== undefined &&
    !isStateNode &&
    !REFERENCE_KEYS.includes(key ?? '')
  );
};

/** Returns the text of a string, or of a constant that holds one. */
const textOf = (nodes: SyntaxNodes, value: ts.Node | undefined): string | undefined => {
  if (value === undefined || ts.isStringLiteralLike(value)) return value?.text;
  const [only, other] = nodes.filter(
    (node) =>
      (ts.isVariableDeclaration(node) || ts.isParameter(node) || ts.isBindingElement(node)) &&
      nameOf(node.name) === value.getText(),
  );
  const isConstant =
    only && !other && ts.isVariableDeclaration(only) && only.parent.flags & ts.NodeFlags.Const;
  const text = isConstant && only.initializer && unwrapExpression(only.initializer);
  return text && ts.isStringLiteralLike(text) ? text.text : undefined;
};

/** Returns whether a message may have fields that its literal does not show. */
const mayGrow = (literal: ts.ObjectLiteralExpression): boolean =>
  hasSpreadOrComputedKey(literal) ||
  isCallOf(literal.parent, 'assign') ||
  ts.isVariableDeclaration(literal.parent);

/** Lists the events that some tables of transitions or handlers accept, apart from wildcards. */
const listHandled = (
  nodes: SyntaxNodes,
  tables: readonly (ts.Node | undefined)[],
): readonly string[] =>
  tables
    .flatMap((table) => (table && ts.isObjectLiteralExpression(table) ? table.properties : []))
    .flatMap(
      ({ name }) =>
        (name && ts.isComputedPropertyName(name) ? textOf(nodes, name.expression) : nameOf(name)) ??
        [],
    )
    .filter((type) => !type.includes('*'));

/**
 * Returns the names of the events that are sent or handled. A name that is only sent or only handled may be a typo, and
 * is corrected to a similar name if there is one. If one spelling is sent and another is handled, the sent one is taken
 * as correct.
 */
const matchEvents = (sent: readonly string[], handled: readonly string[]): readonly string[] => {
  const matched = sent.filter((type) => handled.includes(type));
  const unhandled = difference(sent, handled).map((type) =>
    correctSpelling(type, withoutLongerOrShorterNames(type, matched)),
  );
  // A name in capitals is not corrected to the built-in `request`, because an application's machine often has a
  // `REQUEST` of its own.
  const builtIn = (type: string) => (type === type.toUpperCase() ? [] : ['request']);
  const unsent = difference(handled, sent).map((type) =>
    correctSpelling(type, [
      ...unhandled,
      ...builtIn(type),
      ...withoutLongerOrShorterNames(type, matched),
    ]),
  );
  return difference(uniq([...matched, ...unhandled, ...unsent]), BUILT_IN_EVENTS);
};

const unionOf = (members: readonly string[]): string => members.join(' | ') || 'never';

/**
 * Returns the types of the messages and of the timers' names.
 * @param tables the objects whose keys are events: each `on` of a machine, or the handlers of each role
 */
export const inferMessageTypes = (
  nodes: SyntaxNodes,
  tables: readonly (ts.Node | undefined)[],
  stateFields: readonly string[],
): { readonly message: string; readonly timer: string } => {
  const literals = nodes.filter(ts.isObjectLiteralExpression);
  const messages = literals.filter(isMessage);
  const typeOf = (message: ts.Node) => textOf(nodes, objectLiteralValueAt(message, 'type'));
  const sent = messages.map(typeOf);
  if (!sent.every(isNotNil)) return { message: `{ type: string; ${ANY_FIELD} }`, timer: 'string' };
  const timers = nodes.flatMap((node) =>
    isCallOf(node, 'setTimer', 'cancelTimer') ? [textOf(nodes, node.arguments[0])] : [],
  );
  const events = matchEvents([...sent, ...timers.filter(isNotNil)], listHandled(nodes, tables));
  // A forwarded copy, such as `{ ...message, hops: 1 }`, can be of any type.
  const forwarded = literals.filter(
    (each) => hasSpreadOrComputedKey(each) && !isMessage(each) && ts.isCallExpression(each.parent),
  );
  const read = listReadFields(nodes);
  const known = intersection([...stateFields, ...messages.flatMap(objectLiteralKeysOf)], read);
  const declare = (type: string): string => {
    const own = messages.filter((each) => typeOf(each) === type);
    const keys = [...own, ...forwarded]
      .flatMap(objectLiteralKeysOf)
      .filter((name) => name !== 'type');
    const fields = keys.map((name) =>
      read.includes(name) || stateFields.includes(name)
        ? name
        : correctSpelling(name, withoutLongerOrShorterNames(name, known)),
    );
    // An event that no server sends may come from outside, with any fields.
    const rest = own.length === 0 || own.some(mayGrow) ? ANY_FIELD : '';
    const members = uniq(fields).map((name) => `${JSON.stringify(name)}?: any;`);
    return `{ type: ${JSON.stringify(type)}; ${members.join(' ')} ${rest} }`;
  };
  const timerNames = timers.every(isNotNil) ? intersection(events, timers) : null;
  const types = events.filter((type) => sent.includes(type) || !timerNames?.includes(type));
  return {
    message: unionOf(types.map(declare)),
    timer: timerNames ? unionOf(timerNames.map((name) => JSON.stringify(name))) : 'string',
  };
};
