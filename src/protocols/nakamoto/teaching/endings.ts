import {
  type ClusterView,
  type Condition,
  type Fate,
  formatServers,
  isRead,
  type OperationRecord,
} from '../../../kit/internal.ts';
import { serversOf } from '../../families/agreement/loyal-servers.ts';
import { nameWrite } from '../../families/stores/fates.ts';
import { serversWhere } from '../../families/stores/reach.ts';
import { ancestry, blockOf, commonAncestor } from '../algorithm/chain.ts';
import { type Miner, transactionId } from '../algorithm/miner.ts';

/** Returns the number of blocks on top of a transaction in a miner's chain, or −1 if it is not in the chain. */
const depthOf = ({ tip, tree }: Miner, id: string): number =>
  ancestry(tree, tip).findIndex(({ commands }) =>
    commands.some((each) => transactionId(each) === id),
  );

/** Returns the number of confirmations that a miner waits for. */
export const requiredDepth = ({ self }: Miner): number =>
  self.rules['nakamoto/wait'] === false ? 0 : self.parameters.confirmations;

/** Says how deep a write is buried, or that a reorganisation undid it. */
export const fate = (
  { id, operation }: OperationRecord,
  cluster: ClusterView<Miner>,
): Fate | null => {
  if (isRead(operation.kind)) return null;
  const subject = `Your ${nameWrite(operation).text}`;
  const isConfirmed = (miner: Miner): boolean => depthOf(miner, id) >= requiredDepth(miner);
  const holders = cluster.where((miner) => depthOf(miner, id) >= 0);
  const pooled = cluster.where(({ pool }) => pool.some((each) => transactionId(each) === id));
  const stored = serversWhere(
    cluster,
    (miner) => depthOf(miner, id) >= 0 || pooled.includes(miner.self.id),
  );
  const reversals = cluster
    .notes('reorganised')
    .filter(({ before, server }) => isConfirmed(before) && depthOf(server, id) < 0);
  const nodes = cluster.where(isConfirmed);
  const isBack = reversals.every(({ node }) => nodes.includes(node));
  const sequel = pooled.length > 0 ? ' It is back in the mempool, to be mined again.' : '';
  if (reversals.length > 0)
    return {
      kind: 'reversed',
      effect: 'lost',
      keepsCopies: true,
      label: isBack ? 'Reversed, mined again' : 'Reversed',
      holders: stored,
      nodes: serversOf(reversals),
      value: id,
      text: `${subject} was confirmed, but a longer chain has replaced its block.${isBack ? ' It has since been confirmed in another block.' : sequel}`,
    };
  if (nodes.length > 0)
    return {
      kind: 'confirmed',
      effect: 'done',
      label: 'Confirmed',
      holders: stored,
      nodes,
      value: id,
      text: `${subject} is confirmed at ${formatServers(nodes)}. A longer chain could still undo it.`,
    };
  if (holders.length > 0)
    return {
      kind: 'mined',
      effect: 'pending',
      label: 'Unconfirmed',
      holders: stored,
      nodes: holders,
      value: id,
      text: `${subject} is in a block, but still lacks confirmations.`,
    };
  return pooled.length > 0
    ? {
        kind: 'pooled',
        effect: 'pending',
        label: 'In the mempool',
        holders: stored,
        nodes: pooled,
        value: id,
        text: `${subject} waits in the mempool of ${formatServers(pooled)}.`,
      }
    : {
        kind: 'absent',
        effect: 'pending',
        label: 'Not included',
        holders: stored,
        value: id,
        text: `${subject} is in no running miner’s chain or mempool.`,
      };
};

/** Returns the length of the shorter of two miners' branches, which is 0 if one chain extends the other. */
const forkDepth = (one: Miner, other: Miner): number =>
  Math.min(blockOf(one.tree, one.tip).height, blockOf(other.tree, other.tip).height) -
  commonAncestor([...one.tree, ...other.tree], one.tip, other.tip).height;

/** Reports a lasting fork. Short forks between connected miners come and go all the time. */
export const condition = (cluster: ClusterView<Miner>): Condition | null => {
  const { running, servers } = cluster;
  const attackers = cluster.where(
    ({ strategy }) => strategy === 'private' || strategy === 'selfish',
  );
  if (attackers.length > 0)
    return {
      kind: 'attacked',
      label: 'Under attack',
      harm: null,
      nodes: attackers,
      text: `${formatServers(attackers, 'keeps', 'keep')} mining in secret, so a hidden branch may replace public blocks at any time.`,
    };
  for (const { id, state } of running) {
    const connected = cluster.reachableFrom(id).flatMap((each) => cluster.reachableFrom(each));
    const rival = running.find(
      (other) => forkDepth(state, other.state) > (connected.includes(other.id) ? 1 : 0),
    );
    if (rival !== undefined)
      return {
        kind: 'forked',
        label: 'Forked',
        harm: 'divergence',
        nodes: [id, rival.id],
        text: `The chain has forked: ${id} and ${rival.id} are extending different branches.`,
      };
  }
  return running.length === 0
    ? null
    : {
        kind: 'mining',
        label: 'Mining',
        harm: null,
        value: running.length,
        isImplied: true,
        text:
          running.length === servers.length
            ? 'All miners are running, and each keeps mining on the tip of its chain.'
            : `Mining continues on ${running.length} of the ${servers.length} miners. It needs no quorum: with fewer miners, blocks are only found less often.`,
      };
};
