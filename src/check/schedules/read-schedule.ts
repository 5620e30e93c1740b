import { excerpt, normalizeLetters } from '../../text/characters.ts';
import { isNotation } from '../notation/is-notation.ts';
import { describeComments, type HistoryTextLine, isDashes, splitLines } from '../notation/lines.ts';
import { attempt, BadInput } from '../recorded/located.ts';
import { readHistory } from '../recorded/read-history.ts';
import { findTable } from '../tables/find-table.ts';
import type { TableCorrections, TypedTable } from '../tables/table.ts';
import { readLayout } from './layouts.ts';
import { resemblesSchedule } from './resembles-schedule.ts';
import type { TypedStep } from './scan-steps.ts';
import { isAccess, isEnd, type Schedule, type ScheduleStep, transactionsOf } from './schedule.ts';
import { isSite, type Section, splitSections } from './sections.ts';
import { SCHEDULE_DIALECT } from './table.ts';
import { type AlternativeStepOrder, alternativesOf } from './ties.ts';

/** A typed schedule, and clauses about anything in its reading that its author might not expect. */
export interface ScheduleRead {
  /** Tells it from the text's other schedules. */
  readonly label: string;
  readonly schedule: Schedule;
  /** Its steps as they were typed, with the locks. */
  readonly steps: readonly TypedStep[];
  readonly alternatives: readonly AlternativeStepOrder[];
  readonly notes: readonly string[];
  /** A clause for each piece of its text that has no effect on the verdicts. */
  readonly ignored: readonly string[];
  /** The notes that give numbers to transactions with names. */
  readonly renamed: readonly string[];
}

const LIMITS = { characters: 100_000, steps: 2_000, transactions: 100, locks: 4_000 } as const;
const MAX_SCHEDULES = 50;
/** The kind of a text that is too long for a schedule is decided from this many characters. */
const SAMPLE_CHARACTERS = 5_000;

const linesOf = (text: string): readonly HistoryTextLine[] =>
  splitLines(text.replace(/[₀-₉]/g, (digit) => digit.normalize('NFKC'))).filter(
    (line) => !isDashes(line.text.replace(/[|:+]/g, '-')),
  );

/** Requires each transaction to begin at most once, and to do nothing after its end. */
const checkOrder = (steps: readonly TypedStep[]): void => {
  const latest = new Map<number, ScheduleStep>();
  for (const { line, step, text } of steps) {
    if (step === null) continue;
    const before = latest.get(step.transaction);
    const name = `T${step.transaction}`;
    if (before !== undefined && isEnd(before))
      throw new BadInput(
        line,
        `${excerpt(text)} follows the ${before.kind} of ${name}; give a new transaction a new number`,
      );
    if (before !== undefined && step.kind === 'begin')
      throw new BadInput(line, `${excerpt(text)} is not the first step of ${name}`);
    latest.set(step.transaction, step);
  }
};

/** Refuses `r1(x0) w1(x1)`, in which each write's suffix is its transaction: these may be versions of one item. */
const checkVersions = (steps: readonly TypedStep[]): void => {
  const accesses = steps.flatMap(({ line, step, text }) => {
    if (step === null || !isAccess(step)) return [];
    const [, stem, suffix] = /^(\p{L}+(?=\d)|\p{L}(?=_))_?(\d+)$/u.exec(step.key) ?? [];
    return { ...step, line, text, stem, version: Number(suffix) };
  });
  const writes = accesses.filter(({ kind }) => kind === 'write');
  // Versions are numbered by their writers, or counted from an initial version 0.
  const areByWriter = writes.every(({ transaction, version }) => version === transaction);
  const areCounted =
    accesses.some(({ version }) => version === 0) && writes.every(({ version }) => version > 0);
  const areWrittenFirst = accesses.every(
    ({ key, stem, version }) =>
      stem && (version === 0 || accesses.find((each) => each.key === key)?.kind === 'write'),
  );
  const twin =
    (areByWriter || areCounted) &&
    areWrittenFirst &&
    writes.find(({ key, stem }) => accesses.some((each) => each.stem === stem && each.key !== key));
  if (twin)
    throw new BadInput(
      twin.line,
      `${excerpt(twin.text)} may write a version of ${twin.stem}, and multiversion schedules are not judged; remove the version numbers, or give different items different letters`,
    );
};

const itemNotes = (schedule: Schedule): readonly string[] => {
  const keys = new Set(schedule.filter(isAccess).map(({ key }) => key));
  const stems = new Map<string, string>();
  for (const key of keys) {
    const stem = key.toLowerCase().replace(/_?\d+$/, '');
    if (stems.has(stem)) return [`${stems.get(stem)} and ${key} are different items`];
    stems.set(stem, key);
  }
  return [];
};

const describeUnused = (schedule: Schedule, steps: readonly TypedStep[]): readonly string[] => [
  ...(steps.some(({ lock, step }) => !lock && !step)
    ? ['an end is not a commit, and is ignored']
    : []),
  ...(schedule.some((step) => step.kind === 'read' && step.value !== undefined)
    ? ['the values of reads are ignored: a read sees the latest write that has not been undone']
    : []),
];

const readingNotes = (schedule: Schedule): readonly string[] => [
  ...(schedule.filter(isEnd).length < transactionsOf(schedule).length
    ? ['a transaction without a commit or abort is still running, and counts in the graph']
    : []),
  ...itemNotes(schedule),
];

