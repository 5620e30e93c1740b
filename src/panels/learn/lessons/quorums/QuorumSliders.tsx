import { useCallback, useId } from 'react';
import {
  clampCluster,
  faultModels,
  MAX_SERVERS,
  type QuorumLessonCluster,
  worstCase,
} from '../../../../course/lessons/quorums/fault-models.ts';
import { createGlobalStore } from '../../../../runtime/stores.ts';
import { CheckMark } from '../../../../ui/CheckMark.tsx';
import { Slider } from '../../../../ui/Slider.tsx';
import { Stale } from '../../../../ui/Stale.tsx';
import { Status } from '../../../../ui/Status.tsx';
import { useAsync } from '../../../common/use-async.ts';
import { OverlappingQuorumsRow } from '../../slides/OverlappingQuorumsRow.tsx';
import layout from '../Layout.module.css';
import { WatchStoryButton } from '../WatchStoryButton.tsx';
import styles from './Quorums.module.css';

/** The sliders' values. They are stored outside the widget, so that they survive opening a run in the simulator. */
const useCluster = createGlobalStore<QuorumLessonCluster>(() => ({ model: 'crash', n: 5, f: 2 }));
const change = (changes: Partial<QuorumLessonCluster>): void =>
  useCluster.setState((cluster) => clampCluster({ ...cluster, ...changes }));

const SYMBOLS = { correct: '', shared: '✓', crashed: '✗', byzantine: '!' } as const;
const LEGENDS = {
  'fail-stop': 'Servers marked ✗ have crashed.',
  crash: 'The worst case for two quorums, A and B. Servers marked ✓ are in both.',
  byzantine:
    'The worst case for two quorums, A and B. Servers marked ! are Byzantine; those marked ✓ are correct and in both.',
} as const;

/**
 * Draws the worst case for the chosen n and f. It is hidden from screen readers, because the text below it says the
 * same.
 */
const Overlap = (cluster: QuorumLessonCluster) => {
  const { model, n, f } = cluster;
  const size = n - f;
  return (
    <div className={styles['figure']} aria-hidden="true">
      <OverlappingQuorumsRow
        servers={worstCase(cluster).map((part) => ({ part, label: SYMBOLS[part] }))}
        quorums={
          model === 'fail-stop'
            ? undefined
            : [
                { label: 'A', size },
                { label: 'B', size },
              ]
        }
      />
      <p className={layout['note']}>{LEGENDS[model]}</p>
    </div>
  );
};

const Trials = ({ model, n, f }: QuorumLessonCluster) => {
  const { latest, isStale, error } = useAsync(
    useCallback(() => Promise.all(faultModels[model].trials(n, f)), [model, n, f]),
  );
  if (error) return <p role="alert">{error}</p>;
  return (
    <Stale when={isStale}>
      <ul aria-label="Simulated runs">
        {latest?.map(({ title, story, checks }) => (
          <li key={title} className={styles['trial']}>
            <div>
              <b>{title}</b>
              <p className={styles['checks']}>
                {checks.map((check) => (
                  <CheckMark key={check.label} {...check} />
                ))}
              </p>
            </div>
            <WatchStoryButton story={story} label={`Watch ${title}`}>
              Watch
            </WatchStoryButton>
          </li>
        ))}
      </ul>
    </Stale>
  );
};

/** Sliders for n and f, with the bound of each failure model and runs that test it. */
export const QuorumSliders = () => {
  const group = useId();
  const cluster = useCluster();
  const { model, n, f } = cluster;
  const { bound, serversNeeded, minServers, maxFaults, explain, note } = faultModels[model];
  return (
    <>
      <fieldset className={styles['checks']}>
        <legend>
          <b>Failure model</b>
        </legend>
        {(['fail-stop', 'crash', 'byzantine'] as const).map((each) => (
          <label key={each}>
            <input
              type="radio"
              name={group}
              checked={each === model}
              onChange={() => change({ model: each })}
            />{' '}
            {faultModels[each].title}
          </label>
        ))}
      </fieldset>
      <div className={styles['sliders']}>
        <span>
          Servers: <b>n = {n}</b>
        </span>
        <Slider
          label="Servers"
          minimum={minServers}
          maximum={MAX_SERVERS}
          step={1}
          value={n}
          onChange={(value) => change({ n: value })}
        />
        <span>
          Faults: <b>f = {f}</b>
        </span>
        <Slider
          label="Faults"
          minimum={0}
          maximum={Math.max(1, maxFaults(n))}
          step={1}
          value={f}
          onChange={(value) => change({ f: value })}
        />
      </div>
      <Overlap {...cluster} />
      <Status>
        <b>
          {n >= serversNeeded(f) ? 'Enough' : 'Too few'} servers: the minimum is {bound} ={' '}
          {serversNeeded(f)}.
        </b>{' '}
        {explain(n, f)}
      </Status>
      <Trials {...cluster} />
      <p className={layout['note']}>{note}</p>
    </>
  );
};
