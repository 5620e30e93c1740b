import { freePlayOf } from '../../protocols/free-play.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { loadNarrator } from '../episodes/load-narrator.ts';
import { labelScenarioAsWhatIfCase } from '../experiments/case-claim.ts';
import type { RegionOrServerFailure, WitnessRun } from '../failures/failure.ts';
import { advanceToEnding } from './baseline.ts';
import { FAILURE_QUESTION_IDS } from './question.ts';
import type { WhatIfTrial } from './table.ts';

const formatTitle = ({ kind, name }: RegionOrServerFailure): string =>
  kind === 'none'
    ? 'What if nothing fails?'
    : `What if ${name} is ${kind === 'destroyed' ? 'destroyed' : 'cut off'}?`;

/**
 * Returns the run that the user watches for one statement in the table of failures. It is ordinary free play, with that
 * statement as its last caption.
 */
export const exampleTrialOfFailure = (
  protocol: Protocol,
  failure: RegionOrServerFailure,
  { claim, fromMicros, scenario, untilMicros: claimMicros }: WitnessRun,
): WhatIfTrial => {
  const untilMicros = Math.max(freePlayOf(protocol).scenario.untilMicros, claimMicros);
  const labels = {
    question: FAILURE_QUESTION_IDS[failure.scope],
    title: formatTitle(failure),
    claim,
  };
  return {
    scenario: labelScenarioAsWhatIfCase(protocol, { ...scenario, untilMicros }, labels),
    isSlowed: false,
    faultAtMicros: fromMicros,
    requests: [],
    text: claim,
  };
};

/** Returns the time at which a run from `exampleTrialOfFailure` shows its last caption. */
export const findTimeThatShowsClaim = async (
  protocol: Protocol,
  scenario: Scenario,
): Promise<Micros> => {
  await loadNarrator(protocol);
  const run = Run.start(protocol, scenario, { monitors: false });
  run.advanceTo(scenario.script.at(-1)?.atMicros ?? 0);
  advanceToEnding(run);
  return run.nowMicros;
};
