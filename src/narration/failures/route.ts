import { isRead } from '../../sim/clients/operation.ts';
import { formatRegion } from '../../sim/scenario/regions.ts';
import type { WorldRegion } from '../../sim/scenario/world-regions.ts';
import { currentLeader } from '../cluster/leader.ts';
import { placementOf } from '../setup/placement.ts';
import { describeLastQuorum } from '../waits/describe-wait.ts';
import type { RequestWait } from '../waits/request-wait.ts';
import { traceWait } from '../waits/trace-wait.ts';
import { formatPlaced } from './describe-harm.ts';
import type { Service, Witness } from './failure.ts';
import { endWith } from './findings.ts';
import { type FailureTrialSetup, replay } from './trial-setup.ts';

const traceRoute = (
  { setup }: FailureTrialSetup,
  { request, steps }: RequestWait,
): readonly WorldRegion[] => {
  const placement = placementOf(setup);
  return [request.client, ...steps.map(({ node }) => node)]
    .flatMap((node) => placement[node] ?? [])
    .filter((region, index, all) => region !== all[index - 1]);
};

const describeRoute = (route: readonly WorldRegion[], { parts }: RequestWait): string => {
  const timer = parts.some(({ kind }) => kind === 'timer') ? ', and waits for a timer' : '';
  return `It ${route.length > 1 ? 'travels' : 'stays in'} ${route.map(formatRegion).join(' → ')}${timer}.`;
};

/**
 * Returns the run that demonstrates a service, cut off after its write or its read. If that request was answered, the
 * run's `claim` says where it had to travel.
 */
export const explainRequest = (
  trialSetup: FailureTrialSetup,
  service: Service,
  kind: 'write' | 'read',
): Witness => {
  const witness = (kind === 'read' && service.readWitness) || service.witness;
  const run = replay(trialSetup, witness.scenario, witness.untilMicros);
  const request = run.operations.find(
    ({ id, operation }) =>
      witness.requests.includes(id) && isRead(operation.kind) === (kind === 'read'),
  );
  if (!request) return witness;
  const wait = request.outcome === 'ok' ? traceWait(run, request.id) : null;
  if (!wait) return endWith(witness, request);
  const leader = currentLeader(
    run,
    wait.steps.map(({ node }) => node),
  )?.id;
  const route = traceRoute(trialSetup, wait);
  const claim = [
    trialSetup.leader &&
      leader &&
      leader !== trialSetup.leader &&
      `${formatPlaced(trialSetup, leader)} has taken over.`,
    describeRoute(route, wait),
    describeLastQuorum(wait),
  ];
  return { ...endWith(witness, request), route, claim: claim.filter(Boolean).join(' ') };
};
