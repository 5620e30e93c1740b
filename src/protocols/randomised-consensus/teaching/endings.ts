import {
  type ClusterView,
  type Condition,
  type Fate,
  formatServers,
  type OperationRecord,
} from '../../../kit/internal.ts';
import { describeShortage } from '../../families/agreement/endings.ts';
import { correctPart, withFaultBound } from '../../families/agreement/narration.ts';
import { byzantineLimit } from '../../families/agreement/votes.ts';
import { serversWhere } from '../../families/stores/reach.ts';
import { quorumOf } from '../algorithm/rounds.ts';
import type { Server } from '../algorithm/state.ts';

/** Says whether the correct servers have decided the bit that a client proposed. */
export const fate = ({ operation }: OperationRecord, whole: ClusterView<Server>): Fate | null => {
  const claim = condition(whole);
  if (operation.kind !== 'propose' || claim?.decided === undefined) return null;
  const { harm, ...decision } = claim;
  const isOwn = claim.decided === operation.value;
  return {
    ...decision,
    effect: isOwn ? 'done' : 'refused',
    label: `Decided ${claim.decided}`,
    holders: serversWhere(
      correctPart(whole),
      (server) => String(server.decision) === operation.value,
    ),
    text: `Your proposal ${operation.value} ${isOwn ? 'is the decision' : `lost to ${claim.decided}`}.`,
  };
};

/** Says what the correct servers have decided, or what they wait for. */
const describeProgress = (whole: ClusterView<Server>): Condition | null => {
  const cluster = correctPart(whole);
  const [first] = cluster.running;
  if (first === undefined) return null;
  const quorum = quorumOf(first.state);
  const [value, other] = new Set(cluster.servers.flatMap(({ state }) => state.decision ?? []));
  if (other !== undefined)
    return {
      kind: 'disagreement',
      label: 'Disagreement',
      harm: 'damage',
      text: 'Correct servers have decided both 0 and 1, so agreement is lost for good.',
    };
  const isWaiting = ({ decision, input }: Server): boolean => input !== null && decision === null;
  const waiting = cluster.where(isWaiting);
  if (waiting.length > 0)
    return (
      describeShortage(
        cluster,
        isWaiting,
        quorum,
        '. Every step waits for that many votes, without a timeout',
      ) ?? {
        kind: 'waiting',
        label: 'Waiting',
        harm: 'blocked',
        nodes: waiting,
        text: `${formatServers(waiting, 'is', 'are')} still undecided. Every step needs votes from ${quorum} servers.`,
      }
    );
  const nodes = cluster.where(({ decision }) => decision !== null);
  return value === undefined || nodes.length === 0
    ? {
        kind: 'idle',
        label: 'Idle',
        harm: null,
        text: `No running server has started. Once you propose a bit, each step needs votes from ${quorum} servers.`,
      }
    : {
        kind: 'decided',
        label: 'Decided',
        harm: null,
        decided: String(value),
        nodes,
        value,
        text: `${formatServers(nodes, 'has', 'have')} decided ${value}, and a decision is final.`,
      };
};

/** Gives the cluster's condition, and says if more servers are Byzantine than Bracha's algorithm tolerates. */
export const condition = (cluster: ClusterView<Server>): Condition | null =>
  cluster.servers[0]?.state.self.parameters.algorithm === 'bracha'
    ? withFaultBound(describeProgress(cluster), cluster, byzantineLimit(cluster.servers.length))
    : describeProgress(cluster);
