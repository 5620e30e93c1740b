import type { Micros } from '../../sim/data/time.ts';
import { type ChangeOption, changeOption } from '../changes.ts';
import {
  collect,
  type ProtocolOption,
  parseArguments,
  parserWithProtocols,
  SCENARIO_HELP,
  UsageError,
} from '../command.ts';
import { checkSettings, parseSeeds, parseUntil, type SeedRange } from '../option-values.ts';

/** The output format of `--history`. */
export type HistoryFormat = 'edn' | 'json';

/** The validated arguments of `sim`. */
export interface SimArguments extends ChangeOption {
  readonly protocolFiles: readonly string[];
  /** A library name, a file or a link. */
  readonly input: string;
  /** Null keeps the scenario's seed. */
  readonly seeds: SeedRange | null;
  /** Null keeps the scenario's end time. */
  readonly untilMicros: Micros | null;
  readonly json: boolean;
  /** If set, print the client history instead of a report. */
  readonly history: HistoryFormat | null;
  /** Print every event as a line of JSON, and nothing else. */
  readonly trace: boolean;
  /** Print the stops of the run, and nothing else. */
  readonly captions: boolean;
  /** Print what each request waited for, and nothing else. */
  readonly waits: boolean;
  /** Also explain the violations and blocked requests by replay. */
  readonly why: boolean;
  /** Overrides the scenario's parameters. */
  readonly settings: readonly string[];
}

type Options = ProtocolOption &
  ChangeOption & {
    readonly seed?: string;
    readonly until?: string;
    readonly set?: readonly string[];
    readonly trace?: boolean;
    readonly captions?: boolean;
    readonly waits?: boolean;
    readonly why?: boolean;
    readonly json?: boolean;
    readonly history?: string;
  };

const createParser = () =>
  parserWithProtocols('sim')
    .description('Runs a scenario and reports its verdicts and measurements.')
    .argument('<scenario>', SCENARIO_HELP)
    .option('--seed <seeds>', 'another seed, or a range such as 1..1000 to summarise')
    .option('--until <time>', 'end at this time, such as 10s, 250ms or 2min')
    .option(
      '--set <name=value>',
      'set a parameter, such as electionTimeoutMaximum=400ms; may be repeated',
      collect,
    )
    .addOption(changeOption())
    .option('--captions', 'print the captions that Next shows instead of a report')
    .option('--waits', 'print what each request waited for instead of a report')
    .option(
      '--why',
      'find, by replay, the causes of a bad result, and the rules that prevented one',
    )
    .option('--trace', 'print the events as JSON lines instead of a report')
    .option('--json', 'print one line of JSON per seed')
    .option('--history <format>', 'print the client history as edn or json, for "quorate check"')
    .addHelpText(
      'after',
      `
Exit status: 0 if the verdicts are as expected, 1 if they are not, 2 if the input is invalid or a run
stopped early. Expectations apply to every seed and end time. Every scenario fails if it violates a
guarantee that it does not expect to. One without expectations also fails if it violates any of the
protocol's own properties.`,
    );

/** Parses the arguments of `sim`. Throws a UsageError if they are invalid. */
export const parseSimArguments = (args: readonly string[]): SimArguments => {
  const {
    values,
    positionals: [input = ''],
  } = parseArguments<Options>(createParser(), args);
  const seeds = values.seed === undefined ? null : parseSeeds('seed', values.seed);
  const untilMicros = parseUntil(values.until);
  const history = (['edn', 'json'] as const).find((form) => form === values.history) ?? null;
  if (values.history !== undefined && history === null)
    throw new UsageError(`--history must be edn or json, not "${values.history}".`);
  const isOneSeed = seeds === null || seeds.first === seeds.last;
  if (history !== null && !isOneSeed) throw new UsageError('--history is for one seed.');
  if (values.trace && !isOneSeed) throw new UsageError('--trace is for one seed.');
  if (values.why && !isOneSeed) throw new UsageError('--why is for one seed.');
  if (values.why && (values.trace || history !== null))
    throw new UsageError(
      '--why adds to the report, so it cannot be used with --trace or --history.',
    );
  if (values.captions && !isOneSeed) throw new UsageError('--captions is for one seed.');
  if (values.captions && (values.why || values.trace || history !== null))
    throw new UsageError('--captions cannot be used with --why, --trace or --history.');
  if (values.waits && !isOneSeed) throw new UsageError('--waits is for one seed.');
  if (values.waits && (values.captions || values.why || values.trace || history !== null))
    throw new UsageError('--waits cannot be used with --captions, --why, --trace or --history.');
  return {
    protocolFiles: values.protocol ?? [],
    input,
    seeds,
    untilMicros,
    json: values.json ?? false,
    history,
    trace: values.trace ?? false,
    captions: values.captions ?? false,
    waits: values.waits ?? false,
    why: values.why ?? false,
    settings: checkSettings(values.set),
    change: values.change,
  };
};
