import { loadHistoryFigure } from '../../../../course/lecture/figures/history-figure.ts';
import { useAsync } from '../../../common/use-async.ts';
import { StaticHistory } from '../../slides/StaticHistory.tsx';
import styles from './ExampleHistories.module.css';

/** The values of the last reads of c1 and c3. */
const LAST_READS = { A: [2, 2], B: [1, 2], C: [2, 1] } as const;

const loadHistories = () =>
  Promise.all(
    Object.entries(LAST_READS).map(async ([name, [first, second]]) => ({
      title: `History ${name}`,
      figure: await loadHistoryFigure(
        `c1: write x=1 [10, 70]; c2: write x=2 [50, 110]; c3: read x=2 [80, 120]; c1: read x=${first} [140, 190]; c3: read x=${second} [150, 200]`,
        [],
      ),
    })),
  );

/** The worked examples of the chapter on consistency, as intervals. */
export const ExampleHistories = () =>
  useAsync(loadHistories).value?.map(({ figure, title }) => (
    <div
      key={title}
      className={styles['history']}
      role="img"
      aria-label={`${title}. ${figure.description}`}
    >
      <b>{title}</b>
      <StaticHistory figure={figure} />
    </div>
  ));
