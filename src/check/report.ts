import { count, describeMicros, describeOperation } from './describe.ts';
import { escapeControls } from './escape-controls.ts';
import { requireEvidence } from './evidence.ts';
import { byKey, type HistoryOperation } from './history.ts';
import type { Criterion } from './judge.ts';
import type { LazyVerdict } from './linearizability/linearizable.ts';
import { type Initial, inferModel, type ModelName } from './linearizability/models.ts';
import { countOutcomes, formatOutcomes } from './metrics/outcome-counts.ts';
import { formatIntervals } from './notation/format-intervals.ts';
import { timingClauses } from './notation/read-notation.ts';
import { type HistorySection, splitHistories } from './notation/sections.ts';
import { decideRecorded, judgeRead } from './recorded/decide-recorded.ts';
import type { IgnoredLines } from './recorded/event.ts';
import { FIELD_REASON } from './recorded/event-maps.ts';
import { BadInput } from './recorded/located.ts';
import { type HistoryRead, impliedInitial, readHistory } from './recorded/read-history.ts';
import { type CheckedCriterion, SCHEDULE_CRITERIA } from './schedules/criteria.ts';
import { isSchedule, readSchedules } from './schedules/read-schedule.ts';
import { reportSchedules } from './schedules/report.ts';
import { separationNotes } from './schedules/sites.ts';
import { requireOneVerdict } from './schedules/two-readings.ts';
import { BadCell } from './tables/cell.ts';
import type { TableCorrections } from './tables/table.ts';
import type { CheckerViolation, CriterionVerdict } from './verdict.ts';

const EXIT = { holds: 0, violated: 1, badInput: 2, undecided: 3 } as const;

/** The output and exit status of `check`. */
export interface CheckReport {
  readonly out: string;
  readonly error: string;
  readonly exitStatus: number;
}

/** The file to check and the settings of `check`. */
export interface CheckRequest {
  readonly file: string;
  readonly model: ModelName | null;
  readonly initial: Initial;
  readonly criteria: readonly Criterion[];
  /** The criteria that apply instead if the file is a schedule of transactions. */
  readonly scheduleCriteria: readonly CheckedCriterion[];
  readonly corrections?: TableCorrections;
  readonly decidesOnly: boolean;
  readonly budgetSteps: number;
  readonly isJson: boolean;
}

/**
 * Checks a history file and formats the verdicts.
 * @param read returns a file's text
 * @param say receives each part of the output as soon as it is known
 */
export const checkFile = (
  request: CheckRequest,
  read: (file: string) => string,
  say: Say,
): CheckReport => {
  try {
    const text = read(request.file);
    if (request.criteria.length === 0 || isSchedule(text, request.corrections))
      return checkSchedule(text, request, say);
    const sections = splitHistories(text);
    return sections.length > 1
      ? checkHistories(sections, request, say)
      : checkHistory(text, request, say);
  } catch (problem) {
    const hint = problem instanceof BadCell && problem.options ? ` (see ${problem.options})` : '';
    if (problem instanceof BadInput)
      return badInput(escapeControls(`${request.file}:${problem.line}: ${problem.message}${hint}`));
    if (problem instanceof Error && 'code' in problem)
      return badInput(escapeControls(`${request.file}: ${unreadable(String(problem.code))}`));
    throw problem;
  }
};

const checkHistory = (text: string, request: CheckRequest, say: Say): CheckReport => {
  const history = readHistory(text, request.model, undefined, request.corrections);
  const asksForHistory =
    request.scheduleCriteria.length === 0 ||
    request.model !== null ||
    request.initial.kind !== 'empty' ||
    request.decidesOnly;
  if (!asksForHistory) requireOneVerdict(text, history, request.corrections);
  const initial = request.initial.kind === 'empty' ? impliedInitial(history) : request.initial;
  return report(history, text, { ...request, initial }, say);
};

/** Checks each labelled history. The worst verdict gives the exit status and the top-level JSON fields. */
const checkHistories = (
  sections: readonly HistorySection[],
  request: CheckRequest,
  say: Say,
): CheckReport => {
  const { file, isJson } = request;
  const reports = sections.map(({ label, text }) => ({
    label,
    ...checkHistory(text, { ...request, file: `${file}: ${label}` }, () => {}),
  }));
  const [worst = badInput('')] = [EXIT.badInput, EXIT.violated, EXIT.undecided, EXIT.holds].flatMap(
    (status) => reports.filter(({ exitStatus }) => exitStatus === status),
  );
  if (worst.exitStatus === EXIT.badInput) return worst;
  const jsonOf = ({ out }: CheckReport): object => ({ ...JSON.parse(out), file });
  const histories = isJson && reports.map((each) => ({ label: each.label, ...jsonOf(each) }));
  const out = histories
    ? `${JSON.stringify({ ...jsonOf(worst), histories }, null, 2)}\n`
    : reports.map((each) => `${each.label}\n${each.out}`).join('\n');
  say(out);
  return { out, error: reports.map(({ error }) => error).join(''), exitStatus: worst.exitStatus };
};

