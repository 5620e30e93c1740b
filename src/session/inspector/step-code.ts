import { nameFields } from '../../kit/algorithm/fields.ts';
import {
  type ExecutedLine,
  type ExecutedPseudocode,
  executionOf,
  handlerOf,
  handles,
  triggerOf,
} from '../../kit/algorithm/follow.ts';
import { isSwitchedOff } from '../../kit/algorithm/format.ts';
import {
  isShown,
  type Listing,
  linesOf,
  type PseudocodeBlock,
  type PseudocodeLine,
  partsOf,
} from '../../kit/algorithm/listing.ts';
import { formatTime } from '../../kit/presentation/words.ts';
import type { RuleId } from '../../sim/data/identifiers.ts';
import type { WireMessage } from '../../sim/machine/effect.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { linesNestedIn } from '../algorithm/line-states.ts';
import {
  assignmentLinesUsedBy,
  callChainBetweenBlocks,
  definitionLinesUsedBy,
  isConditionLine,
  isEarlyExitLine,
  isQuorumConditionLine,
  linesBefore,
  lineToShowValuesBeside,
  lineTriggersRule,
  messageNameSentToHandler,
  proceduresCalledBy,
  withEnclosingConditions,
} from './line-context.ts';

/** A line of pseudocode that is shown for a step. */
export interface StepPseudocodeLine {
  readonly line: PseudocodeLine;
  /**
   * True if a note that the step emitted proves that it reached this line. The line's condition may still have been
   * false.
   */
  readonly isReached: boolean;
  readonly isOff: boolean;
  readonly values: string;
  /**
   * The line's priority when there is not room for every line, from 0 for the most important. Lines with the same rank
   * appear together.
   */
  readonly rank: number;
}

/** The pseudocode of one step, in reading order. */
export interface StepPseudocode {
  readonly lines: readonly StepPseudocodeLine[];
  readonly deciding: PseudocodeLine;
  /**
   * The highest rank among the lines of the blocks that ran. Higher ranks add optional parts, and the definitions and
   * procedures that those blocks name.
   */
  readonly reasonRank: number;
  /** The name of a message that the server sent to itself and handled in the same step, if any. */
  readonly localMessage: string | undefined;
}

/**
 * The lines that a step's record identifies: the line that decided it, the lines with its notes, and the lines that
 * sent its messages.
 */
interface KeyLines {
  readonly deciding: PseudocodeLine;
  readonly noted: readonly PseudocodeLine[];
  readonly sends: readonly PseudocodeLine[];
}

interface Options {
  readonly rulesOff?: readonly RuleId[] | undefined;
  /** The names of the handlers' parameters that are formatted as times. */
  readonly times?: readonly string[];
}

/** Formats the numbers and flags that a message gives to its handler's parameters: `match = 2`. */
const formatArguments = (
  handler: PseudocodeBlock,
  message: WireMessage,
  times: readonly string[],
): string => {
  const fields = nameFields(message, handler);
  const names = /\((.*?)\)/.exec(handler.heading.text)?.[1]?.split(', ') ?? [];
  return names
    .flatMap((name) => {
      const { value } = fields.find((each) => each.name === name) ?? {};
      if (typeof value !== 'boolean' && !Number.isInteger(value)) return [];
      return `${name}\u00a0=\u00a0${times.includes(name) ? formatTime(Number(value)) : value}`;
    })
    .join(', ');
};

/**
 * Returns true if a note matches exactly one line, since a note that matches two proves neither. The event's own
 * handlers are searched first, as in `executionOf`.
 */
const isUnambiguous = (listing: Listing, handlers: Listing, { note }: ExecutedLine): boolean =>
  [handlers, listing.filter(({ kind }) => kind !== 'on'), listing]
    .map((blocks) => linesOf(blocks).filter(({ notes }) => notes.includes(note.id ?? '')).length)
    .find((count) => count > 0) === 1;

const findDeciding = (lines: readonly ExecutedLine[]): PseudocodeLine | undefined =>
  (
    lines.findLast(({ note }) => note.important) ??
    lines.findLast(({ note }) => note.text) ??
    lines.findLast(({ note }) => note.values) ??
    lines.at(-1)
  )?.line;

