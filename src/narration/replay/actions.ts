import { keysOf } from '../../sim/clients/operation.ts';
import { type InterventionRecord, scriptEntryOf } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import type { ScriptEntry } from '../../sim/scenario/intervention.ts';
import { parseMessagePattern } from '../../sim/scenario/message-pattern.ts';
import { listInstants } from '../cluster/gestures.ts';
import { complete, type Task } from '../forecast/task.ts';
import { isSetupEntry } from '../setup/setup-entry.ts';
import { prepareEpisodeAt } from '../stops/guide.ts';
import { type Anchor, actorsAt, readAnchor, stretchAt } from './anchor.ts';
import { rolesOf } from './roles.ts';
import { type RoleSteps, readStep } from './step.ts';

/** Everything that the user did at one instant, by phase and role. */
export interface Action extends RoleSteps {
  readonly after: Anchor;
}

/** Finding an action's phase costs a forecast, so actions beyond this many keep only their delays and roles. */
export const MAX_ANCHORED_ACTIONS = 30;

const hasPattern = ({ intervention }: ScriptEntry): boolean =>
  'message' in intervention && parseMessagePattern(intervention.message) !== null;

/** Whether an earlier step, such as "drop the next vote", has found its message. Replaying that step repeats this. */
const isMatch = (record: InterventionRecord): boolean =>
  hasPattern(scriptEntryOf(record)) && !hasPattern(record.entry);

/** Reads back the actions that a run has reached. The protocol's guide must be loaded. */
export const readActions = (run: Run): readonly Action[] => complete(readActionsInSteps(run));

/** Like `readActions`, a little at a time, and without the first `skipped` interventions. */
export function* readActionsInSteps(run: Run, skipped = 0): Task<readonly Action[]> {
  const records = run.interventions
    .slice(skipped)
    .filter((each) => !isSetupEntry(each.entry) && each.skipped === undefined && !isMatch(each));
  const actions: Action[] = [];
  for (const [index, group] of listInstants(records).entries()) {
    const [first] = group;
    yield;
    if (index < MAX_ANCHORED_ACTIONS) yield* prepareEpisodeAt(run, first.index);
    const stretch = stretchAt(run, first.index, index < MAX_ANCHORED_ACTIONS);
    actions.push({
      after: readAnchor(stretch, first.atMicros),
      roles: rolesOf(
        run.protocol,
        run.fork(first.index),
        actorsAt(stretch, first.atMicros),
        run.scenario.regions,
      ),
      steps: group.map(({ entry, index: event }) =>
        readStep(entry.intervention, () => run.fork(event), entry.afterStep !== undefined),
      ),
    });
  }
  return actions;
}

/** Leaves the server of each request to its client. A script does not tell the user's choice from the page's. */
export const leaveToClients = (action: Action): Action => ({
  ...action,
  steps: action.steps.map((step) => {
    if (step.intervention.kind !== 'operation') return step;
    const { to: _to, ...intervention } = step.intervention;
    const { operation } = intervention;
    // A request such as "leave" is about its server.
    return keysOf(operation).length > 0 || operation.kind === 'propose'
      ? { ...step, intervention }
      : step;
  }),
});
