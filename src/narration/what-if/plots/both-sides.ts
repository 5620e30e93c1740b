import { uncapitalised } from '../../../scenario/wording.ts';
import { operationFor } from '../../cluster/named-operations.ts';
import { nextOperation } from '../../cluster/next-operation.ts';
import { summariseFate } from '../../endings/fate-summary.ts';
import { type FinalState, finalStateOf } from '../../endings/final-state.ts';
import { hasTakenEffect } from '../../model/result.ts';
import { advanceToEnding, openCluster } from '../baseline.ts';
import {
  awaitLeader,
  type CaseRunPlan,
  type CaseSetup,
  call,
  leaderFirst,
  type Played,
} from './attempt.ts';
import { type CaseRunJudgement, judgeEnding, judgeReads } from './judge.ts';
import { APART_MICROS, applyTiming, type SlowLinkPlan } from './timing.ts';

const judgeSides = (state: FinalState): CaseRunJudgement => {
  const ending = judgeEnding(state);
  const [first, second] = state.fates;
  if (!first || !second || ending.outcome === 'damage') return ending;
  const other = hasTakenEffect(second.result)
    ? uncapitalised(summariseFate(second).label)
    : 'no effect';
  return {
    ...ending,
    ...summariseFate(first),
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
export const planBothSides = (setup: CaseSetup, reads: boolean): readonly CaseRunPlan[] => {
  const { adversary, heals, phases, protocol, request, scenario, writes } = setup;
  const { count = Math.floor(scenario.nodes / 2) } = setup;
  const play = (timing: SlowLinkPlan): Played => {
    const run = openCluster(protocol, scenario);
    // Put the second client's preferred server on the far side. Without a leader, it may be the only other server that
    // accepts writes.
    const preferred = reads ? scenario.clients[1]?.prefers : undefined;
    const [near = 'n1', ...others] = leaderFirst(run);
    const order = others.toSorted((a, b) => Number(a === preferred) - Number(b === preferred));
    const farSide = order.slice(count - 1);
    if (writes?.[2]) {
      call(run, 'c1', near, writes[2]);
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
    applyTiming(run, timing);
    run.advanceTo(run.nowMicros + APART_MICROS);
    call(run, 'c1', near, writes?.[0] ?? operationFor(run, request, near));
    // Stop the adversary here. The client does not retry, so a commit can be expected only from a stable leader.
    if (!reads) adversary?.end(run);
    const far = awaitLeader(run, farSide) ?? farSide.at(-1) ?? near;
    call(run, 'c2', far, writes?.[1] ?? operationFor(run, request, far));
    if (heals) run.intervene({ kind: 'heal' });
    if (reads) {
      adversary?.end(run);
      if (heals) advanceToEnding(run);
      call(run, 'c1', near, nextOperation(run, 'get'));
      call(run, 'c2', far, nextOperation(run, 'get'));
    }
    const judgement = reads ? judgeReads(run, phases) : judgeSides(finalStateOf(run, phases));
    const hasAllRules = (scenario.rulesOff ?? []).length === 0;
    return {
      ...(reads && heals ? judgeHealed(judgement, hasAllRules) : judgement),
      faultAtMicros,
      scenario: run.scenario,
    };
  };
  return [{ timing: [], play }];
};