/**
 * Finds the line that sent each type of message in a step. If several lines could have, it prefers a line with a note,
 * and then a line after the deciding line.
 */
const findSends = (
  listing: Listing,
  { effects }: EventRecord,
  { blocks, lines }: ExecutedPseudocode,
  deciding: PseudocodeLine,
): readonly PseudocodeLine[] => {
  const ran = linesOf(blocks);
  const own = [...lines.map(({ line }) => line), ...ran.slice(ran.indexOf(deciding)), ...ran];
  const candidates = [...own, ...linesOf(own.flatMap((line) => proceduresCalledBy(listing, line)))];
  const receivers = new Set(
    effects.flatMap(
      (each) => (each.kind === 'send' && handlerOf(listing, each.message, null)) || [],
    ),
  );
  return [...receivers].flatMap((handler) => {
    const sends = (line: PseudocodeLine) => messageNameSentToHandler(handler, line);
    // Fall back to the only procedure that sends this message. A channel's procedure also describes its receiver's
    // answer, although no handler calls it for that.
    const others = linesOf(listing.filter(({ kind }) => kind === 'procedure')).filter(sends);
    return candidates.find(sends) ?? (others.length === 1 ? others : []);
  });
};

/** Ranks the lines of the blocks that ran, and the definitions and procedures that they name. */
const rankLines = (
  listing: Listing,
  [entry, ...others]: readonly [PseudocodeBlock, ...PseudocodeBlock[]],
  { deciding, noted, sends }: KeyLines,
  rulesOff: readonly RuleId[],
) => {
  const blockOf = (line: PseudocodeLine): PseudocodeBlock =>
    listing.find(({ heading, lines }) => heading === line || lines.includes(line)) ?? entry;
  const unfolded = partsOf([entry.heading, ...noted]);
  const isRelevant = (line: PseudocodeLine): boolean =>
    isShown(line, [...unfolded, ...blockOf(line).heading.parts]) || isSwitchedOff(line, rulesOff);
  const ranks = new Map<PseudocodeLine, number>();
  let lastRank = -1;
  const add = (lines: readonly PseudocodeLine[]): void => {
    for (const line of lines) {
      if (ranks.has(line)) continue;
      lastRank += 1;
      const block = blockOf(line);
      // The first handler's heading gets a later rank, because the card's own heading already names the event.
      const headings = block === entry ? [] : [block.heading];
      for (const each of [
        ...headings,
        ...withEnclosingConditions(listing, block, line, isRelevant),
      ])
        if (!ranks.has(each)) ranks.set(each, lastRank);
    }
  };
  const defined = (lines: readonly PseudocodeLine[]) =>
    lines.flatMap((line) => definitionLinesUsedBy(listing, line));
  const called = (lines: readonly PseudocodeLine[]) =>
    lines.flatMap((line) => proceduresCalledBy(listing, line)).flatMap((block) => block.lines);
  const main = blockOf(deciding);
  const isHeading = deciding === main.heading;
  add([(isHeading && main.lines.find(isRelevant)) || deciding]);
  if (isHeading) ranks.set(deciding, 0);
  const exitsBefore = (line: PseudocodeLine) =>
    linesBefore(blockOf(line), line).filter((each) => isEarlyExitLine(blockOf(line), each));
  const addCore = (...groups: readonly (readonly PseudocodeLine[])[]): void =>
    add(groups.flat().filter(isRelevant));
  // Include earlier exits that have a note, such as the wait for a quorum, because the protocol means to teach those.
  const taught = exitsBefore(deciding).filter(({ notes }) => notes.length > 0);
  addCore(taught, callChainBetweenBlocks(listing, entry, main));
  const path = [...ranks.keys()].filter(({ depth }) => depth > 0);
  const earlier = [...path, ...noted].flatMap((line) => linesBefore(blockOf(line), line));
  const withCalls = (line: PseudocodeLine) => [
    ...callChainBetweenBlocks(listing, entry, blockOf(line)),
    line,
  ];
  addCore(
    earlier.filter(isQuorumConditionLine),
    taught.flatMap((line) => assignmentLinesUsedBy(main, line)),
    defined(path.filter(isConditionLine)).filter(({ rules }) => rules.length > 0),
  );
  add(sends.flatMap(withCalls));
  addCore([entry.heading], assignmentLinesUsedBy(main, deciding), isHeading ? main.lines : []);
  // A step without a note may only have counted a vote, so show the quorum test in the procedure that it calls.
  addCore(
    isHeading ? called(path).filter(isQuorumConditionLine) : [],
    earlier.filter((line) => lineTriggersRule(listing, line)),
  );
  addCore(
    defined(path.filter(isConditionLine)),
    noted,
    path.flatMap(exitsBefore),
    linesNestedIn(main, deciding),
  );
  addCore(defined([...ranks.keys()].filter(isConditionLine)));
  const ran = linesOf([main, entry, ...others]);
  // Include lines that depend on a setting. They may have run, although their part is collapsed in the Algorithm tab.
  add(ran.filter((line) => isRelevant(line) || line.conditions.length > 0));
  const reasonRank = lastRank;
  const core = ran.filter(isRelevant);
  addCore(defined(path), called(path), defined(core));
  add(ran);
  addCore(called(core));
  const callers = (block: PseudocodeBlock) =>
    callChainBetweenBlocks(listing, entry, block)
      .filter((line) => ranks.has(line))
      .map(blockOf)
      .reverse();
  const blocks = [
    ...new Set([
      entry,
      ...others.flatMap((block) => [...callers(block), block]),
      ...[...ranks.keys()].map(blockOf),
    ]),
  ];
  // Give every line of a procedure a rank, so that a line for which there is no room leaves a visible gap.
  const code = blocks.filter(({ kind }) => kind !== 'define');
  add(linesOf(code));
  return { ranks, reasonRank, blocks: [...new Set([...code, ...blocks])] };
};

