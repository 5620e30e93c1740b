import { causeOf } from '../../check/run/violation-cause.ts';
import { formatCount } from '../../kit/presentation/words.ts';
import { wrongExpectation } from '../../scenario/stories/expectations.ts';
import { applyChanges, refuseIdleChanges } from '../changes.ts';
import { defineCommand, UsageError } from '../command.ts';
import { loadCustomProtocols } from '../custom/load.ts';
import { authorWarnings, formatWarnings } from '../custom/warnings.ts';
import { applySettings } from '../settings.ts';
import { parseSimArguments } from './arguments.ts';
import { historyText } from './history-text.ts';
import { loadScenario } from './load.ts';
import { runSeed, type SeedResult } from './run-seed.ts';
import { runSeeds } from './seeds.ts';
import { summaryText } from './summary.ts';
import { reportText } from './text.ts';
import { writeTrace } from './trace.ts';

/** Formats one seed's report or error for `--json`. */
const jsonLine = (result: SeedResult): string =>
  `${JSON.stringify(result.kind === 'report' ? result.report : { seed: result.seed, problem: result.sentence })}\n`;

const statusOf = (results: readonly SeedResult[]): number => {
  const isWhole = (result: SeedResult) =>
    result.kind === 'report' && result.report.stopped === null;
  if (!results.every(isWhole)) return 2;
  const isFine = results.every((result) => result.kind === 'problem' || result.report.asExpected);
  return isFine ? 0 : 1;
};

/** Runs `quorate sim`. */
export const simCommand = defineCommand(async (args, { write, writeError, progress }) => {
  const options = parseSimArguments(args);
  const custom = await loadCustomProtocols(options.protocolFiles);
  const loaded = await loadScenario(options.input, writeError);
  if (loaded.kind === 'problem') throw new UsageError(loaded.sentence);
  const { lineOf, protocol } = loaded;
  const changed = applyChanges(loaded, options, writeError);
  const scenario = applySettings(loaded, changed, options.settings);
  await refuseIdleChanges(loaded.protocol, scenario, options);
  const mistake = wrongExpectation(protocol, scenario);
  if (mistake !== null) {
    throw new UsageError(
      lineOf === undefined ? mistake : `Line ${lineOf(['expectations'])}: ${mistake}`,
    );
  }

  const untilMicros = options.untilMicros ?? scenario.untilMicros;
  // Actions awaited from the reader are inserted into the script, so its entries no longer match their lines.
  const isAsWritten = loaded.scenario.captions?.some(({ awaits }) => awaits !== undefined) !== true;
  const runOne = (seed: number): SeedResult =>
    runSeed({ protocol, scenario, untilMicros, seed }, isAsWritten ? lineOf : undefined);
  const range = options.seeds ?? { first: scenario.seed, last: scenario.seed };
  const total = range.last - range.first + 1;
  if (custom?.protocols.some(({ id }) => id === protocol.id))
    writeError(formatWarnings(await authorWarnings(protocol, { ...scenario, seed: range.first })));
  if (options.captions) {
    const { writeCaptions } = await import('./captions.ts');
    await writeCaptions(
      { protocol, scenario, untilMicros, seed: range.first },
      options.json,
      write,
    );
    return 0;
  }
  if (options.waits) {
    const { writeWaits } = await import('./waits.ts');
    writeWaits({ protocol, scenario, untilMicros, seed: range.first }, options.json, write);
    return 0;
  }
  if (options.trace) {
    const sentence = writeTrace({ protocol, scenario, untilMicros, seed: range.first }, write);
    if (sentence !== null) throw new UsageError(sentence);
    return 0;
  }
  if (options.history !== null) {
    const history = historyText(
      { protocol, scenario, untilMicros, seed: range.first },
      options.history,
    );
    if (history.kind === 'problem') throw new UsageError(history.sentence);
    write(history.text);
    if (history.left > 0) {
      const left = formatCount(history.left, 'operation');
      writeError(`Left out: ${left} on keys that ${options.history} cannot represent.\n`);
    }
    return 0;
  }
  if (total === 1) {
    const result = runOne(range.first);
    if (result.kind === 'problem') throw new UsageError(result.sentence);
    const { report } = result;
    if (!options.json)
      write(
        reportText(
          report,
          protocol,
          (verdict) => causeOf({ protocol, scenario }, verdict) === 'rule',
        ),
      );
    if (options.why && report.stopped !== null)
      writeError('--why cannot explain a run that stopped early.\n');
    const why =
      options.why && report.stopped === null
        ? await (await import('./why.ts')).explainRun(
            { protocol, scenario, untilMicros, seed: range.first },
            report,
            options.json,
            (text) => {
              if (process.stderr.isTTY) progress?.(() => text);
            },
          )
        : undefined;
    if (options.json)
      write(`${JSON.stringify({ ...report, why: why?.answers, safeguards: why?.safeguards })}\n`);
    else if (why) write(why.text);
    return statusOf([result]);
  }

  const results: SeedResult[] = [];
  await runSeeds({ scenario, untilMicros, runOne, customCode: custom?.code }, range, (result) => {
    results.push(result);
    if (options.json) write(jsonLine(result));
    if (result.kind === 'problem') writeError(`Seed ${result.seed}: ${result.sentence}\n`);
    if (process.stderr.isTTY) progress?.(() => `${results.length} of ${total} seeds`);
  });
  if (!options.json) write(summaryText(results, protocol));
  return statusOf(results);
});
