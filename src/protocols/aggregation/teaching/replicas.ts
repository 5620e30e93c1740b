import { type Copy, defineCopies, plainHoldings, variableCopy } from '../../../kit/internal.ts';
import { formatAmount } from '../algorithm/mass.ts';
import { type Aggregator, aggregationNode, estimateOf } from '../algorithm/node.ts';

const MAX_NODES_WITH_DECIMALS = 25;
const MAX_NODES_WITH_INPUTS = 8;

/** Formats a node's estimate, rounded further in a large cluster. */
export const formatEstimate = (node: Aggregator): string => {
  const estimate = estimateOf(node);
  return estimate === null
    ? '?'
    : formatAmount(estimate, node.self.peers.length >= MAX_NODES_WITH_DECIMALS ? 0 : 1);
};

const listCopies = (node: Aggregator): readonly Copy[] => {
  const { input, result, self } = node;
  const estimate = formatEstimate(node);
  if (self.peers.length >= MAX_NODES_WITH_INPUTS)
    return [variableCopy('estimate', estimate, { label: estimate })];
  return [
    variableCopy('input', input),
    variableCopy('estimate', estimate, { label: `s/w ${estimate}` }),
    ...(result === null
      ? []
      : [variableCopy('result', formatAmount(result), { colour: 'accent' })]),
  ];
};

/** A node shows its estimate and, where there is room, its input and the last epoch's result, which it reports. */
export const copyPresentation = defineCopies(aggregationNode, {
  requestCopies: () => [],
  held: (node) => plainHoldings(...listCopies(node)),
});
