import {
  type ClusterView,
  type Condition,
  type Fate,
  formatList,
  formatServers,
  type OperationRecord,
  say,
} from '../../../kit/internal.ts';
import { describeIdle, describeTransaction, nameIfEarlier } from '../../families/commit/endings.ts';
import { coordinatorOf, shardOf, writesOf } from '../../families/commit/transactions.ts';
import { findManagerState } from '../algorithm/log.ts';
import type { Server } from '../algorithm/server.ts';

/** Says where a transaction has committed or aborted. */
export const fate = (request: OperationRecord, cluster: ClusterView<Server>): Fate | null => {
  const claim = describeTransaction(request, cluster, {
    notes: ['request-votes', 'begin-commit', 'commit-locally', 'abort-without-vote'],
    decisionAt: findManagerState,
    isOpenAt: ({ open }, transaction) => open.has(transaction),
  });
  if (claim?.kind !== 'committed') return claim;
  const leader = coordinatorOf(`${claim.value}`);
  const managers = cluster.servers[0]?.state.configuration.managers ?? [];
  const isParticipant = writesOf(request.operation)?.some(
    ({ key }) => shardOf(key, managers) === leader,
  );
  return isParticipant || !claim.nodes?.includes(leader)
    ? claim
    : { ...claim, text: `${claim.text} ${leader} began it, but stores none of its keys.` };
};

/** Names the servers that wait for a quorum of acceptors. */
export const condition = (cluster: ClusterView<Server>): Condition | null => {
  const configuration = cluster.servers[0]?.state.configuration;
  if (configuration === undefined) return null;
  const { acceptors, managers, quorum } = configuration;
  const nodes = cluster.where(({ open }) => open.size > 0);
  const [transaction] = cluster.running.flatMap(({ state }) => [...state.open.keys()]);
  return transaction === undefined
    ? describeIdle(cluster, managers)
    : {
        kind: 'blocked',
        overridesFate: true,
        label: 'Blocked',
        harm: 'blocked',
        nodes,
        text: say`${formatServers(nodes, 'is', 'are')} blocked${nameIfEarlier(cluster, 'on', transaction)}, and will keep asking: learning the decision takes ${{ quorum }} of the acceptors ${formatList(acceptors)}.`
          .text,
      };
};
