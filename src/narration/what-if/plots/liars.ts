import type { TablePlot } from '../../../sim/protocol/tables.ts';
import { parametersOf } from '../../../sim/world/nodes.ts';
import { type FinalClaims, finalClaimsOf } from '../../endings/final-state.ts';
import { hasTakenEffect } from '../../model/result.ts';
import { sendRequest, startIdleCluster } from '../baseline.ts';
import {
  type CaseRunPlan,
  secondRequestClient,
  serversWithLeaderFirst,
  type WhatIfCaseSetup,
} from './attempt.ts';
import { judgeCaseRun } from './judge.ts';
import { applySlowLinkPlan, SEPARATE_ACTIONS_MICROS } from './timing.ts';

const BLOCKED = { outcome: 'blocked', label: 'Blocked', detail: '', tone: 'caution' } as const;
const TOLERATED = { outcome: 'done', label: 'Tolerated', detail: '', tone: 'good' } as const;
const TRIVIAL = {
  outcome: 'done',
  label: 'Trivial',
  detail: 'nobody to disagree with',
  tone: 'neutral',
} as const;
const LUCKY = {
  outcome: 'done',
  label: 'Not guaranteed',
  detail: 'these runs were lucky',
  tone: 'neutral',
} as const;

const AT_RISK = { label: 'At risk', detail: 'it depended on a liar', tone: 'caution' } as const;

/** Whether the correct servers end with the value that was sent, whatever was violated on the way. */
const endsWell = (state: FinalClaims): boolean =>
  judgeCaseRun({ ...state, violation: undefined }).outcome === 'done' &&
  state.fates.every(
    ({ request: { operation }, result }) =>
      'value' in operation && result.value === operation.value,
  );

/**
 * Plans runs of a request with `count` Byzantine servers: for each behaviour, one run in which the sender is Byzantine,
 * and one in which it is not.
 */
export const planByzantineRuns = (
  { adversary, count = 1, phases, protocol, request, scenario }: WhatIfCaseSetup,
  { behaviours, isService, needsTwoCorrect }: Extract<TablePlot, { kind: 'liars' }>,
): readonly CaseRunPlan[] => {
  const bound = protocol.tolerates?.(scenario.nodes, parametersOf(protocol, scenario)) ?? 0;
  const plan = (behaviour: string, senderLies: boolean): CaseRunPlan => ({
    timing: [],
    play(timing) {
      const run = startIdleCluster(protocol, scenario);
      const faultAtMicros = run.nowMicros;
      const [sender = 'n1', ...others] = serversWithLeaderFirst(run);
      const liars = [...(senderLies ? [sender] : []), ...others.toReversed()].slice(0, count);
      for (const node of liars) run.intervene({ kind: 'betray', node, behaviour });
      adversary?.begin(run);
      applySlowLinkPlan(run, timing);
      run.advanceTo(run.nowMicros + SEPARATE_ACTIONS_MICROS);
      sendRequest(run, request, 'c1', []);
      if (isService) sendRequest(run, request, secondRequestClient(scenario), []);
      adversary?.end(run);
      const state = finalClaimsOf(run, phases);
      const { resultStyle, ...played } = {
        ...judgeCaseRun(state),
        faultAtMicros,
        scenario: run.scenario,
      };
      if (played.outcome === 'damage')
        return !isService && endsWell(state)
          ? { ...played, ...AT_RISK }
          : { ...played, resultStyle };
      if (needsTwoCorrect && count >= others.length) return { ...played, ...TRIVIAL };
      // A broadcast from a lying sender, or only to liars, need not be delivered.
      const isBlocked =
        (isService || (!senderLies && count < others.length)) &&
        state.fates.some(({ result }) => result.effect === 'pending');
      if (isBlocked) return { ...played, ...BLOCKED };
      const excuse =
        senderLies && !isService && !state.fates.every(({ result }) => hasTakenEffect(result))
          ? ` The sender ${sender} is Byzantine, so the others need only agree among themselves.`
          : '';
      return { ...played, text: played.text + excuse, ...(count <= bound ? TOLERATED : LUCKY) };
    },
  });
  return behaviours.flatMap((behaviour) => [plan(behaviour, true), plan(behaviour, false)]);
};
