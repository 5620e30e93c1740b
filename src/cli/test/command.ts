import { boundsFor } from '../../hunt/bounds.ts';
import { inconclusiveReason } from '../../hunt/coverage.ts';
import { hunt } from '../../hunt/hunt.ts';
import type { HuntApi } from '../../hunt/messages.ts';
import { GUARANTEED } from '../../hunt/target.ts';
import { formatCount } from '../../kit/presentation/words.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import {
  defineCommand,
  type ProtocolOption,
  parseArguments,
  parserWithProtocols,
  UsageError,
} from '../command.ts';
import { type CustomProtocols, loadCustomProtocols } from '../custom/load.ts';
import { authorWarnings, formatWarnings } from '../custom/warnings.ts';
import { parseInteger } from '../option-values.ts';
import type { Terminal } from '../terminal.ts';
import { startThreads } from '../threads/start.ts';
import { checksOf, coverageWarnings, type ProtocolCheck } from './checks.ts';

const DEFAULT_SEEDS = 60;

/** Returns the random search as a check, unless there is nothing to search for. */
const searchChecks = (
  protocol: Protocol,
  { code, files }: CustomProtocols,
  seeds: number,
): readonly ProtocolCheck[] => {
  const story = protocol.scenarios.find(({ id }) => id === 'playground') ?? protocol.scenarios[0];
  if (story === undefined || seeds === 0 || !protocol.guarantees.some(({ holds }) => holds))
    return [];
  const { id, scenario } = story;
  const run = async (): Promise<readonly string[]> => {
    const result = await hunt({
      scenario,
      seeds,
      target: GUARANTEED,
      bounds: boundsFor(protocol, scenario),
      workers: startThreads<HuntApi>(1, code),
    });
    if (result.kind !== 'found') return [inconclusiveReason(result.coverage) ?? []].flat();
    const loaded = files.map((file) => `--protocol ${JSON.stringify(file)}`).join(' ');
    const { sentence, verdict } = result.found.sighting;
    return [
      `${verdict}: ${sentence}`,
      `To see the run: quorate hunt ${protocol.id}/${id} --for ${GUARANTEED} ${loaded}`,
    ];
  };
  return [
    {
      title: `${protocol.id} keeps its guarantees in ${formatCount(seeds, 'run')} with random faults`,
      run,
    },
  ];
};

const messageOf = (error: unknown): string =>
  error instanceof Error ? error.message : String(error);

/** Runs and prints checks, and returns whether all of them pass. */
const runChecks = async (
  checks: readonly ProtocolCheck[],
  { write }: Terminal,
): Promise<boolean> => {
  let passes = true;
  for (const { run, title } of checks) {
    const problems = await Promise.resolve()
      .then(run)
      .catch((error) => [messageOf(error)]);
    passes &&= problems.length === 0;
    write(
      `${problems.length === 0 ? 'pass' : 'FAIL'}  ${title}\n${problems.map((problem) => `      ${problem}\n`).join('')}`,
    );
  }
  return passes;
};

/** Runs `quorate test`. */
export const testCommand = defineCommand(async (args, terminal) => {
  const parser = parserWithProtocols('test')
    .description(
      'Tests the stories, rules, replay, presentation and guarantees of your own protocols.',
    )
    .argument('[files...]', 'the protocol files')
    .option('--seeds <count>', `the number of runs with random faults (default: ${DEFAULT_SEEDS})`);
  const { positionals, values } = parseArguments<ProtocolOption & { seeds?: string }>(parser, args);
  const seeds = parseInteger('seeds', values.seeds, [0, 1_000_000], DEFAULT_SEEDS);
  const custom = await loadCustomProtocols([...positionals, ...(values.protocol ?? [])]);
  if (custom === null)
    throw new UsageError('Name a protocol file, as in "quorate test ./mine.ts".');
  const plan = (protocol: Protocol): readonly ProtocolCheck[] => {
    try {
      return [...checksOf(protocol), ...searchChecks(protocol, custom, seeds)];
    } catch (error) {
      // Stories are parsed on first use.
      throw new UsageError(messageOf(error));
    }
  };
  let status = 0;
  for (const protocol of custom.protocols) {
    const passes = await runChecks(plan(protocol), terminal);
    if (!passes) status = 1;
    terminal.writeError(
      formatWarnings([
        ...(await authorWarnings(protocol)),
        ...(passes ? await coverageWarnings(protocol) : []),
      ]),
    );
  }
  return status;
});
