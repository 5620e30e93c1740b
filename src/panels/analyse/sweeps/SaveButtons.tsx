import { trialsTable } from '../../../compare/sweeps/trials-table.ts';
import { csvFile } from '../../../scenario/csv.ts';
import { Button } from '../../../ui/Button.tsx';
import { fileNameOf, saveFile } from '../../../ui/save-file.ts';
import { chartFile } from './chart-file.ts';
import type { ChartSpec } from './draw.ts';
import styles from './SweepTrialsRunner.module.css';

/** Saves the chart, or every trial with its numbers. */
export const SaveButtons = ({ part }: { readonly part: ChartSpec }) => {
  const { result } = part;
  const name = fileNameOf(result.sweep.title);
  return (
    <div className={styles['progress']}>
      <p>A dot or a number opens its run.</p>
      <Button tip="Save the chart as SVG" onClick={() => saveFile(`${name}.svg`, chartFile(part))}>
        SVG
      </Button>
      <Button
        tip="Save every trial as CSV"
        onClick={() => saveFile(`${name}.csv`, csvFile(trialsTable(result)))}
      >
        CSV
      </Button>
    </div>
  );
};