const requireAtMost = (count: number, what: keyof typeof LIMITS): void => {
  if (count > LIMITS[what])
    throw new BadInput(1, `a schedule can have up to ${LIMITS[what]} ${what}, not ${count}`);
};

const readSection = ({ label, lines }: Section, corrections: TableCorrections): ScheduleRead => {
  const { ignored, notes, renamed = [], slots } = readLayout(lines, corrections);
  const steps = slots.flat(2);
  const schedule = steps.flatMap(({ step }) => step ?? []);
  if (!schedule.some(isAccess) && !steps.some(({ lock }) => lock))
    throw new BadInput(
      lines[0]?.number ?? 1,
      'no reads or writes; write a schedule as in "r1(x) w2(x) c2 c1"',
    );
  requireAtMost(schedule.length, 'steps');
  requireAtMost(steps.length - schedule.length, 'locks');
  requireAtMost(transactionsOf(schedule).length, 'transactions');
  checkOrder(steps);
  checkVersions(steps);
  const ties = slots.some(({ length }) => length > 1)
    ? ['some steps share a time, so a verdict is given only if their order does not change it']
    : [];
  return {
    label,
    schedule,
    steps,
    renamed,
    alternatives: alternativesOf(slots),
    notes: [...notes, ...ties, ...readingNotes(schedule)],
    ignored: [...ignored, ...describeUnused(schedule, steps)],
  };
};

/**
 * Reads each schedule in a text, in the notation of textbooks: `r1(x) w2(x) c2`, `T1: R(A), T2: W(A)` or a table.
 * @throws BadInput with line and reason
 */
export const readSchedules = (
  text: string,
  corrections: TableCorrections = {},
): readonly ScheduleRead[] => {
  requireAtMost(text.length, 'characters');
  const sections = splitSections(linesOf(text));
  if (sections.length > MAX_SCHEDULES)
    throw new BadInput(
      1,
      `a text can have up to ${MAX_SCHEDULES} schedules, not ${sections.length}`,
    );
  const reads = sections.map((section) => readSection(section, corrections));
  const lone = reads.find(
    ({ label, schedule }) => transactionsOf(schedule).length === 1 && !isSite(label),
  );
  if (reads.length > 1 && lone && !/^(?:[SH]_?\w?$|schedule|history|\()/i.test(lone.label))
    throw new BadInput(
      lone.steps[0]?.line ?? 1,
      `${excerpt(lone.label)} has one transaction, so it may be part of another schedule; list all steps in order, or label schedules "S1:" and "S2:"`,
    );
  const comments = describeComments(text, splitLines(text));
  return reads.map((read, index) =>
    index === 0 ? { ...read, ignored: [...read.ignored, ...comments] } : read,
  );
};

/** Reads a text that is known to be a single schedule. */
export const readSchedule = (text: string): ScheduleRead =>
  readSection({ label: '', lines: linesOf(text) }, {});

/** Returns the tables that `readSchedules` would read, even if their cells have mistakes. */
export const findScheduleTables = (
  text: string,
  corrections: TableCorrections,
): readonly TypedTable[] =>
  splitSections(linesOf(text)).flatMap(
    ({ lines }) => findTable(lines, SCHEDULE_DIALECT, corrections) ?? [],
  );

/** A value after the bracket or a process as a label, which mark a history even if it has errors. */
const HISTORY_MARK =
  /[)\]] ?(?:=|-+>|→)? ?\d+(?![\d.)])|^\W*P_?\d+ ?[:,;|&\t]|\b(?:process|client|thread|P\d) *[,;|&\t]/im;
const TRANSACTION_HEADING = /\b(?:transaction|txn?) *[,;|&\t].*\b(?:op|action)/i;
const ENDING = /(?<![\p{L})\]])[ca]_?[\d₀-₉]+(?![\w:(])|\b(?:commit|abort(?!ed))/iu;

/**
 * Returns whether a text is a schedule of transactions, even with errors, and not a history. A valid
 * history stays one, unless it is also a valid schedule with a commit or abort, as `w1(x) c1` is.
 */
export const isSchedule = (whole: string, corrections: TableCorrections = {}): boolean => {
  if (!resemblesSchedule(whole)) return false;
  const sampleEnd = whole.lastIndexOf(
    whole.slice(100, SAMPLE_CHARACTERS).includes('\n') ? '\n' : ' ',
    SAMPLE_CHARACTERS,
  );
  const text = normalizeLetters(
    whole.length > LIMITS.characters
      ? whole.slice(0, sampleEnd > 100 ? sampleEnd : SAMPLE_CHARACTERS)
      : whole,
  );
  const reads = attempt(() => readSchedules(text, corrections));
  if (reads?.some(({ schedule }) => schedule.some(isEnd) || TRANSACTION_HEADING.test(text)))
    return true;
  if (attempt(() => readHistory(text, null, undefined, corrections)) !== null) return false;
  const lacksValues = reads?.every(({ schedule }) =>
    schedule.every((step) => step.kind !== 'write' || step.value === undefined),
  );
  if (lacksValues && /\bT_?\d/.test(text)) return true;
  return !isNotation(text) || !HISTORY_MARK.test(text) || ENDING.test(text);
};
