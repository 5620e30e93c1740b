import { isServerId } from '../../sim/data/identifiers.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { InterventionRecord } from '../../sim/run/record.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import { omitFields, STORY_GROUPS } from '../../sim/scenario/fields.ts';
import type { ScriptEntry } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { CONSEQUENCE_WEIGHTS, mainConsequenceInOtherRun } from './consequences.ts';
import type { IndistinguishableRun, NodeAtMoment } from './indistinguishable-run.ts';
import {
  type AlternativeExplanation,
  alternativeExplanationOfFault,
  explainByLostRequestsOrReplies,
  scriptWithFaultReplaced,
} from './substitutions.ts';
import { findFirstObservableDifference, type ObserverTrace, traceObserverInputs } from './trace.ts';

/**
 * The most events that one search simulates. The budget is a count and not a time, so that the result is the same on
 * every machine.
 */
const MAX_SIMULATED_EVENTS = 500_000;

type Simulate = (script: readonly ScriptEntry[]) => ObserverTrace | null;

/**
 * Removes a story's captions, an experiment's answer and a What if case's conclusion, which are true only of the real
 * run.
 */
const withoutConclusions = (scenario: Scenario): Scenario => {
  const system = scenario.freePlay?.system;
  return {
    ...omitFields(scenario, ...STORY_GROUPS, 'origin'),
    freePlay: system === undefined ? {} : { system },
  };
};

/** Whether two actions are parts of one fault. Cutting a link in both directions takes two actions at the same time. */
const isSameFault = (one: InterventionRecord, other: InterventionRecord): boolean =>
  one.atMicros === other.atMicros &&
  [one, other].every(({ entry }) => ['cut', 'partition'].includes(entry.intervention.kind));

/**
 * Yields candidates for each fault that has changed the observer's inputs, the latest first. The run is simulated
 * without the fault to find that out: if n3 would have received the same messages anyway, it has nothing to
 * explain.
 */
function* listCandidates(
  real: ObserverTrace,
  past: readonly InterventionRecord[],
  simulate: Simulate,
): Generator<AlternativeExplanation> {
  if (!isServerId(real.observer)) {
    const requests = past
      .map(({ entry }) => entry)
      .filter(({ intervention }) => intervention.kind === 'operation');
    const healthy = simulate(requests);
    if (healthy && findFirstObservableDifference(real, healthy) !== null)
      yield* explainByLostRequestsOrReplies(real, past);
    return;
  }
  for (const record of past.toReversed()) {
    const rest = past.filter((each) => each !== record && isSameFault(each, record));
    if (rest.some(({ index }) => index < record.index)) continue;
    const fault = { real, past, records: [record, ...rest] } as const;
    const substitute = alternativeExplanationOfFault(fault);
    const healthy = substitute && simulate(scriptWithFaultReplaced(fault, []));
    if (healthy && findFirstObservableDifference(real, healthy) !== null)
      yield* substitute(healthy);
  }
}

/**
 * Searches for an indistinguishable run: another run in which a node has had the same inputs at the same times. For a
 * participant whose coordinator has crashed, that is a run in which the coordinator is only cut off.
 *
 * Each candidate is simulated, and the first one with equal inputs wins. A later one is preferred if it has another
 * decision or leader, because "and c1 has been told 'committed'" shows why the participant cannot abort.
 */
export const findIndistinguishableRun = (
  protocol: Protocol,
  viewpoint: NodeAtMoment,
): IndistinguishableRun | null => {
  const real = traceObserverInputs(protocol, viewpoint);
  if (real instanceof ScenarioError) return null;
  const { run } = real;
  const past = run.interventions.filter(({ index, skipped }) => index < run.eventCount && !skipped);
  const setup = withoutConclusions(run.scenario);
  let eventsLeft = MAX_SIMULATED_EVENTS;
  const simulate: Simulate = (entries) => {
    eventsLeft -= run.eventCount;
    if (eventsLeft < 0) return null;
    const script = entries.toSorted((one, other) => one.atMicros - other.atMicros);
    const trace = traceObserverInputs(protocol, {
      ...viewpoint,
      scenario: { ...setup, script },
      eventCount: null,
    });
    if (!(trace instanceof ScenarioError)) return trace;
    // A later action may no longer apply, such as firing a timer of a server that has crashed in this run.
    const possible = script.filter((_, index) => index !== trace.entry);
    return possible.length < script.length ? simulate(possible) : null;
  };
  let best: IndistinguishableRun | null = null;
  let bestWeight = -1;
  for (const { claim, holds, needsDecision, script } of listCandidates(real, past, simulate)) {
    const other = holds(real) ? null : simulate(script);
    if (other === null || findFirstObservableDifference(real, other) !== null) continue;
    // If the observer has a further input at this very instant in the other run, stop just before it.
    const moment = {
      atMicros: run.nowMicros,
      eventCount: other.inputs[real.inputs.length]?.index ?? null,
    };
    other.run.seekToMoment(moment);
    if (!holds(other)) continue;
    const { text, weight } = mainConsequenceInOtherRun(real, other);
    if (weight <= bestWeight || (needsDecision && weight < CONSEQUENCE_WEIGHTS.decision)) continue;
    const changed = past.findIndex(({ entry }, index) => entry !== script[index]);
    const fork = changed < 0 ? past.length : changed;
    bestWeight = weight;
    best = {
      ...moment,
      observer: real.observer,
      scenario: other.run.scenario,
      claim: text ? `${claim}, and ${text}` : claim,
      forkMicros: Math.min(...[past, script].map((each) => each[fork]?.atMicros ?? run.nowMicros)),
      fingerprint: other.run.fingerprint(),
    };
    if (weight === CONSEQUENCE_WEIGHTS.success) break;
  }
  return best;
};
