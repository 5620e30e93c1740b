import { operationsAfter } from '../../sim/clients/operations-log.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import { clientCardOf } from '../clients/card.ts';
import { nodeDescriptionOf } from '../cluster/descriptions.ts';
import { clusterMembersOf } from '../cluster/partitions.ts';
import type { ObserverTrace } from './trace.ts';

/** How instructive an indistinguishable run is, according to what else differs in it. A higher weight is preferred. */
export const CONSEQUENCE_WEIGHTS = { none: 0, leader: 1, decision: 2, success: 3 } as const;

/** Describes a success that a client has been told of in the indistinguishable run, but not in the real one. */
const describeSuccess = (real: Run, indistinguishableRun: Run): string | undefined => {
  const listSuccesses = ({ eventCount, operations }: Run) =>
    operationsAfter(operations, eventCount).filter(({ outcome }) => outcome === 'ok');
  const known = new Set(listSuccesses(real).map(({ id }) => id));
  const success = listSuccesses(indistinguishableRun).find(
    ({ id, operation }) => !known.has(id) && operation.kind !== 'get',
  );
  const card = success && clientCardOf([success], real.protocol);
  return success && card?.state === 'done'
    ? `${success.client} has been told “${card.status}”`
    : undefined;
};

/** Describes an abort that only the indistinguishable run has, or a commit in place of the real run's abort. */
const describeDecision = (
  real: ObserverTrace,
  indistinguishableRun: ObserverTrace,
): string | undefined => {
  const surplus = (id: NodeId, wanted: 'committed' | 'aborted'): number => {
    const count = ({ decisions }: ObserverTrace): number =>
      decisions.filter(({ node, outcome }) => node === id && outcome === wanted).length;
    return count(indistinguishableRun) - count(real);
  };
  for (const id of new Set(indistinguishableRun.decisions.map(({ node }) => node))) {
    if (surplus(id, 'aborted') > 0) return `${id} has decided to abort`;
    if (surplus(id, 'aborted') < 0 && surplus(id, 'committed') > 0)
      return `${id} has decided to commit`;
  }
  return undefined;
};

/**
 * Describes a leader that only the indistinguishable run has: a new one, or an old one that carries on beside its
 * successor.
 */
const describeLeader = (real: Run, indistinguishableRun: Run): string | undefined => {
  const descriptionIn = ({ protocol, world }: Run, id: NodeId) =>
    nodeDescriptionOf(protocol, world.node(id).state);
  const leadersOf = (run: Run): readonly NodeId[] =>
    clusterMembersOf(run.world).servers.filter(
      (id) => run.world.node(id).status === 'up' && descriptionIn(run, id).leads,
    );
  const [known, leaders] = [leadersOf(real), leadersOf(indistinguishableRun)];
  const id = leaders.find((each) => !known.includes(each) && real.world.nodeIds.includes(each));
  if (id === undefined) return undefined;
  const isOld = descriptionIn(real, id).leads;
  if (isOld && leaders.length === 1) return undefined;
  const { belief, epoch } = descriptionIn(indistinguishableRun, id);
  return epoch === null
    ? `${id} ${belief}`
    : `${id} ${isOld ? 'still leads' : 'leads'} ${indistinguishableRun.protocol.epochWord} ${epoch}`;
};

/**
 * Returns the most instructive thing that has happened only in the indistinguishable run, with its weight: `c1 has been
 * told “committed”`.
 */
export const mainConsequenceInOtherRun = (
  real: ObserverTrace,
  indistinguishableRun: ObserverTrace,
): { readonly text?: string | undefined; readonly weight: number } =>
  [
    {
      text: describeSuccess(real.run, indistinguishableRun.run),
      weight: CONSEQUENCE_WEIGHTS.success,
    },
    { text: describeDecision(real, indistinguishableRun), weight: CONSEQUENCE_WEIGHTS.decision },
    {
      text: describeLeader(real.run, indistinguishableRun.run),
      weight: CONSEQUENCE_WEIGHTS.leader,
    },
  ].find(({ text }) => text !== undefined) ?? { weight: CONSEQUENCE_WEIGHTS.none };
