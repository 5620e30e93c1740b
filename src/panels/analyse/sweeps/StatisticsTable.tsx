import type { SweepResult } from '../../../compare/sweeps/run-sweep.ts';
import { tipAttributes } from '../../../ui/Button.tsx';
import { type TrialDot, trialAtQuantile, trialDotsOf, valueText } from './chart-data.ts';
import styles from './Tables.module.css';

interface NumbersProps {
  readonly result: SweepResult;
  /** The index of the measure. */
  readonly measure: number;
  readonly onOpen: (dot: TrialDot) => void;
}

const quantiles = [
  { share: 0.05, title: '5th percentile' },
  { share: 0.5, title: 'Median' },
  { share: 0.95, title: '95th percentile' },
  { share: 1, title: 'Greatest' },
] as const;

/** A measure's statistics for each combination, with links to their runs. */
export const StatisticsTable = ({ measure: place, onOpen, result }: NumbersProps) => {
  const { sweep, measures, points } = result;
  const measure = measures[place];
  if (measure === undefined) return null;
  return (
    // Keyboard users must be able to scroll it sideways.
    // biome-ignore lint/a11y/noNoninteractiveTabindex: see above
    <div className={styles['scroll']} tabIndex={0} role="region" aria-label="The numbers">
      <table className={styles['table']}>
        <thead>
          <tr>
            {sweep.vary.map(({ name }) => (
              <th key={name} scope="col" data-names="true">
                {name}
              </th>
            ))}
            <th scope="col">{measure.isVerdict ? 'Share of runs' : 'Mean'}</th>
            <th scope="col">Standard error</th>
            {measure.isVerdict ? (
              <th scope="col">Runs</th>
            ) : (
              quantiles.map(({ title }) => (
                <th key={title} scope="col">
                  {title}
                </th>
              ))
            )}
          </tr>
        </thead>
        <tbody>
          {points.map((point, at) => {
            const name = point.levels.map(({ label }) => label).join(', ');
            const spread = point.spreads[place] ?? null;
            const dots = trialDotsOf(point, at, place);
            const open = (dot: TrialDot | undefined, words: string, text: string) =>
              dot === undefined ? (
                '–'
              ) : (
                <button
                  type="button"
                  aria-label={`${name}, ${words}: ${text}. Open its run`}
                  {...tipAttributes({ tip: `Open this run, seed ${dot.seed}` })}
                  onClick={() => onOpen(dot)}
                >
                  {text}
                </button>
              );
            return (
              <tr key={name}>
                {point.levels.map(({ label }, factor) => (
                  <th key={sweep.vary[factor]?.name} scope="row" data-names="true">
                    {label}
                  </th>
                ))}
                <td>{spread === null ? '–' : valueText(spread.mean, measure)}</td>
                <td>{spread?.error == null ? '–' : valueText(spread.error, measure)}</td>
                {measure.isVerdict ? (
                  <td className={styles['runs']}>
                    {dots.at(-1)?.value === 1 && open(dots.at(-1), 'example', 'example')}
                    {dots[0]?.value === 0 && open(dots[0], 'counterexample', 'counterexample')}
                  </td>
                ) : (
                  quantiles.map(({ share, title }) => {
                    const dot = trialAtQuantile(dots, share);
                    return (
                      <td key={title}>
                        {open(dot, title, dot === undefined ? '' : valueText(dot.value, measure))}
                      </td>
                    );
                  })
                )}
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
};
