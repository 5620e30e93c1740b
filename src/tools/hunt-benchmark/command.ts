import { Command } from 'commander';
import { defineCommand, parseArguments } from '../../cli/command.ts';
import { parseInteger } from '../../cli/option-values.ts';
import { protocols } from '../../protocols/index.ts';
import { benchmarkCases, runsToFind } from './cases.ts';

const createParser = () =>
  new Command('npm run -s hunt-benchmark --')
    .description(
      'Measures how many runs random search needs to find each switched-off safety rule and past bug.',
    )
    .argument('[filters...]', '"rule", "mutant", or the start of an ID, such as raft/')
    .option('--seeds <count>', 'maximum number of runs per case (default: 20000)')
    .addHelpText(
      'after',
      '\nExit status: 0 if every case was found, 1 if any was missed, 2 for an invalid command.',
    );

/** Runs the search benchmark and returns its exit status. */
export const huntBenchmarkCommand = defineCommand(async (args, { write, writeError }) => {
  const { positionals: filters, values } = parseArguments<{ seeds?: string }>(createParser(), args);
  const maxRuns = parseInteger('seeds', values.seeds, [1, 100_000_000], 20_000);
  const cases = (await Promise.all(protocols.map(({ load }) => load())))
    .flatMap(benchmarkCases)
    .filter(
      ({ id, kind }) =>
        filters.length === 0 || filters.some((each) => each === kind || id.startsWith(each)),
    );
  if (cases.length === 0) {
    writeError(`No case matches ${filters.join(' or ')}. Try a protocol ID such as raft.\n`);
    return 2;
  }
  const misses: string[] = [];
  write('| Defect | Kind | Runs | Violated property |\n|-|-|-:|-|\n');
  for (const each of cases) {
    const found = await runsToFind(each, maxRuns);
    if (found === null) misses.push(each.id);
    write(
      `| ${each.id} | ${each.kind} | ${found?.runs ?? 'missed'} | ${found?.property ?? ''} |\n`,
    );
  }
  write(
    `\nFound ${cases.length - misses.length} of ${cases.length} within ${maxRuns} runs each.\n`,
  );
  if (misses.length === 0) return 0;
  write(`Missed: ${misses.join(', ')}\n`);
  return 1;
});
