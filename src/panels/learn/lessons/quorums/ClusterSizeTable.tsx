import { measureCluster, passes } from '../../../../course/lessons/quorums/trials.ts';
import { useAsync } from '../../../common/use-async.ts';
import { WatchStoryButton } from '../WatchStoryButton.tsx';
import styles from './Quorums.module.css';

const measureSizes = () => Promise.all([2, 3, 4, 5, 6, 7].map(measureCluster));

/** A table of the faults that Paxos survives at each cluster size, measured by running it. */
export const ClusterSizeTable = () => {
  const { value, error } = useAsync(measureSizes);
  if (error) return <p role="alert">{error}</p>;
  return (
    <table className={styles['sizes']}>
      <thead>
        <tr>
          {['Servers', 'Majority', 'Crashes survived', 'Most even partition'].map((title) => (
            <th key={title} scope="col">
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {value?.map(({ n, majority, crashes, sides, partition }) => {
          const outcome = `${sides.join(' | ')} ${passes(partition) ? 'decides' : 'blocks'}`;
          return (
            <tr key={n}>
              <th scope="row">{n}</th>
              <td>{majority}</td>
              <td>{crashes}</td>
              <td data-passes={passes(partition)}>
                <WatchStoryButton story={partition.story} label={`Watch how ${outcome}`}>
                  {outcome}
                </WatchStoryButton>
              </td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
};
