import {
  type Listing,
  linesOf,
  type PseudocodeBlock,
  type PseudocodeLine,
} from '../../kit/algorithm/listing.ts';
import { linesNestedIn } from '../algorithm/line-states.ts';

const CONDITION = /\b(if|unless|until|while|once|only)\b/;
const EXIT = /\b(return|deny|ignore|wait until)\b/;
const QUORUM = /\b(quorum|majority)\b/;
const COMPARISON = /[<>≤≥]|\b(quorum|majority|fewer|all|every)\b/;
const SENDING =
  /\b(?:send|resend|reply|broadcast|multicast|forward|enqueue|answers .* with) ([A-Z][\w-]+)/g;
/**
 * Matches the end of a pseudocode line whose nested lines are its body. Under any other line, nested lines continue its
 * sentence.
 */
const BODY_START = /\b(then|else|do)$/;

/** Returns whether a line only continues the statement on the line before it. */
const continues = (
  previous: PseudocodeLine | undefined,
  line: PseudocodeLine | undefined,
): boolean =>
  /( and| or|,)$/.test(previous?.text ?? '') || /^(and|or|but|then)\b|^do$/.test(line?.text ?? '');

/** Returns the condition or loop that directly encloses a line. For an `else`, that is its `if`. */
const parentOf = ({ lines }: PseudocodeBlock, line: PseudocodeLine): PseudocodeLine | undefined => {
  const depth = line.text.startsWith('else') ? line.depth : line.depth - 1;
  return lines.findLast((each, index) => index < lines.indexOf(line) && each.depth <= depth);
};

/** Returns whether a line tests a condition. */
export const isConditionLine = ({ text }: PseudocodeLine): boolean => CONDITION.test(text);

/** Returns whether a line can end its handler early, so that the later lines depend on it. */
export const isEarlyExitLine = (block: PseudocodeBlock, line: PseudocodeLine): boolean =>
  isConditionLine(line) &&
  [line, ...linesNestedIn(block, line)].some(({ text }) => EXIT.test(text));

const hasRule = ({ rules }: PseudocodeLine): boolean => rules.length > 0;

/**
 * If a line is a guard that implements one of the protocol's rules, returns it, and otherwise an empty list. The rule
 * may be attached to the guard itself, or to a definition, procedure or assignment that the guard tests. Such an
 * assignment is returned with the guard.
 */
const ruleGuardOf = (
  listing: Listing,
  block: PseudocodeBlock,
  line: PseudocodeLine,
): readonly PseudocodeLine[] => {
  if (!isConditionLine(line)) return [];
  const test = { ...line, text: line.text.split(' then')[0] ?? '' };
  const assignments = isEarlyExitLine(block, line)
    ? assignmentLinesUsedBy(block, line).filter(hasRule)
    : [];
  const sources = [
    line,
    ...assignments,
    ...definitionLinesUsedBy(listing, test),
    ...linesOf(proceduresCalledBy(listing, test)),
  ];
  return sources.some(hasRule) ? [line, ...assignments] : [];
};

/** Returns the lines of a block before one of them, the nearest first. */
export const linesBefore = (
  { lines }: PseudocodeBlock,
  line: PseudocodeLine,
): readonly PseudocodeLine[] => lines.slice(0, Math.max(0, lines.indexOf(line))).reverse();

/**
 * Returns a line together with the lines that it would be misleading without: the conditions around it, the rest of its
 * statement, and every earlier guard that implements a rule. For example, Raft's commit never appears without the test
 * of the entry's term.
 */
export const withEnclosingConditions = (
  listing: Listing,
  block: PseudocodeBlock,
  line: PseudocodeLine,
  isRelevant: (line: PseudocodeLine) => boolean,
): readonly PseudocodeLine[] => {
  const needed = new Set([line]);
  // A set's iterator also visits the items that are added meanwhile.
  for (const each of needed) {
    const index = block.lines.indexOf(each);
    if (index < 0) continue;
    const [previous, next] = [block.lines[index - 1], block.lines[index + 1]];
    const body = linesNestedIn(block, each).filter(isRelevant);
    const earlier = block.kind === 'define' ? [] : linesBefore(block, each).filter(isRelevant);
    const others = [
      parentOf(block, each),
      continues(previous, each) && previous,
      continues(each, next) && next,
      ...(BODY_START.test(each.text)
        ? body.slice(0, body.some((inner) => needed.has(inner)) ? 0 : 1)
        : body),
      // Without its `return`, a branch would seem to fall through.
      ...body.filter(({ depth, text }) => depth === each.depth + 1 && text === 'return'),
      ...earlier.flatMap((guard) => ruleGuardOf(listing, block, guard)).filter(isRelevant),
    ];
    for (const other of others) if (other) needed.add(other);
  }
  return [...needed];
};

