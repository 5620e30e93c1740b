import { Command } from 'commander';
import { CRITERIA } from '../../check/judge.ts';
import { DEFAULT_BUDGET_STEPS } from '../../check/linearizability/linearizable.ts';
import {
  EMPTY,
  type Initial,
  MODEL_NAMES,
  type ModelName,
} from '../../check/linearizability/models.ts';
import { readEdn } from '../../check/recorded/edn.ts';
import { BadInput } from '../../check/recorded/located.ts';
import { valueText } from '../../check/recorded/value-text.ts';
import type { CheckRequest } from '../../check/report.ts';
import { CHECKED_CRITERIA, SCHEDULE_CRITERIA } from '../../check/schedules/criteria.ts';
import { type HeadingRole, ROLES } from '../../check/tables/headings.ts';
import { parseArguments, UsageError } from '../command.ts';

type Options = {
  readonly model?: string;
  readonly initial?: string;
  readonly criterion?: string;
  readonly decideOnly?: boolean;
  readonly budget?: string;
  readonly role?: readonly string[];
  readonly transpose?: boolean;
  readonly json?: boolean;
};

const createParser = () =>
  new Command('quorate check')
    .description('Checks a recorded history for consistency, or a schedule of transactions.')
    .argument('<history>', 'a file of EDN, JSON or text lines')
    .option('--model <name>', `${MODEL_NAMES.join(', ')} (default: inferred)`)
    .option('--initial <value>', 'the initial value, nil or unknown (default: nil)')
    .option(
      '--criterion <names>',
      `"all", or some of ${CRITERIA.join(', ')}, separated by commas (default: linearizable); for a schedule, ${CHECKED_CRITERIA.join(', ')} (default: the first)`,
    )
    .option(
      '--role <column=role>',
      `the role of a table's column, given by its heading or number: ${ROLES.join(', ')}`,
      (list: string, earlier: readonly string[] = []) => [...earlier, ...list.split(',')],
    )
    .option('--transpose', 'read a table the other way round')
    .option('--decide-only', 'print the linearizability verdict without a counterexample')
    .option('--budget <steps>', 'maximum number of search steps')
    .option('--json', 'print JSON')
    .addHelpText(
      'after',
      `
Exit status: 0 if it holds, 1 if it is violated, 2 for invalid input, 3 if undecided.`,
    );

const parseInitial = (text: string): Initial => {
  if (text === '') throw new UsageError('--initial must be a value, nil or unknown');
  if (text === 'unknown') return { kind: 'unknown' };
  try {
    const [form, other] = readEdn(text);
    if (form?.kind === 'nil' && other === undefined) return EMPTY;
    if (form !== undefined && other === undefined) return { kind: 'value', value: valueText(form) };
  } catch (problem) {
    if (!(problem instanceof BadInput)) throw problem;
  }
  return { kind: 'value', value: text };
};

const parseModel = (name: string): ModelName => {
  const model = MODEL_NAMES.find((candidate) => candidate === name);
  if (model !== undefined) return model;
  throw new UsageError(`--model must be one of ${MODEL_NAMES.join(', ')}, not ${name || 'empty'}`);
};

type Criteria = Pick<CheckRequest, 'criteria' | 'scheduleCriteria'>;

const parseCriteria = (list: string | undefined): Criteria => {
  if (list === undefined)
    return { criteria: ['linearizable'], scheduleCriteria: ['conflict-serializable'] };
  if (list === 'all') return { criteria: CRITERIA, scheduleCriteria: SCHEDULE_CRITERIA };
  const names = list.split(',');
  const among = <Name extends string>(known: readonly Name[]): readonly Name[] =>
    names.flatMap((name) => known.filter((candidate) => candidate === name));
  const [criteria, scheduleCriteria] = [among(CRITERIA), among(CHECKED_CRITERIA)];
  const known: readonly string[] = [...criteria, ...scheduleCriteria];
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined)
    throw new UsageError(
      `--criterion accepts ${CRITERIA.join(', ')} and all, not ${unknown || 'empty'}. For a schedule of transactions it accepts ${CHECKED_CRITERIA.join(', ')}`,
    );
  if (criteria.length > 0 && scheduleCriteria.length > 0)
    throw new UsageError(
      `${criteria[0]} is for histories and ${scheduleCriteria[0]} is for schedules of transactions; choose criteria of one kind`,
    );
  return { criteria, scheduleCriteria };
};

const parseRole = (text: string): readonly [string, HeadingRole] => {
  const [, column, name] = /^(.+)=(.*)$/.exec(text) ?? [];
  const role = ROLES.find(
    (each) => each === name?.trim().toLowerCase().replace('transaction', 'process'),
  );
  if (column !== undefined && role !== undefined) return [column.trim(), role];
  throw new UsageError(
    `--role needs a column and one of ${ROLES.join(', ')}, as in 3=start, not ${text || 'empty'}`,
  );
};

const parseBudget = (text: string): number => {
  const steps = Number(text);
  if (Number.isInteger(steps) && steps > 0) return steps;
  throw new UsageError(`--budget must be a whole number of steps, not ${text || 'empty'}`);
};

/** Parses the arguments of `check`. Throws a UsageError if they are invalid. */
export const parseCheckArguments = (args: readonly string[]): CheckRequest => {
  const {
    values,
    positionals: [file = ''],
  } = parseArguments<Options>(createParser(), args);
  const { criteria, scheduleCriteria } = parseCriteria(values.criterion);
  if (
    values.decideOnly &&
    (criteria.length === 0 || criteria.some((criterion) => criterion !== 'linearizable'))
  )
    throw new UsageError('--decide-only is for linearizable');
  return {
    file,
    criteria,
    scheduleCriteria,
    model: values.model === undefined ? null : parseModel(values.model),
    initial: parseInitial(values.initial ?? 'nil'),
    corrections: {
      transpose: values.transpose ?? false,
      roles: (values.role ?? []).map(parseRole),
    },
    decidesOnly: values.decideOnly ?? false,
    budgetSteps:
      values.budget === undefined ? DEFAULT_BUDGET_STEPS * 5 : parseBudget(values.budget),
    isJson: values.json ?? false,
  };
};
