import { findFinalHarm } from '../../hunt/safeguards/final-harm.ts';
import { endingOfLastAction, isNarratedAsWholeScript } from '../../narration/index.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { stepsFromWholeScriptStops, wholeScriptStopsOf } from './account-steps.ts';
import { ruleDisabledMidRunOf } from './describe-comparison.ts';
import { confirmFollowUp, type FollowUpActions, findFollowUpThatHarmsClient } from './follow-up.ts';
import { finishDeliveryOrderRun, playToEndingWithViolations } from './last-stop.ts';
import { findDivergenceMicros, stepsFromDivergence } from './parting-steps.ts';
import { type PresimulatedRun, presimulateRun } from './record-run.ts';
import { findViolationWithoutRule, stepsToViolation } from './rule-steps.ts';
import type { ComparisonStep } from './steps.ts';

/** Two runs to step through, as plain data. */
export interface ComparisonPlanRequest {
  /** The two scenarios. Neither has an action after `untilMicros`. */
  readonly scenarios: readonly [Scenario, Scenario];
  readonly untilMicros: Micros;
  /** The follow-up actions to take after a violation, or `search` to look for some. */
  readonly followUp: Scenario['script'] | 'search';
  /** The user's own later requests, which the search for follow-up actions tries first. */
  readonly laterRequests?: Scenario['script'];
}

/** The steps of two runs. */
export interface ComparisonPlan {
  readonly steps: readonly ComparisonStep[];
  /** The index of the step that leads to the different results. */
  readonly difference: number | null;
  readonly partingMicros: Micros | null;
  /** True if the last step shows the violation that a rule prevents. */
  readonly endsOnHarm: boolean;
  readonly followUp?: FollowUpActions | undefined;
}

/** A plan, or why one of its runs cannot be played. */
export type ComparisonPlanResult = ComparisonPlan | { readonly problem: string };

/** The worker's handler for planning a comparison. It returns null for a protocol that only the page has loaded. */
export type ComparisonWorkerApi = {
  readonly planComparison: (request: ComparisonPlanRequest) => Promise<ComparisonPlanResult | null>;
};

const stepsToEndings = async (
  one: PresimulatedRun,
  other: PresimulatedRun,
  partingMicros: Micros,
) => {
  const runs = [one.run, other.run];
  const endings = [await endingOfLastAction(one.run), await endingOfLastAction(other.run)];
  const accounts = runs.map(wholeScriptStopsOf);
  const last = [one, other].map((each, side) => {
    const { atMicros, subject, text } =
      accounts[side]?.at(-1) ??
      (runs.some(isNarratedAsWholeScript) ? finishDeliveryOrderRun(each) : null) ??
      playToEndingWithViolations(
        each,
        endings[side],
        endings.flatMap((ending) => ending ?? []),
      );
    return { atMicros, subject, text };
  });
  return runs.some(isNarratedAsWholeScript)
    ? stepsFromWholeScriptStops(runs, accounts, partingMicros, last)
    : stepsFromDivergence(runs, partingMicros, last);
};

const createPlan = async (
  protocol: Protocol,
  { laterRequests = [], scenarios, followUp, untilMicros }: ComparisonPlanRequest,
  signal?: AbortSignal,
): Promise<ComparisonPlan> => {
  const one = await presimulateRun(protocol, scenarios[0], untilMicros, signal);
  const other = await presimulateRun(protocol, scenarios[1], untilMicros, signal);
  const runs = [one.run, other.run] as const;
  const partingMicros = findDivergenceMicros(...runs);
  const fromMicros = partingMicros ?? untilMicros;
  const rule = ruleDisabledMidRunOf({
    protocol,
    sides: [{ scenario: scenarios[0] }, { scenario: scenarios[1] }],
  });
  const harm = rule ? findViolationWithoutRule(...runs, rule.id) : findFinalHarm(...runs);
  if (!harm)
    return { ...(await stepsToEndings(one, other, fromMicros)), partingMicros, endsOnHarm: false };
  const stepped = await stepsToViolation(one, other.run, harm, fromMicros);
  const last = stepped.steps.at(-1) ?? [];
  const lastMicros = Math.max(...last.map(({ atMicros }) => atMicros));
  return {
    ...stepped,
    partingMicros,
    endsOnHarm: true,
    followUp:
      followUp === 'search'
        ? findFollowUpThatHarmsClient(runs, lastMicros, last[1]?.subject?.nodes ?? [], {
            laterRequests,
          }).followUp
        : confirmFollowUp(
            runs,
            followUp.filter(({ atMicros }) => atMicros > lastMicros),
          ),
  };
};

/**
 * Simulates two runs, and lists their steps from just before they diverge. The last step shows the violation that a
 * missing rule causes, or else both runs' endings.
 */
export const planComparison = async (
  protocol: Protocol,
  request: ComparisonPlanRequest,
  signal?: AbortSignal,
): Promise<ComparisonPlanResult> => {
  try {
    return await createPlan(protocol, request, signal);
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return { problem: error.message };
  }
};