const checkSchedule = (text: string, request: CheckRequest, say: Say): CheckReport => {
  const { criteria, file, scheduleCriteria } = request;
  if (scheduleCriteria.length === 0)
    throw new BadInput(
      1,
      `this is a schedule of transactions, so ${criteria[0]} does not apply; its criteria are ${SCHEDULE_CRITERIA.join(', ')}`,
    );
  const reads = readSchedules(text, request.corrections);
  const notes = reads.flatMap(({ ignored, label, notes }) =>
    [...notes, ...ignored].map((note) => (reads.length > 1 ? `${label}: ${note}` : note)),
  );
  const { isViolated, out } = reportSchedules(reads, scheduleCriteria, request);
  say(out);
  return {
    out,
    error: [...notes, ...separationNotes(reads)]
      .map((note) => `${escapeControls(`${file}: ${note}`)}\n`)
      .join(''),
    exitStatus: isViolated ? EXIT.violated : EXIT.holds,
  };
};

/** Says what was assumed in reading the notation of textbooks. */
const assumptionsOf = ({ implied }: HistoryRead, { criteria, initial }: CheckRequest): string[] => [
  ...(implied && initial.kind === 'value' ? [`registers start at ${initial.value}`] : []),
  ...(implied && criteria.includes('linearizable') ? [timingClauses[implied.timing]] : []),
  ...(implied?.notes ?? []),
  ...(implied?.ignored ?? []),
];

/** The number of operations in the longest history that is drawn. */
const MAX_DRAWN = 100;

/** Shows how a typed history was read, since its layout carries meaning. */
const drawingOf = ({ history, implied }: HistoryRead): string =>
  implied === undefined || history.length > MAX_DRAWN
    ? ''
    : `  read as:\n${formatIntervals({ history, ...implied })
        .map((row) => `    ${escapeControls(row)}\n`)
        .join('')}`;

/** Explains a file read error, given its system error code. */
const unreadable = (code: string): string =>
  code === 'ENOENT'
    ? 'there is no such file'
    : code === 'EISDIR'
      ? 'it is a folder'
      : `it cannot be read (${code})`;

const badInput = (reason: string): CheckReport => ({
  out: '',
  error: `${reason}\n`,
  exitStatus: EXIT.badInput,
});

type Say = (text: string) => void;

const report = (
  read: HistoryRead,
  text: string,
  asked: CheckRequest,
  sayAtOnce: Say,
): CheckReport => {
  const { criteria, isJson, file } = asked;
  let out = '';
  const say = (text: string): void => {
    out += text;
    sayAtOnce(text);
  };
  const tellWords = isJson ? () => {} : say;
  const verdicts = new Map<Criterion, Told>();
  // Buffer the output until a criterion applies. If none does, only the input error is printed.
  let waiting = '';
  for (const criterion of criteria) {
    const verdict = judge(read, text, asked, criterion, (kind, words) => {
      waiting += words;
      if (kind === 'doesNotApply' && out === '') return;
      tellWords(waiting);
      waiting = '';
    });
    verdicts.set(criterion, verdict);
  }
  const told = [...verdicts.values()];
  const exitStatus = exitStatusOf(told);
  if (exitStatus === EXIT.badInput) {
    const unfit = told.find((verdict) => 'reason' in verdict);
    return {
      ...badInput(
        escapeControls(
          `${file}: ${unfit !== undefined && 'reason' in unfit ? unfit.reason : 'it cannot be checked'}`,
        ),
      ),
      out,
    };
  }
  if (waiting !== '') tellWords(waiting);
  const outcomes = countOutcomes(read.history);
  const vacuous = outcomes.ok === 0;
  // Scripts compare the output of --decide-only with a single line.
  if (!asked.decidesOnly || vacuous) tellWords(`  operations: ${formatOutcomes(outcomes)}\n`);
  if (!asked.decidesOnly) tellWords(drawingOf(read));
  if (isJson)
    say(
      `${JSON.stringify(
        {
          file,
          model: modelOf(read),
          operations: read.history.length,
          outcomes,
          vacuous,
          notRead: read.notRead,
          verdicts: Object.fromEntries(verdicts),
        },
        null,
        2,
      )}\n`,
    );
  return {
    out,
    error: [...read.notRead.map(passedOver), ...assumptionsOf(read, asked)]
      .map((notice) => `${escapeControls(`${file}: ${notice}`)}\n`)
      .join(''),
    exitStatus,
  };
};

/** A full verdict, or only its kind if no explanation was requested. */
type Told = CriterionVerdict | { readonly kind: CriterionVerdict['kind'] };

const isUnjudged = (verdict: Told): boolean => 'unjudged' in verdict;

