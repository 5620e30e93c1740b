import { finalClaimsOf } from '../../endings/final-state.ts';
import {
  advanceToEnding,
  type FaultFreeBaseline,
  sendRequest,
  startIdleCluster,
} from '../baseline.ts';
import { racingRequestsUseDifferentServers } from '../choose-server.ts';
import { type WhatIfFollowUp, whatIfRequestsOf } from '../question.ts';
import {
  type CaseRunPlan,
  type FinishedCaseRun,
  secondRequestClient,
  serversOf,
  type WhatIfCaseSetup,
} from './attempt.ts';
import { judgeCaseRun } from './judge.ts';
import { applySlowLinkPlan, type SlowLinkPlan, slowLinksPlan, slowServersPlan } from './timing.ts';

/** Whether the client sends its request to several servers at once. */
const isMulticast = ({ run }: FaultFreeBaseline): boolean =>
  [...run.records].some(({ kind, sent }) => kind === 'operation' && sent.length > 1);

/**
 * Plans runs with two requests that are sent at the same instant: as a close race, and with either client slowed. If
 * requests are multicast, they reach the two halves of the cluster in opposite orders.
 */
export const planSimultaneousRequests = (
  { adversary, collisionNote, phases, protocol, request, scenario }: WhatIfCaseSetup,
  baselines: readonly FaultFreeBaseline[],
  followUp: WhatIfFollowUp,
): readonly CaseRunPlan[] => {
  const rival = secondRequestClient(scenario);
  const later =
    followUp === 'request' || followUp === 'read'
      ? whatIfRequestsOf(protocol)[followUp]
      : undefined;
  const playLike =
    ({ refusers, run: { scenario: own } }: FaultFreeBaseline) =>
    (timing: SlowLinkPlan): FinishedCaseRun => {
      const run = startIdleCluster(protocol, { ...scenario, seed: own.seed });
      const faultAtMicros = run.nowMicros;
      adversary?.begin(run);
      applySlowLinkPlan(run, timing);
      const first = sendRequest(run, request, 'c1', refusers);
      sendRequest(run, request, rival, [
        ...refusers,
        ...(racingRequestsUseDifferentServers(run) ? [first] : []),
      ]);
      adversary?.end(run);
      if (later || collisionNote) advanceToEnding(run);
      if (later) sendRequest(run, later, rival, refusers);
      const hasCollided = [...run.records].some(({ effects }) =>
        effects.some(
          (effect) =>
            effect.kind === 'note' && effect.id !== undefined && effect.id === collisionNote,
        ),
      );
      const judgement = judgeCaseRun(finalClaimsOf(run, phases));
      return {
        ...judgement,
        ...(hasCollided &&
          judgement.tone !== 'bad' && {
            label: 'Collision',
            detail: 'takes another round',
            tone: 'caution',
            resultStyle: undefined,
          }),
        faultAtMicros,
        scenario: run.scenario,
      };
    };
  const [first] = baselines;
  if (first === undefined) return [];
  const servers = serversOf(scenario);
  const half = Math.ceil(servers.length / 2);
  const crossed = [
    ...slowLinksPlan(['c1'], servers.slice(half)),
    ...slowLinksPlan([rival], servers.slice(0, half)),
  ];
  const timed = (timing: SlowLinkPlan): CaseRunPlan => ({ timing, play: playLike(first) });
  return [
    ...(isMulticast(first)
      ? [timed(crossed)]
      : baselines.map((each) => ({ timing: [], play: playLike(each) }))),
    timed(slowServersPlan([rival])),
    timed(slowServersPlan(['c1'])),
  ];
};
