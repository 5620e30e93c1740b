import { useCallback } from 'react';
import {
  compareLocalViews,
  describeViews,
  type LocalEvent,
  type LocalViews,
} from '../../../../course/lessons/failure-models/local-views.ts';
import { createGlobalStore } from '../../../../runtime/stores.ts';
import { CheckMark } from '../../../../ui/CheckMark.tsx';
import { Stale } from '../../../../ui/Stale.tsx';
import { Status } from '../../../../ui/Status.tsx';
import { useAsync } from '../../../common/use-async.ts';
import { RadioButtonGroup } from '../Controls.tsx';
import styles from '../Table.module.css';
import { WatchStoryButton } from '../WatchStoryButton.tsx';

const useSettings = createGlobalStore(() => ({ observer: 'n2', heals: false }));

const EventCell = ({ event }: { readonly event: LocalEvent | undefined }) => (
  <td>
    {event && <span className={styles['time']}>{Math.round(event.atMicros / 1_000)} ms</span>}{' '}
    {event?.text ?? 'No event'}
  </td>
);

const EventTable = ({ observer, runs, rows }: LocalViews) => (
  <table className={styles['table']} aria-label={`Events at ${observer}`}>
    <thead>
      <tr>
        {runs.map(({ title }) => (
          <th key={title} className={styles['half']}>
            {title}
          </th>
        ))}
        <th>Same</th>
      </tr>
    </thead>
    <tbody>
      {[...rows.entries()].map(([position, { events, isSame }]) => (
        <tr key={position} data-differs={!isSame}>
          <EventCell event={events[0]} />
          <EventCell event={events[1]} />
          <td>
            <CheckMark label="" holds={isSame} />
          </td>
        </tr>
      ))}
    </tbody>
    <tfoot>
      <tr>
        {runs.map(({ title, story, ending }) => (
          <td key={title}>
            <p>
              In the end, <b>{ending}</b>.
            </p>
            <WatchStoryButton story={story} label={`Watch the ${title.toLowerCase()}`}>
              Watch
            </WatchStoryButton>
          </td>
        ))}
        <td />
      </tr>
    </tfoot>
  </table>
);

/**
 * A widget that lists one node's events in two runs side by side, one with a crash and one with a partition, and marks
 * which events are the same.
 */
export const CrashOrPartitionWidget = () => {
  const { observer, heals } = useSettings();
  const { latest, isStale, error } = useAsync(
    useCallback(() => compareLocalViews(observer, heals), [observer, heals]),
  );
  return (
    <>
      <RadioButtonGroup
        legend="Events at"
        options={['n2', 'n1']}
        value={observer}
        format={(id) => `${id}, the ${id === 'n1' ? 'primary' : 'backup'}`}
        onChange={(id) => useSettings.setState({ observer: id })}
      />
      <label>
        <input
          type="checkbox"
          checked={heals}
          onChange={({ target }) => useSettings.setState({ heals: target.checked })}
        />{' '}
        Heal the partition at 450 ms
      </label>
      <Stale when={isStale}>
        {latest && <EventTable {...latest} />}
        <Status>
          <b>{latest ? describeViews(latest) : error}</b>
        </Status>
      </Stale>
    </>
  );
};
