import type { TablePlot } from '../../../sim/protocol/tables.ts';
import { parametersOf } from '../../../sim/world/nodes.ts';
import { type FinalState, finalStateOf } from '../../endings/final-state.ts';
import { hasTakenEffect } from '../../model/result.ts';
import { openCluster, sendRequest } from '../baseline.ts';
import { type CaseRunPlan, type CaseSetup, lastClient, leaderFirst } from './attempt.ts';
import { judgeEnding } from './judge.ts';
import { APART_MICROS, applyTiming } from './timing.ts';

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
const endsWell = (state: FinalState): boolean =>
  judgeEnding({ ...state, violation: undefined }).outcome === 'done' &&
  state.fates.every(
    ({ request: { operation }, result }) =>
      'value' in operation && result.value === operation.value,
  );

/**
 * Plans runs of a request with `count` Byzantine servers: for each behaviour, one run in which the sender is Byzantine,
 * and one in which it is not.
 */
export const planLiars = (
  { adversary, count = 1, phases, protocol, request, scenario }: CaseSetup,
  { behaviours, isService, needsTwoCorrect }: Extract<TablePlot, { kind: 'liars' }>,
): readonly CaseRunPlan[] => {
  const bound = protocol.tolerates?.(scenario.nodes, parametersOf(protocol, scenario)) ?? 0;
  const plan = (behaviour: string, senderLies: boolean): CaseRunPlan => ({
    timing: [],
    play(timing) {
      const run = openCluster(protocol, scenario);
      const faultAtMicros = run.nowMicros;
      const [sender = 'n1', ...others] = leaderFirst(run);
      const liars = [...(senderLies ? [sender] : []), ...others.toReversed()].slice(0, count);
      for (const node of liars) run.intervene({ kind: 'betray', node, behaviour });
      adversary?.begin(run);
      applyTiming(run, timing);
      run.advanceTo(run.nowMicros + APART_MICROS);
      sendRequest(run, request, 'c1', []);
      if (isService) sendRequest(run, request, lastClient(scenario), []);
      adversary?.end(run);
      const state = finalStateOf(run, phases);
      const { resultStyle, ...played } = {
        ...judgeEnding(state),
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
