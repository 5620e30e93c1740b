import { isNotation } from '../../../check/notation/is-notation.ts';
import { findHistoryTable, timingClauses } from '../../../check/notation/read-notation.ts';
import { splitHistories } from '../../../check/notation/sections.ts';
import { attempt, BadInput } from '../../../check/recorded/located.ts';
import { type HistoryRead, readHistory } from '../../../check/recorded/read-history.ts';
import {
  findScheduleTables,
  isSchedule,
  readSchedules,
  type ScheduleRead,
} from '../../../check/schedules/read-schedule.ts';
import { separationNotes } from '../../../check/schedules/sites.ts';
import { requireOneVerdict } from '../../../check/schedules/two-readings.ts';
import { BadCell } from '../../../check/tables/cell.ts';
import type { TableCorrections, TypedTable } from '../../../check/tables/table.ts';
import { formatCount, formatInteger } from '../../../kit/presentation/words.ts';
import { capitalised } from '../../../scenario/wording.ts';
import { MAX_TYPED_CHARACTERS } from './recorded-store.ts';

/**
 * An explanation of how a typed text was parsed: `sentences` say how it was read, and `ignored` says what was left out.
 */
interface Account {
  readonly sentences: readonly string[];
  readonly ignored: readonly string[];
}

/** The histories or schedules in a typed text, or its first mistake. */
export type ParsedUserText =
  | (Account & {
      readonly kind: 'history';
      readonly reads: readonly (HistoryRead & { readonly label: string })[];
    })
  | (Account & { readonly kind: 'schedule'; readonly reads: readonly ScheduleRead[] })
  | { readonly kind: 'problem'; readonly sentence: string; readonly cell?: BadCell };

type Clauses = Pick<ScheduleRead, 'ignored' | 'label' | 'notes'>;

const clausesOf = ({
  history,
  implied,
  label,
  notRead,
}: HistoryRead & { readonly label: string }): Clauses => ({
  label,
  notes: [
    ...(implied
      ? [timingClauses[implied.timing], ...implied.notes]
      : [`this is a recording of ${formatCount(history.length, 'operation')}`]),
    ...(implied?.initial ? [`registers start at ${implied.initial}`] : []),
  ],
  ignored: [
    ...notRead.map(
      ({ lines, reason }) =>
        `${lines.length === 1 ? `line ${lines[0]} is` : `lines ${lines.join(', ')} are`} not read: ${reason}`,
    ),
    ...(implied?.ignored ?? []),
  ],
});

/**
 * Turns a clause into a sentence. A clause that starts with a register's name is not capitalised, since that would
 * change the name.
 */
const toSentence = (clause: string): string =>
  `${/^\S+ (?:starts at|and) /.test(clause) ? clause : capitalised(clause)}.`;

/**
 * Merges the notes on all of a text's histories or schedules. A note that applies to only some of them is prefixed with
 * the label of each.
 */
const accountOf = (parts: readonly Clauses[]): Account => {
  const notes = parts.flatMap(({ label, notes }) =>
    notes.map((note) =>
      parts.every((part) => part.notes.includes(note)) ? note : `${label}: ${note}`,
    ),
  );
  return {
    sentences: [...new Set(notes)].map(toSentence),
    ignored: parts.flatMap(({ ignored }) => ignored).map(toSentence),
  };
};

/** Returns the table in a typed text, if any. If there are several, returns the one that contains `line`. */
export const findTableInUserText = (
  text: string,
  isForSchedules: boolean,
  corrections: TableCorrections = {},
  line = 0,
): { readonly table: TypedTable | null; readonly isSchedule: boolean } => {
  if (text.length > MAX_TYPED_CHARACTERS) return { table: null, isSchedule: false };
  const hasSchedules = isForSchedules || isSchedule(text, corrections);
  const tables =
    attempt(() =>
      hasSchedules
        ? findScheduleTables(text, corrections)
        : splitHistories(text).flatMap(
            (each) => (isNotation(each.text) && findHistoryTable(each.text, corrections)) || [],
          ),
    ) ?? [];
  const table = tables.findLast(({ columns }) =>
    columns.some(({ heading }) => heading.line <= line),
  );
  return { table: table ?? tables[0] ?? null, isSchedule: hasSchedules };
};

/**
 * Parses the histories or schedules in a text that the user is typing. A mistake in the text is returned, not thrown.
 */
export const parseUserText = (
  text: string,
  isForSchedules = false,
  corrections: TableCorrections = {},
): ParsedUserText => {
  if (text.length > MAX_TYPED_CHARACTERS)
    return {
      kind: 'problem',
      sentence: `This box holds ${formatInteger(MAX_TYPED_CHARACTERS)} characters. Save a longer history as a file, and drop it on the page.`,
    };
  if (text.trim() === '' && !isForSchedules)
    return {
      kind: 'problem',
      sentence: 'Type a line for each process, such as "P1: W(x)1 R(y)0".',
    };
  try {
    if (isForSchedules || isSchedule(text, corrections)) {
      const reads = readSchedules(text, corrections);
      const { ignored, sentences } = accountOf(reads);
      const kind = `${reads.length === 1 ? 'This is a schedule' : `These are ${reads.length} schedules`} of transactions.`;
      return {
        kind: 'schedule',
        reads,
        ignored,
        sentences: [kind, ...separationNotes(reads).map(toSentence), ...sentences],
      };
    }
    const reads = splitHistories(text).map((section) => {
      const read = readHistory(section.text, null, undefined, corrections);
      requireOneVerdict(section.text, read, corrections);
      return { ...read, label: section.label };
    });
    return { kind: 'history', reads, ...accountOf(reads.map(clausesOf)) };
  } catch (problem) {
    if (!(problem instanceof BadInput)) throw problem;
    return {
      kind: 'problem',
      sentence: `Line ${problem.line}: ${problem.message}.`,
      ...(problem instanceof BadCell && { cell: problem }),
    };
  }
};
