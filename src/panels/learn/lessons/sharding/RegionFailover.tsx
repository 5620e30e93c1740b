import { useCallback } from 'react';
import { type Replication, runFailover } from '../../../../course/lessons/sharding/failover.ts';
import { formatCount } from '../../../../kit/presentation/words.ts';
import { createGlobalStore } from '../../../../runtime/stores.ts';
import { Stale } from '../../../../ui/Stale.tsx';
import { Status } from '../../../../ui/Status.tsx';
import { useAsync } from '../../../common/use-async.ts';
import { LabelledSlider, RadioButtonGroup } from '../Controls.tsx';
import layout from '../Layout.module.css';
import { WatchStoryButton } from '../WatchStoryButton.tsx';
import styles from './Sharding.module.css';

const useReplication = createGlobalStore<Replication>(() => ({
  isSynchronous: false,
  delayMillis: 80,
}));

/** The acknowledged writes that a failover to another region loses. */
export const RegionFailover = () => {
  const replication = useReplication();
  const { latest, isStale, error } = useAsync(
    useCallback(() => runFailover(replication), [replication]),
  );
  return (
    <>
      <RadioButtonGroup
        legend="Replication between the clusters"
        options={[false, true]}
        value={replication.isSynchronous}
        format={(isSynchronous) => (isSynchronous ? 'Synchronous' : 'Asynchronous')}
        onChange={(isSynchronous) => useReplication.setState({ isSynchronous })}
      />
      <LabelledSlider
        label="Delay between regions"
        minimum={20}
        maximum={160}
        step={20}
        value={replication.delayMillis}
        valueText={`${replication.delayMillis} ms`}
        onChange={(delayMillis) => useReplication.setState({ delayMillis })}
      />
      {error && <p role="alert">{error}</p>}
      {latest && (
        <Stale when={isStale}>
          <div className={layout['row']} aria-hidden="true">
            {latest.writes.map((write) => (
              <span key={write.value} className={styles['write']} data-lost={write.isLost}>
                x={write.value}
              </span>
            ))}
          </div>
          <Status>
            Each write takes <b>{latest.writeLatencyMillis} ms</b>. The failover loses{' '}
            <b>
              {latest.lostCount} of {formatCount(latest.writes.length, 'acknowledged write')}
            </b>
            , and the standby cluster returns x={latest.valueAfterFailover}.
          </Status>
          <div>
            <WatchStoryButton story={latest.story} label="Watch the failover" />
          </div>
        </Stale>
      )}
    </>
  );
};
