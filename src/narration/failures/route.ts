import { isRead } from '../../sim/clients/operation.ts';
import { regionNameOf } from '../../sim/scenario/regions.ts';
import { currentLeader } from '../cluster/leader.ts';
import { describeLastQuorum } from '../waits/describe-wait.ts';
import type { RequestWait } from '../waits/request-wait.ts';
import { traceWait } from '../waits/trace-wait.ts';
import { formatPlaced } from './describe-harm.ts';
import { type Drill, replay } from './drill.ts';
import type { Service, Witness } from './failure.ts';
import { endWith } from './findings.ts';

const describeRoute = ({ setup }: Drill, { parts, request, steps }: RequestWait): string => {
  const route = [request.client, ...steps.map(({ node }) => node)]
    .map((node) => regionNameOf(setup.regions, node))
    .filter((region, index, all) => region !== all[index - 1]);
  const timer = parts.some(({ kind }) => kind === 'timer') ? ', and waits for a timer' : '';
  return `It ${route.length > 1 ? 'travels' : 'stays in'} ${route.join(' → ')}${timer}.`;
};

/** Ends a service's run with its write or its read. If that was answered, the claim says where it had to travel. */
export const explainRequest = (drill: Drill, service: Service, kind: 'write' | 'read'): Witness => {
  const witness = (kind === 'read' && service.readWitness) || service.witness;
  const run = replay(drill, witness.scenario, witness.untilMicros);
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
  const claim = [
    drill.leader &&
      leader &&
      leader !== drill.leader &&
      `${formatPlaced(drill, leader)} has taken over.`,
    describeRoute(drill, wait),
    describeLastQuorum(wait),
  ];
  return { ...endWith(witness, request), claim: claim.filter(Boolean).join(' ') };
};
