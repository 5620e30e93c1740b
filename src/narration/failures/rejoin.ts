/**
 * Tests for writes that are lost when a partition heals. Without pre-vote, a cut-off candidate keeps raising its term
 * and deposes the leader at the heal, so the heal is a dangerous moment too.
 */

import type { NodeId } from '../../sim/data/identifiers.ts';
import { milliseconds } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';
import { nodeDescriptionOf } from '../cluster/descriptions.ts';
import { currentLeader } from '../cluster/leader.ts';
import { addLinkLatency } from './bad-moment.ts';
import type { RegionOrServerFailure } from './failure.ts';
import {
  advanceRunBy,
  type FailureTrialSetup,
  injectFailure,
  longestRoundTrip,
  nextUniqueWrite,
  roundTripBetween,
  runScenarioUntil,
  sendAndAwaitSuccess,
  startTrialRun,
} from './trial-setup.ts';

/**
 * Returns a partitioned run, positioned just before one of the `far` servers starts another election. Returns null
 * unless those servers keep losing elections while the leader stays in office.
 */
const awaitCandidate = (
  trialSetup: FailureTrialSetup,
  failure: RegionOrServerFailure,
  leader: NodeId,
  far: readonly NodeId[],
): Run | null => {
  const { protocol, stepMicros } = trialSetup;
  const run = startTrialRun(trialSetup);
  injectFailure(trialSetup, run, failure);
  advanceRunBy(run, 3 * stepMicros);
  const epochOf = (id: NodeId): number =>
    nodeDescriptionOf(protocol, run.world.node(id).state).epoch ?? 0;
  const dueMicros = far
    .filter((id) => epochOf(id) > epochOf(leader))
    .flatMap((id) => run.world.node(id).timers)
    .flatMap(({ firesAtMicros, name }) => (name === protocol.ringTimer ? firesAtMicros : []));
  if (dueMicros.length === 0 || currentLeader(run)?.id !== leader) return null;
  run.advanceTo(Math.max(run.nowMicros, Math.min(...dueMicros) - 1));
  return run;
};

/**
 * Yields, for each writer, a run in which its write at the heal is acknowledged by a minority around the leader, while
 * a returning candidate reaches the other servers first.
 */
export function* listCandidateRejoinRuns(
  trialSetup: FailureTrialSetup,
  failure: RegionOrServerFailure,
  key: string,
  writers: readonly NodeId[],
): Generator<Run> {
  const { leader, servers, setup, stepMicros } = trialSetup;
  if (!leader || writers.length === 0) return;
  const far = servers.filter(
    (id) => failure.servers.includes(id) !== failure.servers.includes(leader),
  );
  const neighbours = servers.filter((id) => id !== leader && !far.includes(id));
  const minority = [leader, ...neighbours].slice(0, Math.ceil(servers.length / 2) - 1);
  const voters = servers.filter((id) => !minority.includes(id));
  const cut = minority.length > 0 && awaitCandidate(trialSetup, failure, leader, far);
  if (!cut) return;
  for (const writer of writers) {
    const run = runScenarioUntil(trialSetup, cut.scenario, cut.nowMicros);
    const journeyMicros = Math.ceil(roundTripBetween(setup, writer, leader) / 2);
    const delayMicros = journeyMicros + longestRoundTrip(setup, servers) + milliseconds(20);
    const delay = (sign: 1 | -1): void => {
      addLinkLatency(run, [leader], voters, sign * delayMicros);
      addLinkLatency(run, voters, minority, sign * delayMicros);
    };
    run.intervene({ kind: 'heal' });
    delay(1);
    if (
      !sendAndAwaitSuccess(
        run,
        writer,
        nextUniqueWrite(run, key),
        delayMicros + journeyMicros,
        leader,
      )
    )
      continue;
    delay(-1);
    advanceRunBy(run, 3 * stepMicros);
    yield run;
  }
}