const spaceWords = (text: string): string =>
  ` ${text
    .split(/[^\p{L}\d]+/u)
    .join(' ')
    .trim()} `;

const mentions = ({ text }: PseudocodeLine, name: string): boolean =>
  spaceWords(text).includes(spaceWords(name));

/** Returns the earlier lines of a block that assign a name which a line uses. */
export const assignmentLinesUsedBy = (
  block: PseudocodeBlock,
  line: PseudocodeLine,
): readonly PseudocodeLine[] =>
  linesBefore(block, line).filter(({ text }) =>
    [...text.matchAll(/(\p{L}+)(?:\[[^\]]*\])* :=/gu)].some(([, name = '']) =>
      mentions(line, name),
    ),
  );

/** Returns the lines under `define` that a line names, each with the lines nested in it. */
export const definitionLinesUsedBy = (
  listing: Listing,
  line: PseudocodeLine,
): readonly PseudocodeLine[] =>
  listing
    .filter(({ kind }) => kind === 'define')
    .flatMap((block) =>
      block.lines.flatMap((each) => {
        // The name is `ready` in `ready(u) = …`, and `silent` in `s is silent = …`. A lone letter is only notation.
        const name = /^(?:\w is )?([^=([,]{2,}?)(?:[([,][^=]*)? =/.exec(each.text)?.[1];
        // A function's name must be followed by a parenthesis, so that a definition of `has(v)` does not match the
        // English verb "has".
        const isCall = each.text.startsWith(`${name}(`);
        return each.depth === 1 &&
          name &&
          mentions(line, name) &&
          (!isCall || line.text.includes(`${name}(`))
          ? [each, ...linesNestedIn(block, each)]
          : [];
      }),
    );

/**
 * Returns the procedures that a line calls. A name after a word such as `force` is not a call: in `force commit(T)`,
 * `commit(T)` is a log record.
 */
export const proceduresCalledBy = (listing: Listing, line: PseudocodeLine): Listing => {
  const called = [...line.text.matchAll(/(\w+)\(/g)]
    .filter(({ index }) => !/\b(force|append|has|each|no) $/.test(line.text.slice(0, index)))
    .map(([, name]) => name);
  return listing.filter(
    ({ heading, kind }) =>
      kind === 'procedure' && heading !== line && called.includes(heading.text.split(/\W/)[1]),
  );
};

/** Returns whether a line is a condition or a loop that needs a quorum. */
export const isQuorumConditionLine = (line: PseudocodeLine): boolean =>
  QUORUM.test(line.text) && (isConditionLine(line) || BODY_START.test(line.text));

/**
 * Returns true if a line is a guard that decides whether a procedure with a rule runs, like the test for a snapshot's
 * first marker.
 */
export const lineTriggersRule = (listing: Listing, line: PseudocodeLine): boolean =>
  isConditionLine(line) && linesOf(proceduresCalledBy(listing, line)).some(hasRule);

/** Returns the name of the message that a line sends to a handler, if it sends one. */
export const messageNameSentToHandler = (
  { heading, kind }: PseudocodeBlock,
  { text }: PseudocodeLine,
): string | undefined =>
  [...text.matchAll(SENDING)]
    .map(([, name = '']) => name)
    .find((name) => kind === 'on' && heading.text.split(/[^\w-]/).includes(name));

/**
 * Returns the line beside which a note's values are shown. Usually that is `line`, but values such as `3 ≥ 3` cannot be
 * about `if chosen = none`, so they go beside the preceding exit that has a comparison.
 */
export const lineToShowValuesBeside = (
  block: PseudocodeBlock,
  line: PseudocodeLine,
  values: string,
): PseudocodeLine => {
  const isMisplaced =
    /^\d+ [<≥] \d+$/.test(values) && /^(if|else) /.test(line.text) && !COMPARISON.test(line.text);
  const exit = isMisplaced && linesBefore(block, line).find((each) => isEarlyExitLine(block, each));
  return exit && exit.notes.length > 0 && COMPARISON.test(exit.text) ? exit : line;
};

/** Returns the shortest chain of calls from one block to another, the innermost first. Empty if there is none. */
export const callChainBetweenBlocks = (
  listing: Listing,
  from: PseudocodeBlock,
  to: PseudocodeBlock,
): readonly PseudocodeLine[] => {
  const chains = new Map<PseudocodeBlock, readonly PseudocodeLine[]>([[from, []]]);
  for (const [{ lines }, chain] of chains)
    for (const procedure of lines.flatMap((line) => proceduresCalledBy(listing, line))) {
      // The record does not say which of several calls was made, so all of them count.
      const calls = lines.filter((line) => proceduresCalledBy(listing, line).includes(procedure));
      if (!chains.has(procedure)) chains.set(procedure, [...calls, ...chain]);
    }
  return chains.get(to) ?? [];
};
