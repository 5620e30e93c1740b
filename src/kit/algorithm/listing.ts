import type { CharacterSpan } from '../../sim/changes/blank.ts';
import type { RuleId } from '../../sim/data/identifiers.ts';
import type { ParameterValue } from '../../sim/protocol/protocol-setup.ts';

/** A test of one parameter. A switch has the values `true` and `false`. */
export interface ParameterCondition {
  readonly parameter: string;
  readonly values: readonly string[];
  readonly isNegated: boolean;
}

/** An event that runs a block: `start`, a timer, a message type or `request`. */
export interface Trigger {
  readonly event: string;
  /** Limits the trigger to one state of the chart. */
  readonly role: string | null;
  /** Limits `request` to one kind of operation. */
  readonly operation: string | null;
}

/** The place of a blank's formula in the text of a line. */
export interface FormulaSlot extends CharacterSpan {
  /** The blank's ID. */
  readonly blank: string;
}

/** A line of pseudocode, or the heading of a block. */
export interface PseudocodeLine {
  /** Unique in the listing, and the same in every variant. */
  readonly id: string;
  /** Other IDs by which links name it. */
  readonly aliases: readonly string[];
  /** 0 for a heading, 1 for the lines directly under it. */
  readonly depth: number;
  readonly text: string;
  /** Its blanks, from left to right, if it has any. */
  readonly slots?: readonly FormulaSlot[];
  readonly comment: string | null;
  /** The IDs of the notes that a handler emits when it executes this line. */
  readonly notes: readonly string[];
  /** The rules that this line implements. */
  readonly rules: readonly RuleId[];
  /** The section of the paper. */
  readonly section: string | null;
  /** The line's own conditions and those of the lines that enclose it. */
  readonly conditions: readonly ParameterCondition[];
  /** The folded parts that it belongs to, outermost first. Empty for a line of the core. */
  readonly parts: readonly string[];
}

/** The first words of headings. */
export const BLOCK_KINDS = ['assume', 'durable', 'volatile', 'define', 'on', 'procedure'] as const;

/** A group of assumptions, variables or definitions, an event's handler, or a procedure. */
export interface PseudocodeBlock {
  readonly kind: (typeof BLOCK_KINDS)[number];
  readonly heading: PseudocodeLine;
  readonly triggers: readonly Trigger[];
  /** The heading's names for the fields of its message, where the code uses others. */
  readonly fields?: readonly { readonly name: string; readonly path: readonly string[] }[];
  readonly lines: readonly PseudocodeLine[];
}

/** A protocol's pseudocode. */
export type Listing = readonly PseudocodeBlock[];

const filterLines = (listing: Listing, keeps: (line: PseudocodeLine) => boolean): Listing =>
  listing
    .filter(({ heading }) => keeps(heading))
    .map((block) => ({ ...block, lines: block.lines.filter(keeps) }));

/** Returns the variant of a listing that these parameter values select. They must include the defaults. */
export const variantOf = (
  listing: Listing,
  parameters: Readonly<Record<string, ParameterValue>>,
): Listing =>
  filterLines(listing, ({ conditions }) =>
    conditions.every(
      ({ isNegated, parameter, values }) =>
        values.includes(String(parameters[parameter])) !== isNegated,
    ),
  );

/** Returns whether a line is shown when these parts are unfolded. */
export const isShown = ({ parts }: PseudocodeLine, unfolded: readonly string[]): boolean =>
  parts.every((part) => unfolded.includes(part));

/** Returns the core of a listing with the named parts unfolded. */
export const coreOf = (listing: Listing, unfolded: readonly string[] = []): Listing =>
  filterLines(listing, (line) => isShown(line, unfolded));

/** Returns the parts that these lines belong to, in order of first appearance. */
export const partsOf = (lines: readonly PseudocodeLine[]): readonly string[] => [
  ...new Set(lines.flatMap(({ parts }) => parts)),
];

/** Returns all lines, including headings. */
export const linesOf = (listing: Listing): readonly PseudocodeLine[] =>
  listing.flatMap(({ heading, lines }) => [heading, ...lines]);

/** Finds a line by its own ID, or by the ID of one of its notes, rules or blanks. */
export const findLine = (listing: Listing, id: string): PseudocodeLine | undefined => {
  const lines = linesOf(listing);
  return (
    lines.find((line) => line.id === id || line.aliases.includes(id)) ??
    lines.find(({ notes, rules }) => notes.includes(id) || rules.includes(id)) ??
    lines.find(({ slots }) => slots?.some(({ blank }) => blank === id))
  );
};