/** Checks one criterion, and prints the verdict followed by its evidence. */
const judge = (
  read: HistoryRead,
  text: string,
  { model, initial, budgetSteps, decidesOnly }: CheckRequest,
  criterion: Criterion,
  tell: (kind: CriterionVerdict['kind'], text: string) => void,
): Told => {
  const fixed = model ?? read.model;
  const options = { budgetSteps, initial, ...(fixed === null ? {} : { model: fixed }) };
  const { kind, explain } =
    criterion === 'linearizable'
      ? decideRecorded(text, model, read, options)
      : judged(judgeRead(read, criterion, options));
  if (kind === 'holds') {
    const verdict = requireEvidence(criterion, explain(), read.history);
    const details =
      decidesOnly && verdict.kind === kind ? IN_A_WORD[kind] : detailsOf(verdict, read);
    tell(kind, `${criterion}: ${details}\n`);
    return decidesOnly && verdict.kind === kind ? { kind } : verdict;
  }
  if (decidesOnly) {
    tell(kind, `${criterion}: ${IN_A_WORD[kind]}\n`);
    return { kind };
  }
  tell(kind, `${criterion}: ${kind === 'violated' ? IN_A_WORD[kind] : ''}`);
  const verdict = explain();
  tell(kind, `${detailsOf(verdict, read)}\n`);
  return verdict;
};

const judged = (verdict: CriterionVerdict): LazyVerdict => ({
  kind: verdict.kind,
  explain: () => verdict,
});

const IN_A_WORD = {
  holds: 'holds',
  violated: 'violated',
  undecided: 'undecided',
  doesNotApply: 'does not apply',
} as const;

/** Names the model that the keys were checked against. */
const modelOf = ({ model, history }: HistoryRead): string => {
  if (model !== null) return model;
  return [...new Set([...byKey(history).values()].map(inferModel))].join(', ');
};

/** Returns the exit status of the worst verdict. If no criterion applies, the input is invalid. */
const exitStatusOf = (verdicts: readonly Told[]): number => {
  const kinds = verdicts.map(({ kind }) => kind);
  if (kinds.includes('violated')) return EXIT.violated;
  if (kinds.includes('undecided')) return EXIT.undecided;
  if (kinds.includes('holds')) return EXIT.holds;
  const reasons = verdicts.flatMap((verdict) => ('unjudged' in verdict ? [verdict.unjudged] : []));
  if (reasons.includes('partial')) return EXIT.undecided;
  // A history with no case to examine satisfies the criterion, so scripts must not see a failure.
  return reasons.includes('vacuous') ? EXIT.holds : EXIT.badInput;
};

const MAX_LINES = 8;

const passedOver = ({ reason, lines }: IgnoredLines): string => {
  const shown = lines.slice(0, MAX_LINES).join(', ');
  const which = `${lines.length === 1 ? 'line' : 'lines'} ${shown}${lines.length > MAX_LINES ? ', …' : ''}`;
  return reason.startsWith(FIELD_REASON)
    ? `${reason} is ignored (${count(lines.length, 'line')}: ${which})`
    : `${count(lines.length, 'line')} not read: ${reason} (${which})`;
};

const linesOf = (record: HistoryOperation, { history, lines }: HistoryRead): string => {
  const [asked, answered] = lines[history.indexOf(record)] ?? [];
  if (asked === undefined) return '';
  return answered === undefined || answered === asked
    ? ` (line ${asked})`
    : ` (lines ${asked} and ${answered})`;
};

/** Formats the details printed after a verdict. */
const detailsOf = (verdict: CriterionVerdict, read: HistoryRead): string => {
  switch (verdict.kind) {
    case 'holds':
      return 'holds';
    case 'undecided':
      return `undecided after ${count(verdict.steps, 'step')}`;
    case 'doesNotApply':
      return `${isUnjudged(verdict) ? 'unjudged' : 'does not apply'}: ${escapeControls(verdict.reason)}`;
    case 'violated':
      return violationInWords(verdict, read);
  }
};

const violationInWords = (violation: CheckerViolation, read: HistoryRead): string => {
  const { firstBrokenAtMicros, sentence, operations, tried, isSmallest = true } = violation;
  const records = new Map(read.history.map((record) => [record.id, record]));
  const breaking = read.history.findIndex(
    ({ completedAtMicros, outcome }) =>
      completedAtMicros === firstBrokenAtMicros && outcome !== 'unknown',
  );
  const line = read.lines[breaking]?.[1];
  const moment = describeMicros(firstBrokenAtMicros);
  const when = line === undefined ? moment : `line ${line}${read.isTimed ? ` (${moment})` : ''}`;
  const named = operations.flatMap((id) => records.get(id) ?? []);
  const shown = named.slice(0, MAX_NAMED);
  const heading = isSmallest
    ? 'cannot be explained together:'
    : 'the budget ran out before a minimal counterexample was found; it includes:';
  return [
    '',
    `  at ${when}: ${sentence}`,
    `  ${heading}`,
    ...shown.map(
      (record) => `    ${record.id}: ${describeOperation(record)}${linesOf(record, read)}`,
    ),
    ...(named.length > shown.length ? [`    and ${named.length - shown.length} more`] : []),
    ...tried.map(({ before, after, because }) => `  ${before} before ${after} (${because})`),
    ...(violation.restsOnEmptyStart === true ? [STARTS_EMPTY] : []),
  ]
    .map(escapeControls)
    .join('\n');
};

const MAX_NAMED = 20;

const STARTS_EMPTY =
  '  this assumes that the object starts empty; change that with --initial <value> or --initial unknown';
