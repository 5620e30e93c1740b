import { uniqBy } from 'es-toolkit/array';
import ts from 'typescript-5';
import type { CodeProblem } from '../../../session/user-protocol/code-problem.ts';
import type { AnnotatedSource } from './annotate.ts';
import {
  descendantsOf,
  objectLiteralValueAt,
  returnedExpressionsOf,
  syntaxNodeAt,
} from './syntax.ts';
import { findUnknownNames } from './unknown-names.ts';

/** A type error, with a short sentence for a list and the full message for its range of the source. */
export interface TypeProblem extends CodeProblem {
  readonly line: number;
  readonly from: number;
  readonly to: number;
  readonly message: string;
  /** True if the error is about an unknown name: a field, key or string literal that no member of its type has. */
  readonly isAboutName: boolean;
}

/** TypeScript's codes for the errors that do not depend on an inferred type. */
const CERTAIN_ERRORS = Object.values({
  unknownVariable: [2304, 2552, 18004],
  unknownImport: [2305, 2724, 2307],
  declaredTwice: [2451, 1117],
  usedTooEarly: [2448],
  readOnly: [2540, 2588, 2632],
}).flat();

/** Matches the errors of a forgotten `return`: in a guard or an invariant, or before an object. */
const NO_RETURN = /^(Type 'void' is not assignable to type 'boolean'|Unused label)/;

/** Returns the last message in a chain, which is the most specific. */
const causeOf = (text: string | ts.DiagnosticMessageChain): string => {
  if (typeof text === 'string') return text;
  const next = text.next?.at(-1);
  return next ? causeOf(next) : text.messageText;
};

/**
 * Returns a one-sentence summary of a diagnostic. A field that only some members of a union have gets its own wording,
 * because TypeScript would spell out a whole member, which takes several lines for an event.
 */
const summarise = ({ code, messageText }: ts.Diagnostic): string => {
  const cause = causeOf(messageText);
  const [, field] = /^Property '(\w+)' does not exist/.exec(cause) ?? [];
  return field && code === 2339 && typeof messageText !== 'string'
    ? `Not every member of this union has the field "${field}". Test its "type" or "kind" first.`
    : cause;
};

/**
 * TypeScript reports an error in a transition at its event's key. Given that key, returns the guard under it that
 * returns nothing, if any.
 */
const findEmptyGuard = (key: ts.Node): ts.Node | undefined =>
  descendantsOf(ts.isPropertyAssignment(key.parent ?? key) ? key.parent : key)
    .flatMap((node) => objectLiteralValueAt(node, 'guard') ?? [])
    .find((guard) => ts.isFunctionLike(guard) && returnedExpressionsOf(guard).length === 0);

/**
 * Lists the errors in a file, in source order. If its types were inferred, they are reliable only for names, so other
 * errors that depend on those types are left out.
 */
export const findTypeErrors = (
  service: ts.LanguageService,
  fileName: string,
  source: string,
  { isInferred, toSource }: AnnotatedSource,
): readonly TypeProblem[] => {
  const problemAt = (start: number, end: number, sentence: string) => {
    const [from, to] = [toSource(start), toSource(end)];
    return { from, to, line: source.slice(0, from).split('\n').length, sentence };
  };
  const toProblem = (diagnostic: ts.Diagnostic): TypeProblem => {
    const { length = 0, messageText, start = 0 } = diagnostic;
    const message = ts.flattenDiagnosticMessageText(messageText, '\n');
    return {
      ...problemAt(start, start + length, summarise(diagnostic)),
      message,
      isAboutName: false,
    };
  };
  const nameNode = (node: ts.Node, sentence: string, isAboutName: boolean): TypeProblem => ({
    ...problemAt(node.getStart(), node.end, sentence),
    message: sentence,
    isAboutName,
  });
  const syntactic = service.getSyntacticDiagnostics(fileName);
  const checker = service.getProgram()?.getTypeChecker();
  if (syntactic.length > 0 || checker === undefined) return syntactic.map(toProblem);
  const problems = service.getSemanticDiagnostics(fileName).flatMap((diagnostic) => {
    const { code, file, length = 0, messageText, start = 0 } = diagnostic;
    if (file === undefined) return [];
    const node = syntaxNodeAt(file, start, start + length);
    const names = findUnknownNames(checker, code, node);
    if (names.length > 0) return names.map((name) => nameNode(name.node, name.sentence, true));
    if (NO_RETURN.test(causeOf(messageText)))
      return [nameNode(findEmptyGuard(node) ?? node, 'A "return" is missing here.', false)];
    return !isInferred || CERTAIN_ERRORS.includes(code) ? [toProblem(diagnostic)] : [];
  });
  return uniqBy(problems, ({ from, sentence }) => `${from} ${sentence}`).sort(
    (one, other) => one.from - other.from,
  );
};
