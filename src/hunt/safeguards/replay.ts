import type { PropertyVerdict } from '../../check/run/property-verdict.ts';
import { RunObserver } from '../../check/run/run-observer.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { World, type WorldOptions } from '../../sim/world/world.ts';
import { BUDGET_STEPS } from './harm.ts';

/** The most events of one replay, and of all replays for one action. Unlike times, they are the same on every machine. */
export interface ReplayEventBudget {
  readonly runEvents: number;
  readonly totalEvents: number;
}

/** Plays a scenario to its end and judges some properties. Returns null if it cannot run or exceeds the budget. */
export type ScenarioReplayer = (
  scenario: Scenario,
  properties: readonly string[],
  options?: WorldOptions,
) => readonly PropertyVerdict[] | null;

/** Creates replays that share a budget. */
export const createReplay = (protocol: Protocol, budget: ReplayEventBudget): ScenarioReplayer => {
  let eventsLeft = budget.totalEvents;
  return (scenario, properties, options = {}) => {
    const observer = new RunObserver(protocol, scenario, { properties, budgetSteps: BUDGET_STEPS });
    try {
      const world = new World(protocol, scenario, {
        ...options,
        onRecord: (record) => {
          options.onRecord?.(record);
          observer.observe(record);
        },
      });
      while (world.step(scenario.untilMicros))
        if (--eventsLeft < 0 || world.eventCount > budget.runEvents) return null;
      world.moveTo(scenario.untilMicros);
      return observer.judge(world);
    } catch (error) {
      // The script may name a message that is never sent without the rule.
      if (error instanceof ScenarioError) return null;
      throw error;
    }
  };
};
