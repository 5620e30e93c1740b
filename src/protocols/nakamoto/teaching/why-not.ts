import {
  explainClientWait,
  explainWait,
  formatCount,
  type NodeState,
  operationIdOf,
  type Surroundings,
  type Wait,
} from '../../../kit/internal.ts';
import { ancestry, type Block, blockOf, formatBlock } from '../algorithm/chain.ts';
import { nakamotoNode } from '../algorithm/nakamoto.ts';

/** Explains a miner's pending requests and unconfirmed blocks. */
export const whyNot = (state: NodeState, { id }: Surroundings): readonly Wait[] => {
  const miner = nakamotoNode.read(state);
  if (miner === null) return [];
  const { self, tip, tree, waiting } = miner;
  const { confirmations } = self.parameters;
  const top = blockOf(tree, tip).height;
  const onTop = ({ height }: Block): string =>
    `has ${top - height} of ${formatCount(confirmations, 'confirmation')}`;
  const answers = waiting.map((request) => {
    const name = operationIdOf(request);
    const block = ancestry(tree, tip).find(({ results }) =>
      results.some((each) => operationIdOf(each.request) === name),
    );
    return {
      ...explainClientWait(
        request.client,
        `Why has ${id} not replied to ${request.client}?`,
        block === undefined
          ? 'the transaction has not been included in a block yet'
          : `the transaction is in ${formatBlock(block)}, which ${onTop(block)}`,
      ),
      statement:
        block === undefined
          ? `for a block with ${request.client}’s transaction`
          : `for confirmations of ${formatBlock(block)}`,
    };
  });
  const unsure = ancestry(tree, tip, Math.max(0, top - confirmations)).toReversed();
  return [
    ...answers,
    ...unsure.map((block) => ({
      ...explainWait(
        `Why is ${formatBlock(block)} not confirmed at ${id}?`,
        `${formatBlock(block)} ${onTop(block)}`,
      ),
      statement: `for confirmations of ${formatBlock(block)}`,
      index: block.height,
      towards: 'nakamoto/confirmed',
    })),
  ];
};
