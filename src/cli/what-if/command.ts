import { Option } from 'commander';
import { formatAlternatives } from '../../kit/presentation/words.ts';
import { fillWhatIfTable } from '../../narration/run-cases.ts';
import { changeSetupWithRegions, scenarioWithoutActions } from '../../narration/setup.ts';
import {
  DEFAULT_WHAT_IF_QUESTION,
  FAILURE_SCOPES,
  FAULT_IDS,
  FOLLOW_UP_IDS,
  failureScopeOf,
  failureTableSetupOf,
  findRoleByName,
  formatProtocolQuestion,
  formatWhatIfQuestion,
  loadWhatIfTables,
  regionOrServerFailureQuestion,
  supportedFollowUpsOf,
  supportsFailureTable,
  type WhatIfFault,
  type WhatIfFollowUp,
  type WhatIfQuestion,
  type WhatIfTable,
  whatIfCellsOf,
  whatIfQuestionOf,
  whatIfTableRequestOf,
} from '../../narration/what-if.ts';
import { FREE_PLAY } from '../../protocols/free-play.ts';
import { loadProtocol, protocols } from '../../protocols/index.ts';
import { systemNotesOf } from '../../scenario/real-system-notes.ts';
import { REAL_SYSTEMS, type RealSystem, systemSetupOf } from '../../scenario/real-systems.ts';
import type { Tables } from '../../sim/protocol/tables.ts';
import { checkScenario } from '../../sim/world/check-scenario.ts';
import { findProtocolId } from '../../story/protocol-names.ts';
import { slugOf } from '../../text/slug.ts';
import { applyChanges, type ChangeOption, changeOption, refuseIdleChanges } from '../changes.ts';
import {
  collect,
  defineCommand,
  type ProtocolOption,
  parseArguments,
  parserWithProtocols,
  UsageError,
} from '../command.ts';
import { loadCustomProtocols } from '../custom/load.ts';
import { checkSettings, parseInteger, parseList } from '../option-values.ts';
import { applySettings } from '../settings.ts';
import { type LoadedScenario, loadScenario } from '../sim/load.ts';
import { modifiedText } from '../sim/text.ts';
import { formatJson, formatLinks, formatTable } from './report.ts';

type Options = ProtocolOption &
  ChangeOption & {
    readonly question?: string;
    readonly role?: string;
    readonly fault?: WhatIfFault;
    readonly afterwards?: WhatIfFollowUp;
    readonly servers?: string;
    readonly set?: readonly string[];
    readonly rulesOff?: string;
    readonly links?: true;
    readonly json?: true;
  };

const createParser = () =>
  parserWithProtocols('what-if')
    .description(
      "Tries one fault at each phase of a request, or asks a protocol's own question, and prints a table of the results.",
    )
    .argument(
      '<protocol>',
      'a protocol such as raft; or a real system, story, file or link, whose setup is used',
    )
    .addOption(
      new Option(
        '--question <id>',
        "region-fails or server-fails for a store, or one of the protocol's own questions; they are listed below its table",
      ).conflicts(['role', 'fault', 'afterwards']),
    )
    .option(
      '--role <name>',
      'the server that fails, such as follower (default: the one that acts first)',
    )
    .addOption(
      new Option('--fault <fault>', 'what happens to it; crash by default').choices(FAULT_IDS),
    )
    .addOption(
      new Option('--afterwards <action>', 'what clients do next; nothing by default').choices(
        FOLLOW_UP_IDS,
      ),
    )
    .option('--servers <count>', 'number of servers')
    .option('--set <name=value>', 'set a parameter; may be repeated', collect)
    .option('--rules-off <rules>', 'rules to switch off, separated by commas')
    .addOption(changeOption())
    .option('--links', "also print each result's ending, reason and link")
    .option('--json', 'print JSON')
    .addHelpText(
      'after',
      '\nExit status: 0 whatever the results are, 2 for an invalid command or setup.',
    );

const loadSetup = async (input: string, warn: (text: string) => void): Promise<LoadedScenario> => {
  const system =
    /^[\w -]+$/.test(input) &&
    findProtocolId(input, protocols) === undefined &&
    REAL_SYSTEMS.find(({ aliases = [], id, name }) =>
      [id, name, ...aliases].map(slugOf).includes(slugOf(input)),
    );
  const protocol = system && (await loadProtocol(system.protocol));
  if (system && protocol)
    return { kind: 'scenario', protocol, scenario: systemSetupOf(protocol, system.id) };
  return loadScenario(/^[\w-]+$/.test(input) ? `${input}/${FREE_PLAY}` : input, warn);
};

