import type { ClusterView, Conclusion, FreePlayExperiment } from '../../../kit/internal.ts';
import type { General } from '../algorithm/two-generals.ts';
import { fate } from './phases.ts';

const resultOf = (cluster: ClusterView<General>): Conclusion | null => {
  const [order, other] = cluster.requests;
  return order && !other ? fate(order, cluster) : null;
};

/** The experiments that free play offers. */
export const experiments: readonly FreePlayExperiment<General>[] = [
  {
    id: 'lose-the-acknowledgement',
    title: 'Lose the acknowledgement',
    question: 'Does either general attack alone?',
    scene:
      'n2 has received the order, but the messenger with its acknowledgement has been captured.',
    setup: ['c1 put order=attack to n1', { sent: 'messenger', count: 2 }, 'drop messenger'],
    answer(cluster) {
      const result = resultOf(cluster);
      return result?.nodes?.join() === 'n2' && cluster.notes('receive').length === 1
        ? {
            ...result,
            text: 'Yes: n2 attacked alone. He could not know that his acknowledgement was lost, and to n1 it looked as if the order had never arrived.',
          }
        : null;
    },
    expects: {
      stops: ['dawn'],
      answer: 'battle',
      notes: ['stayed', 'attacked'],
      violates: ['two-generals/both-or-none'],
    },
  },
  {
    id: 'lose-the-order',
    title: 'Lose the order',
    question: 'Does either general attack?',
    scene: 'The messenger who carries n1’s order has been captured.',
    setup: ['c1 put order=attack to n1', { sent: 'messenger' }, 'drop messenger'],
    answer(cluster) {
      const result = resultOf(cluster);
      return result?.nodes?.length === 0 && cluster.notes('receive').length === 0
        ? {
            ...result,
            text: 'No. n2 never heard of the attack, and n1 got no acknowledgement. But n1 cannot tell this from a run in which only the acknowledgement was lost.',
          }
        : null;
    },
    expects: { stops: ['dawn'], answer: 'battle', notes: ['stayed'], withoutNotes: ['attacked'] },
  },
];
