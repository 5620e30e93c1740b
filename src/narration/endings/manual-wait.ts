import { formatServers } from '../../kit/presentation/words.ts';
import type { ClusterView } from '../../sim/protocol/phases.ts';
import { isManualWait } from '../../sim/scenario/manual-timeouts.ts';
import type { CaptionClaim } from '../model/claim.ts';
import { harmOfClaim } from '../model/harm.ts';

/**
 * If the cluster is blocked while manual timeouts are pending, replaces its condition with one that tells the user to
 * fire a timeout. The protocol's own explanation would assume that its timeouts had fired.
 */
export const withManualTimeoutHint = (
  condition: CaptionClaim,
  { running, world }: ClusterView<never>,
  failure: CaptionClaim | null,
): CaptionClaim => {
  if (harmOfClaim(condition) !== 'blocked') return condition;
  const timers = running.flatMap(({ id }) =>
    world
      .node(id)
      .timers.filter((each) => isManualWait(each.firesAtMicros - each.setAtMicros))
      .map((each) => ({ ...each, node: id })),
  );
  const [first] = timers.toSorted((a, b) => a.firesAtMicros - b.firesAtMicros);
  if (first === undefined) return condition;
  const nodes = [...new Set(timers.map(({ node }) => node))];
  return {
    source: 'plain',
    kind: 'waiting',
    harm: 'blocked',
    label: 'Waiting for a timeout',
    nodes,
    advice: { kind: 'fireTimer', node: first.node, timer: first.name },
    text: `${failure?.text ?? 'The cluster waits for a timeout.'} ${formatServers(nodes, 'has', 'have')} a manual timeout, which you can fire from the server’s panel.`,
  };
};
