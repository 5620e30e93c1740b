import { storyList } from '../../compare/runs/story.ts';
import { defaultWorkload, type StoryWorkload } from '../../compare/runs/workload.ts';
import type { ComparedProtocol } from '../../compare/table/compared-protocol.ts';
import type { ComparisonSpec, Seeds } from '../../compare/table/comparison.ts';
import { formatList } from '../../kit/presentation/words.ts';
import { protocols } from '../../protocols/index.ts';
import { unknownProtocolText } from '../../scenario/files/read-file.ts';
import type { MicrosRange } from '../../sim/data/time.ts';
import {
  type ProtocolOption,
  parseArguments,
  parserWithProtocols,
  UsageError,
} from '../command.ts';
import { loadCustomProtocols } from '../custom/load.ts';
import {
  parseDuration,
  parseInteger,
  parseList,
  parseSeeds,
  parseSetting,
} from '../option-values.ts';

/** The output formats other than plain text. */
const forms = ['json', 'csv', 'markdown'] as const;
export type ComparisonOutputFormat = (typeof forms)[number] | 'text';

/** The validated arguments of `compare`. */
export interface CompareArguments {
  readonly customCode: string | undefined;
  readonly order: ComparisonSpec;
  readonly form: ComparisonOutputFormat;
  /** The number of threads; null for one per core. */
  readonly workers: number | null;
}

const defaultSeeds: Seeds = { first: 1, last: 20 };
const DEFAULT_SERVERS = 5;

const stories = storyList();

type Options = ProtocolOption & {
  readonly story?: string;
  readonly protocols?: string;
  readonly seeds?: string;
  readonly servers?: string;
  readonly clients?: string;
  readonly keys?: string;
  readonly mix?: string;
  readonly every?: string;
  readonly closed?: boolean;
  readonly workers?: string;
  readonly json?: boolean;
  readonly csv?: boolean;
  readonly markdown?: boolean;
};

const createParser = () =>
  parserWithProtocols('compare')
    .description(
      'Runs several protocols through the same faults with many seeds and prints a table.',
    )
    .option('--story <name>', 'one of the stories below')
    .option(
      '--protocols <list>',
      `IDs separated by commas: ${protocols.map(({ id }) => id).join(', ')}, or your own. Settings and disabled rules follow an ID: primary-backup:acknowledge=none, raft:-raft/commit-only-own-term`,
    )
    .option(
      '--seeds <range>',
      `range of seeds (default: ${defaultSeeds.first}..${defaultSeeds.last})`,
    )
    .option('--servers <count>', `number of servers (default: ${DEFAULT_SERVERS})`)
    .option('--clients <count>', `number of clients, 1 to 16 (default: ${defaultWorkload.clients})`)
    .option('--keys <count>', `number of keys, 1 to 26 (default: ${defaultWorkload.keys})`)
    .option(
      '--mix <ratio>',
      `writes to reads (default: ${defaultWorkload.writes}:${defaultWorkload.reads})`,
    )
    .option('--every <range>', "interval between a client's requests, such as 60ms..140ms")
    .option('--closed', 'closed loop: each client sends its next request as soon as it has a reply')
    .option('--workers <count>', 'number of threads (default: one per core)')
    .option('--json', 'print JSON, with a link to the run behind each value')
    .option('--csv', 'print CSV')
    .option('--markdown', 'print a Markdown table')
    .addHelpText(
      'after',
      `
Stories:
${stories.map(({ id, title }) => `  ${id.padEnd(16)} ${title}`).join('\n')}

A comparison is limited to 100,000 runs; Ctrl+C cancels it.`,
    );

/** Parses an item of `--protocols`, such as `primary-backup:acknowledge=none:-primary-backup/fencing`. */
const parseComparedProtocol = (text: string): ComparedProtocol => {
  const [protocol = '', ...more] = text.split(':');
  if (!protocols.some(({ id }) => id === protocol)) {
    throw new UsageError(unknownProtocolText(protocol));
  }
  const off = more.filter((word) => word.startsWith('-')).map((word) => word.slice(1));
  const given = more.filter((word) => !word.startsWith('-')).map(parseSetting);
  const settings = given.filter((setting) => setting !== null);
  if (settings.length < given.length) {
    throw new UsageError(
      `Invalid setting in "${text}". Write :name=value for a parameter, or :-rule to switch a rule off.`,
    );
  }
  return {
    protocol,
    ...(settings.length === 0
      ? {}
      : { parameters: Object.fromEntries(settings.map(({ name, value }) => [name, value])) }),
    ...(off.length === 0 ? {} : { rulesOff: off }),
  };
};

const parseInterval = (text: string): MicrosRange => {
  const [from = '', to = from] = text.split('..');
  const [least, most] = [parseDuration(from), parseDuration(to)];
  if (least !== null && most !== null && least <= most) return [least, most];
  throw new UsageError(`--every must be a time or a range such as 60ms..140ms, not “${text}”.`);
};

const parseWorkload = ({
  clients,
  closed = false,
  every,
  keys,
  mix = `${defaultWorkload.writes}:${defaultWorkload.reads}`,
}: Options): StoryWorkload => {
  const [, writes = '', reads = ''] = /^(\d{1,2}):(\d{1,2})$/.exec(mix) ?? [];
  if (writes === '' || Number(writes) + Number(reads) === 0)
    throw new UsageError(`--mix must be writes to reads, as in 1:3, not “${mix}”.`);
  const open = every === undefined ? null : parseInterval(every);
  return {
    clients: parseInteger('clients', clients, [1, 16], defaultWorkload.clients),
    keys: parseInteger('keys', keys, [1, 26], defaultWorkload.keys),
    writes: Number(writes),
    reads: Number(reads),
    loop: closed
      ? { kind: 'closed' }
      : open === null
        ? defaultWorkload.loop
        : { kind: 'open', everyMicros: open },
  };
};

const parseStoryId = (name: string | undefined): string => {
  const story = stories.find(({ id }) => id === name);
  if (story !== undefined) return story.id;
  const what = name === undefined ? '--story is missing' : `There is no story “${name}”`;
  throw new UsageError(`${what}. Choose from ${formatList(stories.map(({ id }) => id))}.`);
};

/** Parses the arguments of `compare`, loading the custom protocols that they can refer to. */
export const parseCompareArguments = async (args: readonly string[]): Promise<CompareArguments> => {
  const { values } = parseArguments<Options>(createParser(), args);
  const custom = await loadCustomProtocols(values.protocol);
  const story = parseStoryId(values.story);
  const contenders = parseList(values.protocols).map(parseComparedProtocol);
  if (contenders.length === 0)
    throw new UsageError('--protocols is missing. List IDs such as raft,primary-backup.');
  return {
    customCode: custom?.code,
    order: {
      story,
      servers: parseInteger('servers', values.servers, [2, 51], DEFAULT_SERVERS),
      workload: parseWorkload(values),
      contenders,
      seeds: values.seeds === undefined ? defaultSeeds : parseSeeds('seeds', values.seeds),
    },
    form: forms.find((form) => values[form]) ?? 'text',
    workers: parseInteger('workers', values.workers, [1, 256], null),
  };
};
