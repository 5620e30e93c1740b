import type { SweepResult } from '../../../compare/sweeps/run-sweep.ts';
import { valueText } from './chart-data.ts';
import styles from './Tables.module.css';

const plain = { isVerdict: false, unit: '' } as const;

/**
 * A table of published reference values beside the measured ones. Each has its source and, if the two disagree, any
 * known reason.
 */
export const PublishedReferenceValues = ({ result }: { readonly result: SweepResult }) => {
  const { checks, sweep, measures, points } = result;
  const there = points.map(({ levels }) => String(levels.map(({ label }) => label)));
  const published = (sweep.published ?? []).filter(({ at }) => there.includes(String(at)));
  if (published.length === 0) return null;
  return (
    <section className={styles['published']} aria-labelledby="published-figures">
      <h3 id="published-figures">Reference values</h3>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls sideways where it has no room */}
      <div className={styles['scroll']} tabIndex={0} role="region" aria-label="Reference values">
        <table className={styles['table']}>
          <thead>
            <tr>
              <th scope="col" data-names="true">
                Figure
              </th>
              <th scope="col">Reference</th>
              <th scope="col">Tolerance</th>
              <th scope="col">Measured</th>
              <th scope="col" className={styles['source']}>
                Source
              </th>
            </tr>
          </thead>
          <tbody>
            {published.map((figure) => {
              const { at, measure: id, note, source, statistic, tolerance, value } = figure;
              const measure = measures.find((each) => each.id === id) ?? plain;
              const title = 'title' in measure ? measure.title : id;
              const check = checks.find(
                (each) =>
                  each.measure === id &&
                  each.statistic === statistic &&
                  each.source === source &&
                  String(each.at) === String(at),
              );
              return (
                <tr key={`${id} ${statistic} ${at} ${source}`}>
                  <th scope="row" data-names="true">
                    {at.join(', ')}: {title.toLowerCase()}, {statistic}
                  </th>
                  <td>{valueText(value, measure)}</td>
                  <td>± {valueText(tolerance, measure)}</td>
                  <td data-tone={check === undefined ? 'none' : check.agrees ? 'good' : 'fair'}>
                    {check === undefined
                      ? 'pending'
                      : `${valueText(check.ours, measure)} ${check.agrees ? '✓' : '≠'}`}
                  </td>
                  <td className={styles['source']}>
                    {source}
                    {note !== undefined && check?.agrees !== true && `. ${note}`}
                  </td>
                </tr>
              );
            })}
          </tbody>
        </table>
      </div>
    </section>
  );
};
