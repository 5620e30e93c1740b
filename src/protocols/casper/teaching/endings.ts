import {
  type ClusterView,
  type Condition,
  type Fate,
  formatServers,
  isRead,
  type OperationRecord,
  operationIdOf,
} from '../../../kit/internal.ts';
import { nameWrite } from '../../families/stores/fates.ts';
import { serversWhere } from '../../families/stores/reach.ts';
import {
  type Block,
  chainAbove,
  descendsFrom,
  stakeOf,
  type Tree,
} from '../algorithm/checkpoints.ts';
import { STALL_BLOCKS } from '../algorithm/finality.ts';
import type { Validator } from '../algorithm/state.ts';

/** Says whether a write is in a finalised block. */
export const fate = (
  { id, operation }: OperationRecord,
  cluster: ClusterView<Validator>,
): Fate | null => {
  if (isRead(operation.kind)) return null;
  const subject = `Your ${nameWrite(operation).text}`;
  const isIn = (tree: Tree, tip: Block): boolean =>
    chainAbove(tree, tip, 0).some(({ transactions }) =>
      transactions.some(({ request }) => operationIdOf(request) === id),
    );
  const nodes = cluster.servers
    .filter(({ behaviour, state }) => behaviour === null && isIn(state.tree, state.finalised))
    .map((each) => each.id);
  const holders = serversWhere(
    cluster,
    ({ finalised, head, tree }) => isIn(tree, head) || isIn(tree, finalised),
  );
  if (nodes.length > 0)
    return {
      kind: 'final',
      effect: 'done',
      label: 'Final',
      holders,
      nodes,
      text: `${subject} is in a finalised block at ${formatServers(nodes)}.`,
    };

  return holders.length === 0
    ? null
    : {
        kind: 'not-final',
        effect: 'pending',
        label: 'Not final',
        holders,
        text: `${subject} is in a block, but is not final.`,
      };
};

/** Whether a validator's head lacks its own finalised checkpoint, which only a wrong fork choice allows. */
export const isOnRivalFork = ({ finalised, head, tree }: Validator): boolean =>
  !descendsFrom(tree, head, finalised);

/** Reports conflicting finality, stalled finality and slashed deposits. */
export const condition = (cluster: ClusterView<Validator>): Condition | null => {
  const honest = cluster.running.filter(({ behaviour }) => behaviour === null);
  const [top] = honest.toSorted((a, b) => b.state.finalised.height - a.state.finalised.height);
  if (top === undefined) return null;
  const { finalised, tree } = top.state;
  const rival = honest.find(({ state }) => !descendsFrom(tree, finalised, state.finalised));
  if (rival !== undefined)
    return {
      kind: 'conflict',
      label: 'Conflict',
      harm: 'damage',
      text: `${top.id} and ${rival.id} have finalised conflicting checkpoints. Neither will ever revert, so the split is permanent.`,
    };
  const astray = honest.filter(({ state }) => isOnRivalFork(state)).map(({ id }) => id);
  if (astray.length > 0)
    return {
      kind: 'rival-fork',
      label: 'Stalled',
      harm: 'blocked',
      nodes: astray,
      text: `Finality has stalled at ${formatServers(astray)}: the longest chain does not contain the finalised checkpoint.`,
    };
  const stalled = honest
    .filter(({ state }) => state.head.height - state.justified.height >= STALL_BLOCKS)
    .map(({ id }) => id);
  if (stalled.length > 0)
    return {
      kind: 'stalled',
      label: 'Stalled',
      harm: 'blocked',
      nodes: stalled,
      text: `Finality has stalled at ${formatServers(stalled)}: blocks are still proposed, but too little stake votes for them.`,
    };
  // Blocks can be justified now and then, but never two in a row. Then no validator lags for long.
  const { slotLength } = top.state.self.parameters;
  const lastMicros = Math.max(
    cluster.actedAtMicros,
    cluster.notes('finalised').at(-1)?.atMicros ?? 0,
  );
  const slots = cluster.servers.length + STALL_BLOCKS;
  if (cluster.world.nowMicros - lastMicros > slots * slotLength)
    return {
      kind: 'not-finalising',
      label: 'Stalled',
      harm: 'blocked',
      value: slots,
      text: `Finality has stalled for ${slots} slots or more. It needs two thirds of the stake to vote for two blocks in a row.`,
    };
  const nodes = Object.keys(finalised.deposits).filter((id) => finalised.deposits[id] === 0);
  if (nodes.length > 0)
    return {
      kind: 'slashed',
      label: 'Slashed',
      harm: null,
      nodes,
      text: `${formatServers(nodes, 'has lost its deposit', 'have lost their deposits')} in a finalised block, and can no longer vote.`,
    };
  return lastMicros > cluster.actedAtMicros + slotLength
    ? {
        kind: 'finalising',
        label: 'Finalising',
        harm: null,
        isImplied: true,
        text: `Checkpoints are being finalised: the running validators hold ${stakeOf(
          finalised.deposits,
          cluster.running.map(({ id }) => id),
        )} of the ${stakeOf(finalised.deposits)} coins.`,
      }
    : null;
};
