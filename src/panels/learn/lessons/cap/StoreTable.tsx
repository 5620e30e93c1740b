import { Play } from 'lucide-react';
import { useCallback } from 'react';
import { runStores } from '../../../../course/lessons/cap/stores.ts';
import { describeReply } from '../../../../course/lessons/replies.ts';
import { CheckMark } from '../../../../ui/CheckMark.tsx';
import { useAsync } from '../../../common/use-async.ts';
import styles from '../Table.module.css';
import { WatchStoryButton } from '../WatchStoryButton.tsx';

const StoreTable = ({ isPartitioned }: { readonly isPartitioned: boolean }) => {
  const { value, error } = useAsync(useCallback(() => runStores(isPartitioned), [isPartitioned]));
  if (error) return <p role="alert">{error}</p>;
  const network = isPartitioned ? 'in a partition' : 'on a healthy network';
  return (
    <table className={styles['table']} aria-label={`Stores ${network}`}>
      <thead>
        <tr>
          <th>Store</th>
          <th>Write in the east</th>
          <th>Read in the west</th>
          <th>Run</th>
        </tr>
      </thead>
      <tbody>
        {value?.map(({ name, story, operations: [write, read], isLinearizable, isAvailable }) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            <td>{describeReply(write)}</td>
            <td>
              <p>{describeReply(read)}</p>
              <CheckMark label="linearizable" holds={isLinearizable} />{' '}
              {isPartitioned && <CheckMark label="available" holds={isAvailable} />}
            </td>
            <td>
              <WatchStoryButton story={story} label={`Watch ${name} ${network}`}>
                <Play size="1em" aria-hidden="true" />
              </WatchStoryButton>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
};

/** A table of how each store behaves in a partition, where it must choose between linearizability and availability. */
export const CapChoiceTable = () => <StoreTable isPartitioned />;

/** A table of how each store behaves on a healthy network, where it must choose between linearizability and latency. */
export const LatencyChoiceTable = () => <StoreTable isPartitioned={false} />;
