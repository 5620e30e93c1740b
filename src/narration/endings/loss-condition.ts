/**
 * Adds to a predicted loss the condition on which it depends. A deposed leader's write is lost only if a newer leader
 * prevails.
 */

import { formatServers } from '../../kit/presentation/words.ts';
import { formatUserWrite } from '../../protocols/families/stores/fates.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { joinedBy } from '../../text/lists.ts';
import { nodeDescriptionOf } from '../cluster/descriptions.ts';
import type { DurabilityCheckedCluster } from '../lookahead/durability.ts';
import type { RequestFateClaim } from '../model/claim.ts';
import { formatLossWithCondition } from '../model/report.ts';
import { judgeRequestResult } from '../model/result.ts';

/** Among the servers that lack a write, lists those in the newest epoch (term, view or ballot). */
const listSuccessors = (
  protocol: Protocol,
  { servers, world }: DurabilityCheckedCluster,
  holders: readonly NodeId[],
) => {
  const lacking = servers
    .filter(({ id, isDestroyed }) => !isDestroyed && !holders.includes(id))
    .map(({ id, status }) => ({
      ...nodeDescriptionOf(protocol, world.node(id).state),
      id,
      status,
    }));
  const newest = Math.max(...lacking.map(({ epoch }) => epoch ?? -1));
  return lacking.filter(({ epoch }) => epoch === newest);
};

/**
 * Rewords the fate of a write that will be lost, to include the condition for that loss, such as “if n3 takes over”.
 * Any other fate is returned unchanged.
 */
export const withConditionOfFutureLoss = (
  protocol: Protocol,
  cluster: DurabilityCheckedCluster,
  fate: RequestFateClaim,
): RequestFateClaim => {
  const { cause, request, result: predicted } = fate;
  if (!protocol.needsLeader || !cause || judgeRequestResult(predicted).status !== 'will-be-lost')
    return fate;
  const verdict = cluster.lostWrites?.()?.verdict;
  const { crashed = [], running = [] } = predicted.holders ?? {};
  const successors = listSuccessors(protocol, cluster, [...running, ...crashed]);
  if (verdict === undefined || successors.length === 0) return fate;
  const leader = successors.find(({ leads, status }) => leads && status === 'up');
  const nodes = (leader ? [leader] : successors).map(({ id }) => id);
  const isAway = successors.every(({ status }) => status !== 'up');
  const lostIf = leader
    ? `${leader.id} remains the ${leader.role.toLowerCase()}`
    : `${joinedBy('or')(nodes)} ${isAway ? 'returns and ' : ''}takes over`;
  const isInDoubt = !leader || (predicted.effect === 'lost' && verdict.kind === 'holds');
  const result = { ...predicted, lostIf, ...(isInDoubt && { isInDoubt }) };
  const told = predicted.reply === 'ok' ? 'was acknowledged, but' : 'was never acknowledged, and';
  const { facts: _facts, ...claim } = fate;
  return {
    ...claim,
    result,
    text: `${formatUserWrite(request)} ${told} ${formatLossWithCondition({ result })}: ${formatServers(nodes, 'does', 'do')} not have it.`,
  };
};
