/**
 * Runs the simulations behind a dial's band, the strip that shows how a cluster copes at each strength of loss or
 * delay. Only a worker loads this file.
 */

import { slownessOf } from '../../scenario/timeout-notices.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import { type Micros, seconds } from '../../sim/data/time.ts';
import type { Phases } from '../../sim/protocol/phases.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { isUserProtocol } from '../../sim/protocol/state-changes.ts';
import type { Run } from '../../sim/run/run.ts';
import { endsRunEarly, ProtocolError, ScenarioError } from '../../sim/scenario/errors.ts';
import { nodeDescriptionOf } from '../cluster/descriptions.ts';
import { currentLeader } from '../cluster/leader.ts';
import { splitToolbarAndMenuOperations } from '../cluster/named-operations.ts';
import { actionsToSetDial, dialStrengthsOf } from '../dial/strength.ts';
import { type FinalClaims, finalClaimsOf } from '../endings/final-state.ts';
import { loadBasicNarrator, loadNarrator } from '../episodes/load-narrator.ts';
import { harmOfClaim } from '../model/harm.ts';
import { resultReportOf } from '../model/report.ts';
import { hasTakenEffect } from '../model/result.ts';
import { violationOutcomesOf } from '../outcomes/run-outcomes.ts';
import { timeoutScaleOf } from '../setup/timeouts.ts';
import { advanceToEnding, sendRequest, startIdleCluster } from '../what-if/baseline.ts';
import {
  type DialTrialResult,
  type DialTrialResults,
  type DialTrialsRequest,
  SEEDS_PER_DIAL_STRENGTH,
} from './band.ts';

/**
 * How long the network is bad before the request is sent. `AFTER_MICROS` is how long the simulation continues after
 * that.
 */
const BEFORE_MICROS = seconds(1);
const AFTER_MICROS = seconds(4);

const UNFINISHED: DialTrialResult = {
  label: null,
  isDone: false,
  isRefused: false,
  waitMicros: null,
  spreadMicros: null,
  elections: 0,
  suspicions: 0,
  condition: undefined,
  harm: undefined,
  anomaly: undefined,
  violation: undefined,
  isExpected: false,
};

/**
 * Crashes the servers that are down in the user's run. If one was the leader, its successor takes over before the
 * network turns bad.
 */
const crashServers = (run: Run, down: readonly NodeId[]): void => {
  const leader = currentLeader(run)?.id;
  for (const node of down) run.intervene({ kind: 'kill', node });
  if (leader && down.includes(leader)) advanceToEnding(run);
};

/** Gives a fresh cluster the bad links of the user's run, and sets the dial to `strength`. */
const degradeLinks = (
  run: Run,
  { dial, down, leader, otherChanges }: DialTrialsRequest,
  strength: number,
): void => {
  const own = leader && !down.includes(leader) ? currentLeader(run)?.id : undefined;
  const swap = (id: NodeId): NodeId => (id === leader ? own : id === own ? leader : id) ?? id;
  for (const { from, to, ...change } of otherChanges)
    run.intervene({ ...change, ...(from && { from: swap(from) }), ...(to && { to: swap(to) }) });
  for (const action of actionsToSetDial(run, { ...dial, ends: dial.ends.map(swap) }, strength))
    run.intervene(action);
};

/** Returns the time from a write to the last change of a replica that holds it. */
const spreadMicrosOf = (
  protocol: Protocol,
  { fates: [fate], records }: FinalClaims,
): Micros | null => {
  const holders = fate?.result.holders?.running ?? [];
  const last = records.findLast(
    ({ after, before, node }) =>
      node &&
      before &&
      after &&
      before !== after &&
      holders.includes(node) &&
      !isSameValue(
        nodeDescriptionOf(protocol, before).replica,
        nodeDescriptionOf(protocol, after).replica,
      ),
  );
  return fate && last ? last.atMicros - fate.request.invokedAtMicros : null;
};