/** Applies the options to the question that a link or file has brought. */
const chooseQuestion = (
  given: WhatIfQuestion,
  { afterwards, fault, question, role }: Options,
): WhatIfQuestion => {
  if (question !== undefined) return { ...DEFAULT_WHAT_IF_QUESTION, id: question };
  if ((afterwards ?? fault ?? role) === undefined) return given;
  return {
    role: role ?? given.role,
    fault: fault ?? given.fault,
    sequel: afterwards ?? given.sequel,
  };
};

/** Returns the ID and the words of each question that `--question` can ask. */
const listQuestions = ({ questions }: Tables, hasFailures: boolean) => [
  ...questions.map((each) => ({ id: each.id, title: formatProtocolQuestion(each) })),
  ...(hasFailures ? FAILURE_SCOPES : [])
    .map(regionOrServerFailureQuestion)
    .map((each) => ({ id: each.id, title: formatWhatIfQuestion(each) })),
];

/** Adds a system's caveat to a table of failures. The table cannot find it for a story, whose scenario names no system. */
const withSystemNote = (table: WhatIfTable, system: RealSystem | undefined): WhatIfTable => {
  const note = system && failureScopeOf(table.question) && systemNotesOf(system).inFailures;
  return note ? { ...table, notes: [...new Set([...(table.notes ?? []), note])] } : table;
};

/** Runs `quorate what-if`. */
export const whatIfCommand = defineCommand(async (args, { progress, write, writeError }) => {
  const {
    values,
    positionals: [input = ''],
  } = parseArguments<Options>(createParser(), args);
  await loadCustomProtocols(values.protocol);
  const loaded = await loadSetup(input, writeError);
  if (loaded.kind === 'problem') throw new UsageError(loaded.sentence);
  const { protocol } = loaded;
  const scenario = applyChanges(loaded, values, writeError);
  const tables = await loadWhatIfTables(protocol);
  const question = chooseQuestion(whatIfQuestionOf(scenario) ?? DEFAULT_WHAT_IF_QUESTION, values);
  const { id, role, sequel } = question;
  if (!supportedFollowUpsOf(protocol).includes(sequel))
    throw new UsageError(
      `${protocol.title} has no read that could follow. Use --afterwards request.`,
    );
  const nodes = parseInteger('servers', values.servers, [1, 100], scenario.nodes);
  const { parameters = {} } = applySettings(
    loaded,
    { ...scenario, nodes },
    checkSettings(values.set),
  );
  const setup = {
    ...changeSetupWithRegions(protocol, scenarioWithoutActions(scenario), { nodes, parameters }),
    rulesOff: [...new Set([...(scenario.rulesOff ?? []), ...parseList(values.rulesOff)])],
  };
  await refuseIdleChanges(protocol, { ...scenario, rulesOff: setup.rulesOff }, values);
  const questions = listQuestions(tables, supportsFailureTable(protocol, setup));
  if (id !== undefined && !questions.some((each) => each.id === id))
    throw new UsageError(
      `${protocol.title} has no question "${id}". ${questions.length > 0 ? `Choose ${formatAlternatives(questions.map((each) => `"${each.id}"`))}.` : 'Use --role, --fault and --afterwards.'}`,
    );
  // The question may replace a setting, and a wrong value should not pass unnoticed.
  if (id !== undefined) checkScenario(protocol, setup);
  const keepsSize = values.servers !== undefined && failureScopeOf(question);
  const filled = await fillWhatIfTable(
    protocol,
    whatIfTableRequestOf(
      protocol,
      keepsSize ? failureTableSetupOf(protocol, setup, true) : setup,
      question,
      tables,
    ),
    (partial) => {
      if (role !== null && findRoleByName(partial.roles, role) === undefined)
        throw new UsageError(
          `No server has the role "${role}" here. Choose ${formatAlternatives(partial.roles.map((each) => `"${each}"`))}.`,
        );
      const cells = whatIfCellsOf(partial);
      progress?.(
        () =>
          `${cells.filter(({ results }) => results.length > 0).length} of ${cells.length} cases`,
      );
    },
  );
  const table = withSystemNote(filled, loaded.system);
  if (values.json) write(formatJson(protocol, table));
  else
    write(
      modifiedText({ ...setup, rulesOff: [] }, protocol) +
        formatTable(table) +
        questions.map((each) => `--question ${each.id}: ${each.title}\n`).join('') +
        (values.links ? formatLinks(protocol, table) : ''),
    );
  return 0;
});
