import {
  describeObstacles,
  explainWait,
  formatCount,
  type NodeState,
  type Surroundings,
  type Wait,
} from '../../../kit/internal.ts';
import { messagesNeeded, messagesReceived, twoGeneralsNode } from '../algorithm/two-generals.ts';

/** Explains why a general is not yet sure of the attack. */
export const whyNot = (state: NodeState, around: Surroundings): readonly Wait[] => {
  const general = twoGeneralsNode.read(state);
  if (general === null || general.role !== 'preparing') return [];
  const missing = messagesNeeded(general.self) - messagesReceived(general);
  return [
    {
      ...explainWait(
        `Why can ${around.id} not be certain?`,
        missing > 0
          ? `${around.id} needs ${formatCount(missing, 'more message')} in order to attack`
          : `${around.id} has enough messages to attack, but the last message of an exchange is never acknowledged`,
        missing > 0 ? describeObstacles(around.others, around) : '',
      ),
      statement: missing > 0 ? `for ${formatCount(missing, 'more message')}` : 'for dawn',
      peers: around.others,
    },
  ];
};
