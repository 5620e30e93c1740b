import { withAwaitedActionsUntil } from '../../scenario/stories/pending-stops.ts';
import type { ScriptEntry } from '../../sim/scenario/intervention.ts';
import { isDestruction } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { meanLatencyMicros, SETTLE_LATENCIES, scriptEndMicros } from '../bounds.ts';
import { type DesignPlan, mayVary } from './plan.ts';

const isOutsideCore = ({ intervention: action }: ScriptEntry): boolean =>
  action.kind === 'operation'
    ? action.operation.kind === 'administer'
    : isDestruction(action) ||
      ['addNode', 'removeNode', 'wipeDisk', 'loseUnsynced', 'corrupt'].includes(action.kind);

/** Returns a story's cluster and actions with the plan's design, and without its words. */
const withDesign = ({ request, scenario, whole }: DesignPlan, story: Scenario): Scenario => {
  const { clients, clientSettings, diskMicros, network, nodes, script, seed } = story;
  const { clientSettings: _clientSettings, ...design } = scenario;
  const own = Object.entries(story.parameters ?? {}).filter(([name]) =>
    mayVary(whole, request, name),
  );
  return {
    ...design,
    seed,
    nodes,
    clients,
    script,
    untilMicros: scriptEndMicros(story) + 2 * SETTLE_LATENCIES * meanLatencyMicros(story),
    ...(own.length > 0 && { parameters: { ...Object.fromEntries(own), ...design.parameters } }),
    ...(clientSettings && { clientSettings }),
    ...(diskMicros && { diskMicros }),
    ...(network && { network }),
  };
};

/**
 * Returns the user's run and the stories of the protocol and its rules, shortest first. Those with initial
 * disks are left out, because the changed algorithm might never reach that state.
 */
export const storiesOf = (plan: DesignPlan): readonly Scenario[] => {
  const { request, whole } = plan;
  const library = [...whole.scenarios, ...(whole.ruleScenarios?.() ?? [])].map(({ scenario }) =>
    withAwaitedActionsUntil(whole, scenario, scenario.untilMicros),
  );
  // A story has its own faults, whichever the user has chosen.
  const stories = [request.scenario, ...(request.faults === undefined ? library : [])]
    .filter(({ disks, script }) => !disks && script.length > 0 && !script.some(isOutsideCore))
    .map((story) => withDesign(plan, story));
  return [...new Map(stories.map((each) => [JSON.stringify(each), each])).values()].sort(
    (one, other) => one.script.length - other.script.length,
  );
};
