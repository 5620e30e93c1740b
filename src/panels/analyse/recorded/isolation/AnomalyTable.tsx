import { METHOD_NAMES } from '../../../../protocols/concurrency-control/index.ts';
import { type AnomalyResult, scheduleOf } from '../../../../scenario/schedules/anomalies.ts';
import { useAsync } from '../../../common/use-async.ts';
import { CONCURRENCY_CONTROL_METHODS, runAnomalies } from './anomaly-table.ts';
import styles from './Isolation.module.css';
import { openSchedule } from './open-schedule.ts';

const RESULTS: Readonly<Record<AnomalyResult, string>> = {
  occurs: 'occurs',
  wait: 'waits',
  abort: 'aborts',
  versions: 'hides',
};

/** Which method allows which anomaly, computed from runs that the cells open. */
export const AnomalyTable = () => {
  const { value: rows, error } = useAsync(runAnomalies);
  if (error) return <p role="alert">{error}</p>;
  if (rows === undefined) return <p data-loading>Running the schedules…</p>;
  return (
    <>
      <div className={styles['scroller']}>
        <table className={styles['table']} aria-label="Anomalies under each method">
          <thead>
            <tr>
              <th scope="col">Anomaly</th>
              {CONCURRENCY_CONTROL_METHODS.map(({ label }) => (
                <th key={label} scope="col">
                  {label}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ anomaly, cells }) => (
              <tr key={anomaly.id}>
                <th scope="row">
                  {anomaly.title} ({anomaly.id}) <span>{anomaly.summary}</span>
                </th>
                {cells.map(({ method, result }) => (
                  <td key={method}>
                    <button
                      type="button"
                      data-occurs={result === 'occurs'}
                      aria-label={`${anomaly.title}, ${METHOD_NAMES[method]}: ${RESULTS[result]}`}
                      onClick={() =>
                        openSchedule(scheduleOf(anomaly), method, {
                          title: `${anomaly.title}: ${anomaly.text}`,
                        })
                      }
                    >
                      {RESULTS[result]}
                    </button>
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <p className={styles['note']}>
        Each cell is one run of the anomaly’s schedule; select it to watch. A method prevents the
        anomaly if it <b>aborts</b> a transaction, if a step <b>waits</b>, or if it <b>hides</b> a
        write from the other transaction. The anomalies are those of Martin Kleppmann’s{' '}
        <a href="https://github.com/ept/hermitage">Hermitage</a>.
      </p>
    </>
  );
};
