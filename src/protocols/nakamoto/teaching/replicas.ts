import {
  commandText,
  defineCopies,
  defineReplica,
  entryCopy,
  indexPlace,
  lastItems,
  lazy,
  logData,
  type ReplicaEntry,
  replicaHoldings,
  withUnordered,
} from '../../../kit/internal.ts';
import { blockLabel, poolCopies } from '../../families/agreement/blocks.ts';
import { ancestry, type Block, blockOf, formatBlock } from '../algorithm/chain.ts';
import { nakamotoNode } from '../algorithm/nakamoto.ts';

const describeEntry = (block: Block): ReplicaEntry => ({
  id: block.name,
  label: formatBlock(block),
  // Rival blocks often hold the same write, and then differ only in their miners.
  shortLabel: `${blockLabel(`#${block.height}`, block.commands)} ${block.miner}`,
  longLabel:
    block.commands.map(({ operation }) => commandText(operation)).join(', ') ||
    `block #${block.height}`,
  version: block.name,
  epoch: Number(block.miner.slice(1)),
  commands: block.commands.flatMap(({ operation, request }) =>
    request ? { operation, request } : [],
  ),
});

/** Miners are compared by the chains that end in their tips. */
export const replicaData = defineReplica(nakamotoNode, ({ self, tip, tree }) => {
  const { height } = blockOf(tree, tip);
  const newestFirst = lazy(() => ancestry(tree, tip));
  const chain = logData({
    length: height,
    committedLength: Math.max(0, height - self.parameters.confirmations),
    entryAt: (index) => newestFirst()[height - index],
    describe: describeEntry,
  });
  return { ...chain, kind: 'chain' };
});

/** A block has its miner’s colour, and is filled once it has enough confirmations. */
export const copyPresentation = defineCopies(nakamotoNode, {
  colours: 'epoch',
  held: ({ pool }, state) => withUnordered(replicaHoldings(replicaData(state)), poolCopies(pool)),
  carried: (message) => {
    if (message.type === 'transaction') return poolCopies([message.command]);
    return message.type === 'blocks'
      ? lastItems(message.blocks).map((block) =>
          entryCopy(describeEntry(block), indexPlace(block.height), 'held'),
        )
      : null;
  },
});
