import {
  defineWhyNot,
  describeObstacles,
  explainWait,
  formatCount,
  messageDescriber,
  type NodeState,
  narrator,
  nodeDescription,
} from '../../../kit/internal.ts';
import { formatAmount } from '../algorithm/mass.ts';
import { aggregationNode, estimateOf, type Share } from '../algorithm/node.ts';
import { cite, rules } from '../paper.ts';
import { isShare } from '../properties/measures.ts';
import { formatEstimate } from './replicas.ts';

const SHADES = 20;

const describeNode = (state: NodeState) => {
  const node = aggregationNode.of(state);
  const { epoch, input, mass, result, round, self } = node;
  const { aggregate } = self.parameters;
  const estimate = estimateOf(node);
  const size = self.peers.length + 1;
  const fullScale = { average: 100, sum: 100 * size, count: 2 * size }[aggregate];
  return nodeDescription({
    role: 'Node',
    belief:
      estimate === null
        ? 'has no weight and so no estimate'
        : `estimates the ${aggregate} as ${formatAmount(estimate)}`,
    shade: Math.round(SHADES * Math.min(1, (estimate ?? 0) / fullScale)) / SHADES,
    value: formatEstimate(node),
    replica: undefined,
    fields: {
      input,
      epoch,
      round,
      sum: formatAmount(mass.sum, 3),
      weight: formatAmount(mass.weight, 3),
      estimate: formatAmount(estimate),
      result: formatAmount(result),
    },
  });
};

const whyNot = defineWhyNot(aggregationNode.read, (node, around) => {
  if (estimateOf(node) === null)
    return [
      {
        ...explainWait(
          `Why does ${around.id} have no estimate?`,
          'its weight is zero until it receives a share with some weight',
        ),
        statement: 'for a share with some weight',
      },
    ];
  const unreachable = around.others.filter((id) => around.reach(id) !== 'open');
  if (unreachable.length > 0)
    return [
      explainWait(
        `Why can ${around.id} not compute the exact result?`,
        describeObstacles(unreachable, around),
        'shares sent to an unreachable node take their mass out of circulation',
      ),
    ];
  if (node.result !== null || around.rulesOff.includes('aggregation/epochs')) return [];
  return [
    {
      ...explainWait(
        `Why has ${around.id} not recorded a result?`,
        'a node cannot tell locally that the estimates have converged',
        `it runs up to ${formatCount(node.self.parameters.epochRounds - node.round, 'more round')} in this epoch`,
      ),
      statement: 'for the end of the epoch',
    },
  ];
});

/** How the page draws and explains push-sum. Nodes are shaded by their estimates. */
export const presentation = {
  describeNode,
  describeMessage: messageDescriber<Share>({
    share: ({ sum, weight }) => ['data', `s=${formatAmount(sum)} w=${formatAmount(weight, 2)}`],
  }),
  describePart: () => ({ text: 'keeps estimating', brief: 'estimating', able: true }),
  narrate: narrator(rules, cite, {
    onRestart: () => ({
      text: 'restarts with its input and epoch, having lost the mass that it held',
    }),
  }),
  whyNot,
  isLossFinal: isShare,
  loadFigure: () => import('./figure.ts'),
};
