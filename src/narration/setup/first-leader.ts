import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import { endsRunEarly, ScenarioError } from '../../sim/scenario/errors.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { currentLeader, type LeadingNode } from '../cluster/leader.ts';
import { scenarioWithoutActions } from './setup.ts';
import { freePlayStartMicrosOf } from './timeouts.ts';

/**
 * The most events to simulate. Reaching the start of free play takes a few hundred, but very short intervals could make
 * it take millions.
 */
const MAX_EVENTS = 5_000;

/** Returns the server that leads when free play opens in a setup, or null. It runs the setup until then. */
export const firstLeaderOf = (protocol: Protocol, scenario: Scenario): LeadingNode | null => {
  try {
    const run = Run.start(protocol, scenarioWithoutActions(scenario), { monitors: false });
    run.advanceSome(
      Math.min(freePlayStartMicrosOf(protocol, scenario), scenario.untilMicros),
      MAX_EVENTS,
    );
    return currentLeader(run);
  } catch (error) {
    // A changed formula can end the run with an error, which the real run will report.
    if (error instanceof ScenarioError && endsRunEarly(error)) return null;
    throw error;
  }
};
