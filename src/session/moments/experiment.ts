import {
  type ActionMomentRuler,
  listScriptActions,
  type RunWithMovedAction,
} from '../../narration/moments.ts';
import { withoutExperiment } from '../../scenario/free-play-label.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { interventionFacts } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/**
 * Turns an experiment into plain free play without its last repairs, which would hide the effect of moving a fault. In
 * two-phase commit, for example, once the coordinator has restarted, no timing of its crash ends as Blocked.
 */
export const withoutLastRepairs = (protocol: Protocol, scenario: Scenario): RunWithMovedAction => {
  const { script } = scenario;
  const keptCount =
    script.findLastIndex(
      ({ intervention }) => interventionFacts[intervention.kind].effect !== 'repair',
    ) + 1;
  const repairs = listScriptActions(protocol, { ...scenario, script: script.slice(keptCount) });
  return {
    scenario: { ...withoutExperiment(scenario), script: script.slice(0, keptCount) },
    omitted: repairs.map(({ name }) => name),
  };
};

/** Adds `names` to the list of omitted actions in each of a ruler's runs. */
export const withOmittedActions = (
  ruler: ActionMomentRuler,
  names: readonly string[],
): ActionMomentRuler => {
  const add = <Edited extends RunWithMovedAction>(edited: Edited): Edited => ({
    ...edited,
    omitted: [...edited.omitted, ...names],
  });
  return { ...ruler, snapPoints: ruler.snapPoints.map(add), without: add(ruler.without) };
};
