import { useCallback } from 'react';
import {
  placements,
  type ReplicasPerRegion,
  runOutages,
} from '../../../../course/lessons/sharding/placement.ts';
import { createGlobalStore } from '../../../../runtime/stores.ts';
import { CheckMark } from '../../../../ui/CheckMark.tsx';
import { Stale } from '../../../../ui/Stale.tsx';
import { Status } from '../../../../ui/Status.tsx';
import { useAsync } from '../../../common/use-async.ts';
import { RadioButtonGroup } from '../Controls.tsx';
import layout from '../Layout.module.css';
import { WatchStoryButton } from '../WatchStoryButton.tsx';
import styles from './Sharding.module.css';

const usePlacement = createGlobalStore<ReplicasPerRegion>(() => placements[1]);

/** The write latency of a placement, and the regions whose loss it survives. */
export const ReplicaPlacement = () => {
  const placement = usePlacement();
  const { latest, isStale, error } = useAsync(
    useCallback(() => runOutages(placement), [placement]),
  );
  return (
    <>
      <RadioButtonGroup
        legend="Replicas per region"
        options={placements}
        value={placement}
        format={(counts) => counts.join(' + ')}
        onChange={(choice) => usePlacement.setState(choice, true)}
      />
      {error && <p role="alert">{error}</p>}
      <Stale when={isStale}>
        <div className={styles['tiles']}>
          {latest?.map(({ region, servers, story, survives }) => (
            <div key={region} className={styles['tile']}>
              <b>{region}</b>
              <div className={layout['row']}>
                {servers.map((id) => (
                  <span key={id} className={styles['server']}>
                    {id}
                  </span>
                ))}
              </div>
              <CheckMark label="Available without it" holds={survives} />
              <WatchStoryButton story={story} label={`Watch ${region} fail`} />
            </div>
          ))}
        </div>
        {latest && (
          <Status>
            A write normally takes <b>{latest[0]?.healthyLatencyMillis} ms</b>. The cluster{' '}
            <b>
              {latest.every(({ survives }) => survives)
                ? 'survives the loss of any one region'
                : 'depends on one region'}
            </b>
            .
          </Status>
        )}
      </Stale>
    </>
  );
};
