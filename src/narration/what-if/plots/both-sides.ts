import { uncapitalised } from '../../../scenario/wording.ts';
import { operationForButton } from '../../cluster/named-operations.ts';
import { nextDefaultOperation } from '../../cluster/next-operation.ts';
import { summariseRequestFate } from '../../endings/fate-summary.ts';
import { type FinalClaims, finalClaimsOf } from '../../endings/final-state.ts';
import { hasTakenEffect } from '../../model/result.ts';
import { advanceToEnding, startIdleCluster } from '../baseline.ts';
import {
  awaitLeader,
  type CaseRunPlan,
  type FinishedCaseRun,
  sendAndAwaitReply,
  serversWithLeaderFirst,
  type WhatIfCaseSetup,
} from './attempt.ts';
import { type CaseRunJudgement, judgeCaseRun, judgeWritesByLaterReads } from './judge.ts';
import { applySlowLinkPlan, SEPARATE_ACTIONS_MICROS, type SlowLinkPlan } from './timing.ts';

const judgeSides = (state: FinalClaims): CaseRunJudgement => {
  const ending = judgeCaseRun(state);
  const [first, second] = state.fates;
  if (!first || !second || ending.outcome === 'damage') return ending;
  const other = hasTakenEffect(second.result)
    ? uncapitalised(summariseRequestFate(second).label)
    : 'no effect';
  return {
    ...ending,
    ...summariseRequestFate(first),
    detail: `other side: ${other}`,
    resultStyle: undefined,
  };
};

/**
 * Adjusts the judgement of reads after a heal, when replicas must converge. Still differing is bad, while a lost update
 * is expected if all rules are on, since a merge may converge by discarding a write.
 */
const judgeHealed = (reads: CaseRunJudgement, hasAllRules: boolean): CaseRunJudgement => {
  if (reads.outcome === 'diverged') return { ...reads, label: 'Still diverged', tone: 'bad' };
  return reads.outcome === 'damage' && hasAllRules
    ? { ...reads, detail: 'an update is lost, as expected', tone: 'caution' }
    : reads;
};

/** Plans a write on each side of a partition. The first side has the leader and `count` servers, by default half of all. */
export const planWritesOnBothSides = (
  setup: WhatIfCaseSetup,
  reads: boolean,
): readonly CaseRunPlan[] => {
  const { adversary, heals, phases, protocol, request, scenario, writes } = setup;
  const { count = Math.floor(scenario.nodes / 2) } = setup;
  const play = (timing: SlowLinkPlan): FinishedCaseRun => {
    const run = startIdleCluster(protocol, scenario);
    // Put the second client's preferred server on the far side. Without a leader, it may be the only other server that
    // accepts writes.
    const preferred = reads ? scenario.clients[1]?.prefers : undefined;
    const [near = 'n1', ...others] = serversWithLeaderFirst(run);
    const order = others.toSorted((a, b) => Number(a === preferred) - Number(b === preferred));
    const farSide = order.slice(count - 1);
    if (writes?.[2]) {
      sendAndAwaitReply(run, 'c1', near, writes[2]);
      advanceToEnding(run);
    }
    const faultAtMicros = run.nowMicros;
    run.intervene({
      kind: 'partition',
      groups: [
        [near, ...order.slice(0, count - 1), 'c1'],
        [...farSide, 'c2'],
      ],
    });
    adversary?.begin(run);
    applySlowLinkPlan(run, timing);
    run.advanceTo(run.nowMicros + SEPARATE_ACTIONS_MICROS);
    sendAndAwaitReply(run, 'c1', near, writes?.[0] ?? operationForButton(run, request, near));
    // Stop the adversary here. The client does not retry, so a commit can be expected only from a stable leader.
    if (!reads) adversary?.end(run);
    const far = awaitLeader(run, farSide) ?? farSide.at(-1) ?? near;
    sendAndAwaitReply(run, 'c2', far, writes?.[1] ?? operationForButton(run, request, far));
    if (heals) run.intervene({ kind: 'heal' });
    if (reads) {
      adversary?.end(run);
      if (heals) advanceToEnding(run);
      sendAndAwaitReply(run, 'c1', near, nextDefaultOperation(run, 'get'));
      sendAndAwaitReply(run, 'c2', far, nextDefaultOperation(run, 'get'));
    }
    const judgement = reads
      ? judgeWritesByLaterReads(run, phases)
      : judgeSides(finalClaimsOf(run, phases));
    const hasAllRules = (scenario.rulesOff ?? []).length === 0;
    return {
      ...(reads && heals ? judgeHealed(judgement, hasAllRules) : judgement),
      faultAtMicros,
      scenario: run.scenario,
    };
  };
  return [{ timing: [], play }];
};
