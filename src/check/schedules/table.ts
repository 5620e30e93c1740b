import { ASSIGNMENT, excerpt } from '../../text/characters.ts';
import { blankBullet } from '../notation/lines.ts';
import { BadInput } from '../recorded/located.ts';
import { BadCell, isFilled } from '../tables/cell.ts';
import {
  columnWith,
  describeIgnored,
  type OperationsCellEntry,
  readEntries,
} from '../tables/entries.ts';
import { parseStatus } from '../tables/roles.ts';
import type { TableDialect, TypedTable } from '../tables/table.ts';
import { scanSteps, startsWithStep, type TypedStep } from './scan-steps.ts';
import { isAccess } from './schedule.ts';
import { createSqlTranslator, SQL } from './sql.ts';

/** The steps that share a time: a sequence for each transaction. */
export type SimultaneousSteps = readonly (readonly TypedStep[])[];

const TRANSACTION =
  /^(?:(?:transaction|trans|txn?|xact|session) ?#?T?|T) ?_?(\d{1,4}) ?(?::|\([^()]*\)|[:–-] [\p{L} ]+)?$/iu;
const LETTERED = /^(?:(?:[Tt]ransaction|[Tt]xn?|[Ss]ession) T?\p{L}|T_?[A-Ea-eijk]) ?:?$/u;
const VARIABLE = String.raw`\p{L}[\w']{0,40} *(?:[-+*/]=|${ASSIGNMENT.source}) *`;
const TERM = String.raw`\(*-? ?(?:f\d?\([\w, ]*\)|(?!(?:read|write|commit|abort)\b)[\w.']+(?![\w.']| ?[([]))%?\)*`;
/** A local computation between a read and a write: `A := A - 50`, `display(A)`, or the `a =` in `a = read(A)`. */
const COMPUTATION = new RegExp(
  String.raw`(?<![\w([,]|[([][^)\]]{1,40})(?:${VARIABLE}(?:${TERM}(?: *[-–+*/×∗·] *${TERM}){0,20}|(?=r|\w+\.get))|(?:display|print) ?\([^()]*\))`,
  'giu',
);
const WAIT = /^[([]?(?:wait(?:s|ing)?|block(?:s|ed)|denied|granted)[.…]*[)\]]?$/i;

/** Rewrites `b.getBalance()`, and the local variable or expression in `WRITE(A, t)` and `write(x, x + 1)`. */
const withStandardCalls = (text: string): string =>
  text
    .replace(
      /\b(\w{1,40})\.(?:(get\w*|read)\(\)|(?:set\w*|write)\([^()]*\))/g,
      (_, item, get) => `${get ? 'r' : 'w'}(${item})`,
    )
    .replace(/\(([A-SU-Z]), ?[a-z]\d?\)|\((\w+), ?\w+ ?[-+*/] ?[\w.]+\)/g, '($1$2)');

/** Rewrites `RETRIEVE p` and `UPDATE p`, which are not SQL. */
const withStandardVerb = (text: string): string =>
  text.replace(
    /^(?:retrieve|(update)) (\w+);?$/i,
    (_, update, item) => `${update ? 'w' : 'r'}(${item})`,
  );

const isOwner = (text: string): boolean => TRANSACTION.test(text) || LETTERED.test(text);

/** How to recognise the table of a schedule. */
export const SCHEDULE_DIALECT: TableDialect = {
  isOwner,
  isOperation: (text) =>
    !isOwner(text) &&
    (SQL.test(text) ||
      startsWithStep(
        withStandardCalls(blankBullet(withStandardVerb(text).slice(0, 500)).replace(/ +/g, ' '))
          .replace(COMPUTATION, '')
          .replace(/^[\s;,]+/, ''),
      )),
  isOtherLayout: (rows, separator, hasHeading) => {
    if (hasHeading) return false;
    const names = rows.map(({ cells }) => cells.find(isFilled)?.text.replace(/:.*/, '') ?? '');
    const isPunctuated =
      ',;'.includes(separator) && rows.every(({ cells }) => cells.every(isFilled));
    return (
      isPunctuated ||
      !names.every(isOwner) ||
      rows.every(
        ({ cells }) =>
          cells.filter(isFilled).length === 2 &&
          cells.findLastIndex(isFilled) === cells.findIndex(isFilled) + 1,
      )
    );
  },
};

/** Numbers the transactions as their names do, or else in order of appearance. */
const numberOwners = (
  names: readonly string[],
  notes: Set<string>,
): ReadonlyMap<string, number> => {
  const distinct = [...new Set(names)].filter((name) => name !== '');
  const own = distinct.map((name) => (TRANSACTION.exec(name) ?? /^(\d{1,4})$/.exec(name))?.[1]);
  let last = Math.max(0, ...own.map((number) => Number(number ?? 0)));
  return new Map(
    distinct.map((name, index) => {
      if (own[index] !== undefined) return [name, Number(own[index])];
      last += 1;
      notes.add(`${excerpt(name)} is called T${last}`);
      return [name, last];
    }),
  );
};

const checkColumns = (table: TypedTable, numbers: ReadonlyMap<string, number>): void => {
  const lasting = columnWith(table, 'end') ?? columnWith(table, 'duration');
  if (lasting)
    throw new BadCell(
      lasting.heading,
      `the steps of a schedule take no time, so ${excerpt(lasting.heading.text)} does not apply; keep one column of times`,
    );
  const columns = table.columns.filter(({ role }) => role === 'steps');
  const owners = columns.map(({ heading }) => numbers.get(heading.text.replace(/ ?:$/, '')));
  const twin = columns.find((_, index) => owners.indexOf(owners[index]) < index);
  if (twin)
    throw new BadCell(
      twin.heading,
      `${excerpt(twin.heading.text)} appears twice; put a label such as "Schedule 2" above each schedule, one below the other`,
    );
  // Copying from a PDF loses the indentation.
  const [idle, ...others] = columns.filter(({ cells }) => !cells.some(isFilled));
  if (idle && /\s/.test(table.separator) && others.length === columns.length - 2)
    throw new BadCell(
      idle.heading,
      `${excerpt(idle.heading.text)} has no steps; indent each step so that it stands under its transaction`,
    );
};

/** Puts a step together from the cells of its row. */
const textOf = ({ fields: { key, status, result }, operation }: OperationsCellEntry): string => {
  const outcome =
    status && parseStatus(status.text) !== 'ok'
      ? status
      : result && /abort|roll|fail|reject|wait|block|error/i.test(result.text)
        ? result
        : null;
  if (outcome)
    throw new BadCell(
      outcome,
      `${excerpt(outcome.text)} may mean that the step did not run here; list only the steps that ran, and each abort as a step`,
    );
  const text = blankBullet(operation.text).trim().replace(/ +/g, ' ');
  return key === undefined || text.includes(`(${key.text})`) ? text : `${text}(${key.text})`;
};

type ReadEntry = OperationsCellEntry & { readonly steps: readonly TypedStep[] };

/** Returns the variables to which a cell assigns something other than the result of a read. */
const assignedIn = ({ operation: { text } }: OperationsCellEntry): readonly string[] =>
  SQL.test(text)
    ? []
    : [...text.matchAll(COMPUTATION)].flatMap(({ 0: found, index }) =>
        ASSIGNMENT.test(found) &&
        /[\w)'%]$/.test(found) &&
        !/(?:read|write)s? $/i.test(text.slice(0, index))
          ? (/^\p{L}[\w']*/u.exec(found)?.[0] ?? [])
          : [],
      );

/** Refuses `A = 5` unless its transaction's own steps show that it only changes a local variable. */
const checkAssignments = (entries: readonly ReadEntry[]): void => {
  const accesses = entries.flatMap(({ owner, steps }) =>
    steps.flatMap(({ step }) => (step && isAccess(step) ? { ...step, owner } : [])),
  );
  const committed = new Set(
    entries.flatMap(({ owner, steps }) =>
      steps.some(({ step }) => step?.kind === 'commit') ? owner : [],
    ),
  );
  const hasWrite = (some: typeof accesses): boolean => some.some(({ kind }) => kind === 'write');
  for (const entry of entries) {
    const isLocal = (name: string): boolean => {
      const own = accesses.filter(({ owner }) => owner === entry.owner);
      // Textbooks break off after `A := A - 50`, before its write.
      const isCutShort =
        hasWrite(accesses) &&
        !committed.has(entry.owner) &&
        entry.operation.text.split(name).length > 2;
      return accesses.some(({ key }) => key === name)
        ? (hasWrite(own) || isCutShort) && own.some(({ key }) => key === name)
        : own.length > 0 && (hasWrite(accesses) || entry.steps.length > 0);
    };
    if (!assignedIn(entry).every(isLocal))
      throw new BadCell(
        entry.operation,
        `${excerpt(entry.operation.text)} could be a write or a local computation; add a step such as write(x) for each write, or remove the computation`,
      );
  }
};

/**
 * Reads the steps in a table, in the order of their times.
 * @throws BadInput with line and reason
 */
export const readTable = (
  table: TypedTable,
): {
  readonly slots: readonly SimultaneousSteps[];
  readonly notes: readonly string[];
  readonly ignored: readonly string[];
  readonly renamed: readonly string[];
} => {
  const typed = readEntries(table, SCHEDULE_DIALECT);
  const entries = typed.toSorted((a, b) => a.start - b.start);
  const direction = table.isTransposed ? 'time runs to the right' : 'time runs down the table';
  const notes = new Set([
    entries.every((entry, index) => entry === typed[index])
      ? direction
      : 'the steps are sorted by their times',
  ]);
  const ignored = new Set(describeIgnored(table));
  const headings = table.columns.flatMap(({ heading, role }) =>
    role === 'steps' ? heading.text.replace(/ ?:$/, '') : [],
  );
  const renamed = new Set<string>();
  const numbers = numberOwners([...headings, ...entries.map(({ owner }) => owner)], renamed);
  checkColumns(table, numbers);
  const translate = createSqlTranslator();
  const latest = new Map<string, TypedStep | undefined>();
  const readCell = (entry: OperationsCellEntry): readonly TypedStep[] => {
    const { end, operation: cell, owner, start } = entry;
    if (end !== start) throw new BadCell(cell, `${excerpt(cell.text)} needs a single time`);
    if (WAIT.test(cell.text) && latest.get(owner)?.lock) {
      ignored.add(`${excerpt(cell.text)} on line ${cell.line} is ignored`);
      return [];
    }
    if (isOwner(cell.text))
      throw new BadCell(
        cell,
        `${excerpt(cell.text)} is a heading inside the table; remove it, or put a label such as "Schedule 2" above it`,
      );
    if (SQL.test(cell.text))
      notes.add('each row of an SQL table is an item, and a read sees its latest write');
    const text = withStandardCalls(
      withStandardVerb(textOf(entry))
        .split(';')
        .map((statement) => translate(statement, cell.line))
        .join(';'),
    );
    const bare = text.replace(COMPUTATION, (found, at: number) =>
      /(?:read|write)s? $/i.test(text.slice(0, at)) ? found : ' ',
    );
    if (bare !== text)
      ignored.add(`the computation in ${excerpt(cell.text)} on line ${cell.line} is ignored`);
    const number = numbers.get(owner) ?? null;
    const steps = scanSteps(bare, cell.line, number);
    const foreign = steps.find(
      ({ lock, step }) => number !== null && ((step ?? lock)?.transaction ?? number) !== number,
    );
    if (foreign)
      throw new BadCell(
        cell,
        `${excerpt(foreign.text)} is listed under ${excerpt(owner)}; move it, or correct its number`,
      );
    latest.set(owner, steps.at(-1));
    return steps;
  };
  // A row for each transaction, with all its steps in one cell, does not say how they interleave.
  const arePrograms =
    headings.length === 0 && !columnWith(table, 'time') && numbers.size === entries.length;
  const read = entries.map((entry) => {
    try {
      return { ...entry, steps: readCell(entry) };
    } catch (problem) {
      throw problem instanceof BadInput && !(problem instanceof BadCell)
        ? new BadCell(entry.operation, problem.message)
        : problem;
    }
  });
  const isUnordered = arePrograms && read.some(({ steps }) => steps.length > 1);
  checkAssignments(read);
  const slots = new Map<number, Map<number | undefined, TypedStep[]>>();
  for (const { start, steps } of read) {
    const time = isUnordered ? 0 : start;
    const slot = slots.get(time) ?? new Map<number | undefined, TypedStep[]>();
    const transaction = (steps[0]?.step ?? steps[0]?.lock)?.transaction;
    slots.set(time, slot.set(transaction, [...(slot.get(transaction) ?? []), ...steps]));
  }
  return {
    slots: [...slots.values()].map((slot) => [...slot.values()].filter(({ length }) => length > 0)),
    notes: [...notes, ...renamed],
    renamed: [...renamed],
    ignored: [...ignored],
  };
};
