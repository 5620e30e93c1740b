import { isRead } from '../../sim/clients/operation.ts';
import { formatRegion } from '../../sim/scenario/regions.ts';
import type { WorldRegion } from '../../sim/scenario/world-regions.ts';
import { currentLeader } from '../cluster/leader.ts';
import { regionPlacementOf } from '../setup/placement.ts';
import { describeLastQuorum } from '../waits/describe-wait.ts';
import type { RequestWaitBreakdown } from '../waits/request-wait.ts';
import { traceRequestWait } from '../waits/trace-wait.ts';
import { formatNodeWithRegion } from './describe-harm.ts';
import type { ClientServiceLatencies, WitnessRun } from './failure.ts';
import { endWitnessWithRequest } from './findings.ts';
import { type FailureTrialSetup, runScenarioUntil } from './trial-setup.ts';

const traceRoute = (
  { setup }: FailureTrialSetup,
  { request, steps }: RequestWaitBreakdown,
): readonly WorldRegion[] => {
  const placement = regionPlacementOf(setup);
  return [request.client, ...steps.map(({ node }) => node)]
    .flatMap((node) => placement[node] ?? [])
    .filter((region, index, all) => region !== all[index - 1]);
};

const describeRoute = (route: readonly WorldRegion[], { parts }: RequestWaitBreakdown): string => {
  const timer = parts.some(({ kind }) => kind === 'timer') ? ', and waits for a timer' : '';
  return `It ${route.length > 1 ? 'travels' : 'stays in'} ${route.map(formatRegion).join(' → ')}${timer}.`;
};

/**
 * Returns the run that demonstrates a service, cut off after its write or its read. If that request was answered, the
 * run's `claim` says where it had to travel.
 */
export const witnessForServiceRequest = (
  trialSetup: FailureTrialSetup,
  service: ClientServiceLatencies,
  kind: 'write' | 'read',
): WitnessRun => {
  const witness = (kind === 'read' && service.readWitness) || service.witness;
  const run = runScenarioUntil(trialSetup, witness.scenario, witness.untilMicros);
  const request = run.operations.find(
    ({ id, operation }) =>
      witness.requests.includes(id) && isRead(operation.kind) === (kind === 'read'),
  );
  if (!request) return witness;
  const wait = request.outcome === 'ok' ? traceRequestWait(run, request.id) : null;
  if (!wait) return endWitnessWithRequest(witness, request);
  const leader = currentLeader(
    run,
    wait.steps.map(({ node }) => node),
  )?.id;
  const route = traceRoute(trialSetup, wait);
  const claim = [
    trialSetup.leader &&
      leader &&
      leader !== trialSetup.leader &&
      `${formatNodeWithRegion(trialSetup, leader)} has taken over.`,
    describeRoute(route, wait),
    describeLastQuorum(wait),
  ];
  return {
    ...endWitnessWithRequest(witness, request),
    route,
    claim: claim.filter(Boolean).join(' '),
  };
};
