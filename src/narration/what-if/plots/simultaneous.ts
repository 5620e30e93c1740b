import { finalStateOf } from '../../endings/final-state.ts';
import { advanceToEnding, type Baseline, openCluster, sendRequest } from '../baseline.ts';
import { racesApart } from '../choose-server.ts';
import { requestsOf, type WhatIfFollowUp } from '../question.ts';
import { type CaseRunPlan, type CaseSetup, lastClient, type Played, serversOf } from './attempt.ts';
import { judgeEnding } from './judge.ts';
import { applyTiming, type SlowLinkPlan, slowLinks, slowServers } from './timing.ts';

/** Whether the client sends its request to several servers at once. */
const isMulticast = ({ run }: Baseline): boolean =>
  [...run.records].some(({ kind, sent }) => kind === 'operation' && sent.length > 1);

/**
 * Plans runs with two requests that are sent at the same instant: as a close race, and with either client slowed. If
 * requests are multicast, they reach the two halves of the cluster in opposite orders.
 */
export const planSimultaneous = (
  { adversary, collisionNote, phases, protocol, request, scenario }: CaseSetup,
  baselines: readonly Baseline[],
  followUp: WhatIfFollowUp,
): readonly CaseRunPlan[] => {
  const rival = lastClient(scenario);
  const later =
    followUp === 'request' || followUp === 'read' ? requestsOf(protocol)[followUp] : undefined;
  const playLike =
    ({ refusers, run: { scenario: own } }: Baseline) =>
    (timing: SlowLinkPlan): Played => {
      const run = openCluster(protocol, { ...scenario, seed: own.seed });
      const faultAtMicros = run.nowMicros;
      adversary?.begin(run);
      applyTiming(run, timing);
      const first = sendRequest(run, request, 'c1', refusers);
      sendRequest(run, request, rival, [...refusers, ...(racesApart(run) ? [first] : [])]);
      adversary?.end(run);
      if (later || collisionNote) advanceToEnding(run);
      if (later) sendRequest(run, later, rival, refusers);
      const hasCollided = [...run.records].some(({ effects }) =>
        effects.some(
          (effect) =>
            effect.kind === 'note' && effect.id !== undefined && effect.id === collisionNote,
        ),
      );
      const judgement = judgeEnding(finalStateOf(run, phases));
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
    ...slowLinks(['c1'], servers.slice(half)),
    ...slowLinks([rival], servers.slice(0, half)),
  ];
  const timed = (timing: SlowLinkPlan): CaseRunPlan => ({ timing, play: playLike(first) });
  return [
    ...(isMulticast(first)
      ? [timed(crossed)]
      : baselines.map((each) => ({ timing: [], play: playLike(each) }))),
    timed(slowServers([rival])),
    timed(slowServers(['c1'])),
  ];
};
