import { useMemo } from 'react';
import type { SweepResult } from '../../../compare/sweeps/run-sweep.ts';
import type { SweepView } from '../../../compare/sweeps/sweep-address.ts';
import type { DrawingForm } from '../../../sim/protocol/sweep.ts';
import { Button } from '../../../ui/Button.tsx';
import { Select } from '../../../ui/Select.tsx';
import { Switch } from '../../../ui/Switch.tsx';
import { ErrorMessage } from '../../common/ErrorMessage.tsx';
import { navigateToRun } from '../../common/open-run.ts';
import { useAsyncAction } from '../../common/use-async.ts';
import { usePersistentJob } from '../../common/use-job.ts';
import { changeChart } from './change.ts';
import { chartTypesFor, markBinaryMeasures, type TrialDot } from './chart-data.ts';
import { loadTrial } from './open-trial.ts';
import { PublishedReferenceValues } from './PublishedReferenceValues.tsx';
import { SaveButtons } from './SaveButtons.tsx';
import { StatisticsTable } from './StatisticsTable.tsx';
import { SweepChart } from './SweepChart.tsx';
import styles from './SweepTrialsRunner.module.css';
import { sweepTrialsJob } from './trials-store.ts';

const formWords: Readonly<Record<DrawingForm, string>> = {
  cumulative: 'Cumulative',
  bands: 'Lines',
  heat: 'Heat map',
  bars: 'Bars',
};

interface SweepTrialsRunnerProps {
  readonly shown: SweepView;
}

/** Runs a sweep and shows its progress and results. */
export const SweepTrialsRunner = ({ shown }: SweepTrialsRunnerProps) => {
  // Changing only the chart must not rerun the trials.
  const { drawn: _, ...sweep } = shown.sweep;
  const {
    status,
    progress: result = null,
    error: failure = null,
    cancel,
    restart,
  } = usePersistentJob(sweepTrialsJob, sweep, { isSearch: true });
  const isRunning = status === 'running';
  const problem = result?.points
    .flatMap(({ trials }) => trials)
    .find((trial) => trial.kind === 'problem');
  return (
    <section className={styles['trials']} aria-label="Trials">
      <div className={styles['progress']}>
        <Progress result={result} isRunning={isRunning} />
        {isRunning ? (
          <Button onClick={cancel}>Stop</Button>
        ) : (
          (result === null || result.done < result.total) &&
          failure === null && <Button onClick={restart}>Resume</Button>
        )}
      </div>
      {failure !== null && (
        <ErrorMessage className={styles['mistake']} role="alert" text={failure} />
      )}
      {problem?.kind === 'problem' && (
        <ErrorMessage
          className={styles['mistake']}
          role="alert"
          text={`Some trials failed. Seed ${problem.seed}: ${problem.sentence}`}
        />
      )}
      {result !== null && <Outcome shown={shown} result={result} />}
    </section>
  );
};

interface ProgressProps {
  readonly result: SweepResult | null;
  readonly isRunning: boolean;
}

const Progress = ({ isRunning, result }: ProgressProps) => {
  if (result === null) return <p>{isRunning ? 'Starting' : 'No trials'}</p>;
  const { done, total } = result;
  return (
    <p>
      {done < total ? `${done} of ${total} trials` : `${total} trials`}{' '}
      {isRunning && <progress aria-label="Trials completed" max={total} value={done} />}
    </p>
  );
};

const Outcome = ({
  result: measured,
  shown,
}: SweepTrialsRunnerProps & { readonly result: SweepResult }) => {
  const result = useMemo(() => markBinaryMeasures(measured), [measured]);
  const action = useAsyncAction();
  const { drawn = {} } = shown.sweep;
  const place = Math.max(
    0,
    result.measures.findIndex(({ id }) => id === drawn.measure),
  );
  const measure = result.measures[place];
  if (measure === undefined) return null;
  const forms = chartTypesFor(result.sweep, measure);
  const form = forms.find((each) => each === drawn.form) ?? forms[0] ?? 'bars';
  const least = Math.min(...result.points.map(({ spreads }) => spreads[place]?.min ?? 1));
  const canBeLogarithmic = (form === 'cumulative' || form === 'bands') && least > 0;
  const isLogarithmic = canBeLogarithmic && drawn.logarithmic === true;
  const open = (dot: TrialDot): void =>
    action.open(
      () => loadTrial(result, dot),
      (trial) => trial && navigateToRun(trial.protocol, trial),
    );
  const varied = result.sweep.vary.map(({ name }) => name.toLowerCase()).join(' and ');
  const name = `${measure.title} by ${varied}, drawn as ${formWords[form].toLowerCase()}. The numbers are in the table below.`;
  return (
    <>
      <figure className={styles['figure']}>
        <figcaption className={styles['controls']}>
          <Select
            label="Measure"
            choices={result.measures.map(({ id, title }) => ({ value: id, label: title }))}
            value={measure.id}
            onChange={(id) => changeChart(shown, { measure: id })}
          />
          <Select
            label="Chart type"
            choices={forms.map((each) => ({ value: each, label: formWords[each] }))}
            value={form}
            onChange={(next) =>
              changeChart(shown, { form: forms.find((each) => each === next) ?? form })
            }
          />
          {canBeLogarithmic && (
            <span className={styles['switch']}>
              <Switch
                label="Logarithmic axis"
                on={isLogarithmic}
                onChange={(logarithmic) => changeChart(shown, { logarithmic })}
              />
              <span aria-hidden="true">Logarithmic axis</span>
            </span>
          )}
        </figcaption>
        <SweepChart
          result={result}
          measure={place}
          form={form}
          isLogarithmic={isLogarithmic}
          name={name}
          onOpen={open}
        />
      </figure>
      {action.error !== undefined && <span role="alert">{action.error}</span>}
      <SaveButtons part={{ result, measure: place, form, isLogarithmic }} />
      <StatisticsTable result={result} measure={place} onOpen={open} />
      <PublishedReferenceValues result={result} />
    </>
  );
};