/**
 * Returns the pseudocode of a step, or null if no handler ran. The pseudocode is not evaluated: the highlighted lines
 * and the values come from the step's record.
 */
export const stepPseudocodeOf = (
  listing: Listing,
  record: EventRecord,
  { rulesOff = [], times = [] }: Options = {},
): StepPseudocode | null => {
  const [execution, trigger] = [executionOf(listing, record), triggerOf(record)];
  const [entry, ...others] = execution?.blocks ?? [];
  if (!execution || !trigger || !entry) return null;
  const handlers = listing.filter((block) => handles(block, trigger));
  const reached = execution.lines.filter((each) => isUnambiguous(listing, handlers, each));
  const deciding = findDeciding(reached) ?? entry.heading;
  const noted = execution.lines.map(({ line }) => line);
  const { blocks, ranks, reasonRank } = rankLines(
    listing,
    [entry, ...others],
    { deciding, noted, sends: findSends(listing, record, execution, deciding) },
    rulesOff,
  );
  const given =
    record.kind === 'deliver' && handlers.includes(entry)
      ? formatArguments(entry, record.message.message, times)
      : '';
  const valuesByLine = new Map([[entry.heading, given]]);
  for (const { line, note } of reached) {
    const block = blocks.find((each) => each.lines.includes(line)) ?? entry;
    if (note.values && !isSwitchedOff(line, rulesOff))
      valuesByLine.set(lineToShowValuesBeside(block, line, note.values), note.values);
  }
  const lines = linesOf(blocks).flatMap((line): StepPseudocodeLine[] => {
    const rank = ranks.get(line);
    if (rank === undefined) return [];
    const isOff = isSwitchedOff(line, rulesOff);
    const isReached = !isOff && reached.some((each) => each.line === line);
    return [{ line, isOff, isReached, rank, values: valuesByLine.get(line) ?? '' }];
  });
  const [localMessage] = others.flatMap((block) =>
    reached.flatMap(({ line }) => messageNameSentToHandler(block, line) ?? []),
  );
  return { deciding, lines, localMessage, reasonRank };
};