/** Names the damage in a final state, with the labels that the stage uses for violations. */
const damageOf = (
  run: Run,
  state: FinalClaims,
): Pick<DialTrialResult, 'anomaly' | 'harm' | 'isExpected' | 'violation'> => {
  const { allows, condition, fates, isMild } = state;
  const broken = state.violation ?? state.lapse;
  const label = broken && (broken.violation.label || `Violates “${broken.monitor.title}”`);
  const grave = fates
    .map((fate) => resultReportOf(fate, allows))
    .find(({ kind }) => kind === 'inconsistent');
  return {
    violation: isMild ? undefined : label,
    isExpected:
      broken !== undefined && violationOutcomesOf(run, [broken]).every((each) => each.isExpected),
    harm: fates.map((fate) => resultReportOf(fate, allows)).find(({ tone }) => tone === 'bad')
      ?.word,
    anomaly: harmOfClaim(condition) === 'damage' ? condition.label : (label ?? grave?.word),
  };
};

/** Sends one request to a fresh cluster with the dial set to `strength`, and returns what became of it. */
export const runDialTrial = (
  protocol: Protocol,
  phases: Phases<never>,
  request: DialTrialsRequest,
  strength: number,
  seed: number,
): DialTrialResult => {
  const { down, setup } = request;
  const run = startIdleCluster(protocol, { ...setup, seed });
  crashServers(run, down);
  const { nowMicros } = run;
  const timeoutScale = timeoutScaleOf(protocol, setup);
  const scale = Math.max(timeoutScale, Math.round(slownessOf(protocol, setup)));
  run.prolong(Math.max(setup.untilMicros, nowMicros + scale * (BEFORE_MICROS + AFTER_MICROS)));
  degradeLinks(run, request, strength);
  run.advanceTo(nowMicros + scale * BEFORE_MICROS);
  const [named] = setup.clients.length > 0 ? splitToolbarAndMenuOperations(run).buttons : [];
  // Do not send an election request to the leader, which would not start one.
  const avoided = named?.kind === 'elect()' ? [currentLeader(run)?.id] : [];
  if (named) sendRequest(run, named, 'c1', [...down, ...avoided]);
  // Divide by the timeouts' scale, because `finalClaimsOf` multiplies the horizon by it.
  const horizonMicros = Math.round((AFTER_MICROS * scale) / timeoutScale);
  const state = finalClaimsOf(run, { ...phases, horizonMicros });
  const {
    condition,
    fates: [fate],
    notes,
  } = state;
  const count = (outcome: string): number =>
    notes.filter((each) => each.atMicros > nowMicros && each.effect.outcome === outcome).length;
  const { completedAtMicros, invokedAtMicros = 0, outcome } = fate?.request ?? {};
  // Consensus may decide another value than the one proposed.
  const isDecided = outcome === 'ok' && named?.kind === 'propose';
  return {
    label: fate?.result.label ?? null,
    isDone: fate
      ? (hasTakenEffect(fate.result) || isDecided) && harmOfClaim(fate) === null
      : !named,
    isRefused: outcome === 'fail',
    waitMicros: outcome === 'ok' && completedAtMicros ? completedAtMicros - invokedAtMicros : null,
    spreadMicros: spreadMicrosOf(protocol, state),
    elections: count('elected'),
    suspicions: count('suspected'),
    condition: harmOfClaim(condition) ? condition.label : undefined,
    ...damageOf(run, state),
  };
};

/** Like `runDialTrial`, but returns an error in the user's code as the trial's result instead of throwing it. */
const tryTrial = (...input: Parameters<typeof runDialTrial>): DialTrialResult => {
  try {
    return runDialTrial(...input);
  } catch (error) {
    if (!(error instanceof ScenarioError && endsRunEarly(error) && isUserProtocol(input[0])))
      throw error;
    const line = error instanceof ProtocolError ? error.location?.line : undefined;
    return {
      ...UNFINISHED,
      error: { label: line ? `Error on line ${line}` : 'Error', text: error.what },
    };
  }
};

/** Runs a trial at every strength for one seed after another, and calls `report` after each seed. */
export const runAllDialTrials = async (
  protocol: Protocol,
  request: DialTrialsRequest,
  report: (trials: DialTrialResults) => void,
): Promise<DialTrialResults> => {
  const [{ phases }] = await Promise.all([loadBasicNarrator(protocol), loadNarrator(protocol)]);
  const strengths = dialStrengthsOf(request.setup, request.dial.axis);
  let trials: DialTrialResults = [];
  for (let offset = 0; offset < SEEDS_PER_DIAL_STRENGTH; offset++) {
    trials = strengths.map((strength, index) => [
      ...(trials[index] ?? []),
      tryTrial(protocol, phases, request, strength, (request.setup.seed + offset) >>> 0),
    ]);
    report(trials);
  }
  return trials;
};
