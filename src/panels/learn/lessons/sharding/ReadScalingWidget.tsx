import { useCallback } from 'react';
import {
  measureScaling,
  type ReadScalingWorkload,
  workloads,
} from '../../../../course/lessons/sharding/read-scaling.ts';
import { formatCount } from '../../../../kit/presentation/words.ts';
import { createGlobalStore } from '../../../../runtime/stores.ts';
import { Stale } from '../../../../ui/Stale.tsx';
import { useAsync } from '../../../common/use-async.ts';
import { RadioButtonGroup } from '../Controls.tsx';
import layout from '../Layout.module.css';
import { WatchStoryButton } from '../WatchStoryButton.tsx';
import styles from './Sharding.module.css';

/** The throughput at which a bar is full. It is the same for all workloads, so that their bars can be compared. */
const AXIS_REQUESTS_PER_SECOND = 700;

const useWorkload = createGlobalStore<ReadScalingWorkload>(() => workloads[0]);

/** Measured throughput by number of replicas. */
export const ReadScalingWidget = () => {
  const workload = useWorkload();
  const { latest, isStale, error } = useAsync(
    useCallback(() => measureScaling(workload), [workload]),
  );
  return (
    <>
      <RadioButtonGroup
        legend="Workload"
        options={workloads}
        value={workload}
        format={({ label }) => label}
        onChange={(choice) => useWorkload.setState(choice, true)}
      />
      {error && <p role="alert">{error}</p>}
      <Stale when={isStale}>
        <ul aria-live="polite">
          {latest?.map(({ servers, story, requestsPerSecond }) => (
            <li key={servers} className={styles['throughput']}>
              <div>
                {formatCount(servers, 'replica')}: <b>{requestsPerSecond} per second</b>
                <span className={styles['bar']}>
                  <span
                    style={{ width: `${(100 * requestsPerSecond) / AXIS_REQUESTS_PER_SECOND}%` }}
                  />
                </span>
              </div>
              <WatchStoryButton story={story} label={`Watch ${formatCount(servers, 'replica')}`}>
                Watch
              </WatchStoryButton>
            </li>
          ))}
        </ul>
      </Stale>
      <p className={layout['note']}>
        Measured on Zab at full load. A request costs the server that receives it 10 ms of CPU time,
        and replication costs none.
      </p>
    </>
  );
};
