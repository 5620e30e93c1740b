import { type Copy, defineCopies, plainHoldings, statusCopy } from '../../../kit/internal.ts';
import { formatAmount } from '../algorithm/mass.ts';
import { type Aggregator, aggregationNode, estimateOf } from '../algorithm/node.ts';

const MAX_NODES_WITH_DECIMALS = 25;

/** Returns a node's estimate, rounded further in a large cluster. */
export const estimateCopy = (node: Aggregator): Copy => {
  const estimate = estimateOf(node);
  const label =
    estimate === null
      ? '?'
      : formatAmount(estimate, node.self.peers.length >= MAX_NODES_WITH_DECIMALS ? 0 : 1);
  return statusCopy('estimate', label);
};

/** A node shows its estimate. */
export const copyPresentation = defineCopies(aggregationNode, {
  requestCopies: () => [],
  held: (node) => plainHoldings(estimateCopy(node)),
});
