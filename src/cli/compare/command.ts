import { compare } from '../../compare/compare.ts';
import type { CompareApi } from '../../compare/jobs/jobs.ts';
import { startOf, validateComparison } from '../../compare/runs/run-start.ts';
import { setUpColumn } from '../../compare/runs/setup.ts';
import type {
  ComparisonCell,
  ProtocolComparison,
  RunReference,
} from '../../compare/table/comparison.ts';
import { differencesOf, legend, tableOf } from '../../compare/table/format.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { csvTable } from '../../scenario/csv.ts';
import { encodeLink } from '../../scenario/links/encode-link.ts';
import { explainIdleParameter } from '../../scenario/setup-warnings.ts';
import { escapeMarkdown, markdownTable, textTable } from '../../scenario/table.ts';
import { wrapWords } from '../../text/text-width.ts';
import { defineCommand, UsageError } from '../command.ts';
import { startThreads } from '../threads/start.ts';
import { type ComparisonOutputFormat, parseCompareArguments } from './arguments.ts';

const shownIn = (cell: ComparisonCell): readonly RunReference[] => {
  switch (cell.kind) {
    case 'number':
      return [cell.median, cell.worst];
    case 'consistency':
    case 'answer':
      return [cell.shown];
    case 'pending':
    case 'none':
      return [];
  }
};

/** The links of the runs that the cells name, by column: `{ "12@1050000": "#/raft/s/2/…" }`. */
const linksOf = async ({
  columns,
  order,
}: ProtocolComparison): Promise<readonly Record<string, string>[]> =>
  Promise.all(
    columns.map(async (column) => {
      const links: Record<string, string> = {};
      for (const shown of Object.values(column.cells).flatMap(shownIn)) {
        const { protocol, ...opening } = await startOf(
          order,
          column.contender,
          shown,
          loadProtocol,
        );
        const name = `${shown.seed}@${shown.atMicros}${shown.isSaturated ? ' saturated' : ''}`;
        const link = encodeLink(
          { ...opening, eventCount: null, revision: protocol.revision },
          protocol.scenarios,
        );
        if (link.kind === 'link') links[name] = link.hash;
      }
      return links;
    }),
  );

const MAX_CELL_CHARACTERS = 30;

/** Wraps long cells at spaces, so that a few columns fit in a terminal. */
const wrapRow = (row: readonly string[]): readonly (readonly string[])[] => {
  const cells = row.map((text, column) =>
    column === 0
      ? [text]
      : wrapWords(text.split(' '), ({ length }) => length <= MAX_CELL_CHARACTERS),
  );
  const height = Math.max(...cells.map(({ length }) => length));
  return Array.from({ length: height }, (_, line) => cells.map((lines) => lines[line] ?? ''));
};

const textOf = async (
  comparison: ProtocolComparison,
  form: ComparisonOutputFormat,
): Promise<string> => {
  const table = tableOf(comparison);
  const [header = [], ...rows] = table.map((row) => row.map(escapeMarkdown));
  const { columns, order, sentence, takeaway, title } = comparison;
  switch (form) {
    case 'json':
      return `${JSON.stringify({ ...comparison, links: await linksOf(comparison) })}\n`;
    case 'csv':
      return csvTable(table);
    case 'markdown':
      return markdownTable(header, rows);
    case 'text': {
      const { first, last } = order.seeds;
      const differences = columns.flatMap(differencesOf);
      const problems = columns.flatMap((column) =>
        column.problems
          .slice(0, 3)
          .map((each) => `${column.title}, seed ${each.seed}: ${each.sentence}`),
      );
      return [
        `${title}. ${sentence}\n${order.servers} servers, seeds ${first} to ${last}\n\n`,
        textTable(table.flatMap(wrapRow)),
        `\n${takeaway}\n\n${legend}\n`,
        differences.length === 0
          ? ''
          : `\nDifferences from the textbook\n  ${differences.join('\n  ')}\n`,
        problems.length === 0 ? '' : `\nCould not be run\n  ${problems.join('\n  ')}\n`,
      ].join('');
    }
  }
};

/** Throws if a column has a setting without effect, since it would repeat another column under a false name. */
const refuseIdleSettings = async (order: ProtocolComparison['order']): Promise<void> => {
  for (const comparedProtocol of order.contenders) {
    for (const name of Object.keys(comparedProtocol.parameters ?? {})) {
      const { protocol, scenario } = await setUpColumn(order, comparedProtocol, loadProtocol);
      const [error] = explainIdleParameter(protocol, scenario, name);
      if (error !== undefined) throw new UsageError(`In ${protocol.id}, ${error}`);
    }
  }
};

/** Runs `quorate compare`. */
export const compareCommand = defineCommand(
  async (
    args,
    { catchInterrupt, progress, write },
    startWorkers: typeof startThreads<CompareApi> = startThreads,
  ) => {
    const options = await parseCompareArguments(args);
    const { form, order } = options;
    const mistake = await validateComparison(order, loadProtocol);
    if (mistake !== null) throw new UsageError(mistake);
    await refuseIdleSettings(order);
    let last: ProtocolComparison | null = null;
    const means = {
      loadProtocol,
      workers: startWorkers(options.workers, options.customCode),
      signal: catchInterrupt?.(),
    };
    for await (const comparison of compare(order, means)) {
      last = comparison;
      progress?.(() => `${comparison.done} of ${comparison.total} runs`);
    }
    if (last === null || last.done < last.total) return 130;
    write(await textOf(last, form));
    return last.columns.some(({ problems }) => problems.length > 0) ? 2 : 0;
  },
);
