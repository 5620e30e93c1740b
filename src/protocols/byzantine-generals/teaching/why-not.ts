import {
  describeObstacles,
  explainWait,
  formatDuration,
  type NodeState,
  type Surroundings,
  type Wait,
} from '../../../kit/internal.ts';
import { commanderOf, generalsNode } from '../algorithm/byzantine-generals.ts';

/** Explains why a general has not decided, and which messages are missing. */
export const whyNot = (state: NodeState, around: Surroundings): readonly Wait[] => {
  const general = generalsNode.read(state);
  if (general === null || general.role !== 'deliberating') return [];
  const { received, self } = general;
  const { m, round } = self.parameters;
  const isCommander = commanderOf(self) === self.id;
  const silent = around.others.filter(
    (other) => ![...received.keys()].some((path) => path.split(' ').at(-1) === other),
  );
  return [
    {
      ...explainWait(
        `Why has ${around.id} not decided?`,
        `generals decide only at the end of round ${m + 1}, and each round lasts ${formatDuration(round)}`,
        isCommander || silent.length === 0
          ? ''
          : `some reports are missing: ${describeObstacles(silent, around)}`,
      ),
      statement: `for the end of round ${m + 1}`,
      peers: isCommander ? [] : silent,
    },
  ];
};
