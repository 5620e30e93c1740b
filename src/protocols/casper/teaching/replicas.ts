import {
  defineCopies,
  defineReplica,
  entryCopy,
  indexPlace,
  isSameRequest,
  lazy,
  logData,
  type ReplicaEntry,
  replicaHoldings,
  withUnordered,
} from '../../../kit/internal.ts';
import { blockLabel, poolCopies } from '../../families/agreement/blocks.ts';
import { type Block, chainAbove } from '../algorithm/checkpoints.ts';
import { validatorNode } from '../algorithm/validator.ts';
import { blockName } from '../algorithm/votes.ts';

const describeEntry = ({ id, slot, transactions }: Block): ReplicaEntry => ({
  id,
  label: blockName(id),
  shortLabel: `${blockName(id)} ${blockLabel('', transactions)}`.trimEnd(),
  version: blockName(id),
  epoch: slot,
  isColouredByLabel: true,
  commands: transactions,
});

/** Validators are compared by the chains that end in their heads. */
export const replicaData = defineReplica(validatorNode, ({ finalised, head, tree }) => {
  const blocks = lazy(() => chainAbove(tree, head, 0));
  const chain = logData({
    length: head.height,
    committedLength: finalised.height,
    entryAt: (height) => blocks()[height - 1],
    describe: describeEntry,
  });
  return { ...chain, kind: 'chain' };
});

/** A block is filled once it is finalised. The mempool shows the transactions that are not on the chain. */
export const copyPresentation = defineCopies(validatorNode, {
  colours: 'epoch',
  held: ({ finalised, head, mempool, store, tree }, state) => {
    const included = chainAbove(tree, head, finalised.height).flatMap(
      (block) => block.transactions,
    );
    const waiting = [...mempool.values()].filter(
      ({ request }) =>
        (store.sessions.get(request.client)?.sequence ?? 0) < request.sequence &&
        !included.some((each) => isSameRequest(each.request, request)),
    );
    return withUnordered(replicaHoldings(replicaData(state)), poolCopies(waiting));
  },
  carried: (message) => {
    if (message.type === 'transaction') return poolCopies([message.transaction]);
    const items = message.type === 'history' ? message.items : [message];
    return items.flatMap((item) =>
      item.type === 'block' ? entryCopy(describeEntry(item), indexPlace(item.height), 'held') : [],
    );
  },
});
