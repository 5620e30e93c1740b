/**
 * Qualifies some statements about the cluster with “for now”, because on a lossy or slow network the next attempt may
 * succeed.
 */

import { uncapitalised } from '../../scenario/wording.ts';
import type { ClusterView } from '../../sim/protocol/phases.ts';
import { underRules } from '../../sim/protocol/under-rules.ts';
import type { Lookahead } from '../lookahead/lookahead.ts';
import type { CaptionClaim } from '../model/claim.ts';
import { harmOfClaim } from '../model/harm.ts';

/**
 * Prefixes a condition's sentence with “For now”. A sentence that begins with a name such as G3 or NACK keeps its
 * capital.
 */
export const markConditionTemporary = (condition: CaptionClaim): CaptionClaim => {
  const { text } = condition;
  return {
    ...condition,
    text: `For now, ${/^[A-Z][a-z ]/.test(text) ? uncapitalised(text) : text}`,
    unqualifiedText: text,
  };
};

/**
 * Whether luck alone could unblock a cluster that is still blocked at the end of the lookahead. The servers must still
 * be trying, and no other fault may explain the block, unless all that they lack is a leader. With two of three Raft
 * servers down, for example, the block is permanent.
 */
export const mayUnblockByChance = (
  condition: CaptionClaim,
  { reachableFrom, running, servers, world }: ClusterView<never>,
  { fromMicros, log: { protocol, scenario }, records, untilMicros }: Lookahead,
): boolean => {
  // The kind `unstable` claims that the changes never end, and `disrupted` only that they may recur.
  if (!world.badNetwork || harmOfClaim(condition) !== 'blocked' || condition.kind === 'unstable')
    return false;
  if (condition.kind === 'disrupted') return true;
  const { describePart } = underRules(protocol, scenario, [], world.nowMicros);
  const isTrying = records.some(
    ({ atMicros, sent }) =>
      2 * atMicros > fromMicros + untilMicros &&
      sent.some(
        ({ from, to }) =>
          running.some(({ id }) => id === to) && world.linkSettings(from, to).loss < 1,
      ),
  );
  return (
    isTrying &&
    running.some(({ id }) => {
      const side = reachableFrom(id);
      const states = side.map((each) => world.node(each).state);
      const isWhole = side.length === servers.length && world.cutLinks().length === 0;
      return (
        (isWhole || (protocol.needsLeader && !condition.nodes?.length)) &&
        describePart(side.length, servers.length, states).able === true
      );
    })
  );
};
