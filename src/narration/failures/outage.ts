/** Explains why a client has no service. */

import { keyOf, type OperationRecord } from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { ClusterView } from '../../sim/protocol/phases.ts';
import type { Run } from '../../sim/run/run.ts';
import { nodeDescriptionOf } from '../cluster/descriptions.ts';
import { narrationPhasesFor } from '../endings/factual-phases.ts';
import { clusterConditionOf, requestFatesOf } from '../endings/fates.ts';
import { formatSideStatusAsPredicate } from '../model/evidence.ts';
import { lowerFirstLetterUnlessName } from '../setup/parameter-text.ts';
import type { ClientServiceLatencies, RegionOrServerFailure } from './failure.ts';
import { clusterViewWithRequests } from './findings.ts';
import { type FailureTrialSetup, reachableServers } from './trial-setup.ts';

/**
 * Restricts a cluster's running servers to one side of a partition. The cluster as a whole may work, so the protocol
 * must be asked about the client's side.
 */
const viewOfSide = (cluster: ClusterView<never>, side: readonly NodeId[]): ClusterView<never> => ({
  ...cluster,
  running: cluster.running.filter(({ id }) => side.includes(id)),
  where: (test) => cluster.where(test).filter((id) => side.includes(id)),
});

/** Says what the servers on a client's side lack, for a protocol that does not itself report them as blocked. */
const describeLack = (
  { protocol, servers }: FailureTrialSetup,
  { world }: Run,
  side: readonly NodeId[],
  key: string,
  where: 'left' | 'on that side',
): string | undefined => {
  const states = side.map((id) => world.node(id).state);
  if (protocol.replicasOfKey?.(world.node('n1').state, key).every((id) => !side.includes(id)))
    return `No replica of ${key} is ${where}.`;
  if (states.every((state) => nodeDescriptionOf(protocol, state).isReadOnly))
    return `No server that accepts writes is ${where}.`;
  const { able, text } = protocol.describePart(side.length, servers.length, states);
  return able === false
    ? `${where === 'left' ? 'The cluster' : 'That side'} ${formatSideStatusAsPredicate(text)}.`
    : undefined;
};

/** Returns the cause of an unanswered request, in the protocol's words where it has any. */
export const explainOutage = (
  trialSetup: FailureTrialSetup,
  run: Run,
  failure: RegionOrServerFailure,
  { client, id, operation }: OperationRecord,
): Pick<ClientServiceLatencies, 'awaitsOperator' | 'reason'> => {
  const side = reachableServers(trialSetup, failure, client);
  const where = failure.kind === 'cut-off' ? 'on that side' : 'left';
  const cluster = clusterViewWithRequests(run);
  if (side.length === 0 || !cluster) return { reason: `No server is ${where}.` };
  const phases = narrationPhasesFor(run, trialSetup.phases);
  const condition = clusterConditionOf(phases, viewOfSide(cluster, side));
  if (condition?.harm === 'blocked') {
    const isGeneral = condition.text === clusterConditionOf(phases, cluster)?.text;
    return {
      reason: isGeneral
        ? condition.text
        : `On that side, ${lowerFirstLetterUnlessName(condition.text)}`,
      awaitsOperator: condition.advice?.kind === 'promote',
    };
  }
  const stuck = requestFatesOf(trialSetup.protocol, phases, cluster).find(
    ({ request, source }) => request.id === id && source === 'fate',
  );
  return {
    reason:
      describeLack(trialSetup, run, side, keyOf(operation) ?? '', where) ??
      stuck?.brief ??
      stuck?.text ??
      `${client} reaches ${side.length} of the ${trialSetup.servers.length} servers, and gets no answer.`,
  };
};
