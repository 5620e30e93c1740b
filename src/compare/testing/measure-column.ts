import { loadProtocol } from '../../protocols/index.ts';
import { measureRun, type RunMeasurement, type RunMeasures } from '../runs/measure.ts';
import { type ColumnSetup, setUpColumn } from '../runs/setup.ts';
import { defaultWorkload } from '../runs/workload.ts';
import { addRuns, noRuns } from '../table/column-runs.ts';
import type { ComparedProtocol } from '../table/compared-protocol.ts';
import type { ComparisonCell, ComparisonColumn } from '../table/comparison.ts';
import { summariseColumn } from '../table/summarise.ts';
import type { Spread } from '../table/tally.ts';

/** Runs one protocol through a story on five servers, with seeds 1 to `seeds`. Throws if a run fails. */
export const measureColumn = async (
  story: string,
  protocol: string,
  seeds: number,
  parameters: ComparedProtocol['parameters'] = {},
): Promise<
  ComparisonColumn & {
    readonly setup: ColumnSetup;
    readonly measured: readonly RunMeasurement[];
    readonly measures: readonly RunMeasures[];
  }
> => {
  const setup = await setUpColumn(
    { story, servers: 5, workload: defaultWorkload },
    { protocol, parameters },
    loadProtocol,
  );
  const measured = Array.from({ length: seeds }, (_, index) => measureRun(setup, index + 1));
  const results = addRuns(noRuns, measured);
  if (results.problems.length > 0)
    throw new Error(`${protocol}, ${story}: ${results.problems[0]?.sentence}`);
  return { ...summariseColumn(setup, results, false), setup, measured, measures: results.runs };
};

/** Returns the distribution in a cell. Throws if the cell has no number. */
export const spreadIn = (cell: ComparisonCell): Spread => {
  if (cell.kind !== 'number') throw new Error(`Expected a number: ${JSON.stringify(cell)}`);
  return cell.spread;
};
