import { keysOf } from '../../sim/clients/operation.ts';
import { type InterventionRecord, scriptEntryOf } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import type { ScriptEntry } from '../../sim/scenario/intervention.ts';
import { parseMessagePattern } from '../../sim/scenario/message-pattern.ts';
import { groupByInstant } from '../cluster/gestures.ts';
import { type InterruptibleTask, runToCompletion } from '../lookahead/task.ts';
import { isSetupScriptEntry } from '../setup/setup-entry.ts';
import { computeEpisodeIncrementallyAt } from '../stops/narrator.ts';
import {
  type PhaseAnchor,
  serversOfLastStepAt,
  spanOfLastActionAt,
  timeToPhaseAnchor,
} from './anchor.ts';
import { serverRolesOf } from './roles.ts';
import { type InterventionsWithRoles, toReplayableIntervention } from './step.ts';

/**
 * Everything that the user did at one instant, recorded by the phase that it followed and the roles that it affected,
 * so that it can be replayed in another setup.
 */
export interface ReplayableAction extends InterventionsWithRoles {
  readonly after: PhaseAnchor;
}

/**
 * Only this many actions are matched by phase, because finding an action's phase costs a lookahead simulation. Later
 * actions keep only their delays and roles.
 */
export const MAX_ANCHORED_ACTIONS = 30;

const hasPattern = ({ intervention }: ScriptEntry): boolean =>
  'message' in intervention && parseMessagePattern(intervention.message) !== null;

/**
 * Whether a record is the moment at which an earlier action with a pattern, such as "drop the next vote", found its
 * message. Replaying that earlier action reproduces it.
 */
const isMatch = (record: InterventionRecord): boolean =>
  hasPattern(scriptEntryOf(record)) && !hasPattern(record.entry);

/**
 * Returns the actions that a run has taken so far, in replayable form. `loadNarrator` must have finished for the protocol.
 */
export const readReplayableActions = (run: Run): readonly ReplayableAction[] =>
  runToCompletion(readReplayableActionsIncrementally(run));

/** Like `readReplayableActions`, but incremental, and without the first `skipped` interventions. */
export function* readReplayableActionsIncrementally(
  run: Run,
  skipped = 0,
): InterruptibleTask<readonly ReplayableAction[]> {
  const records = run.interventions
    .slice(skipped)
    .filter(
      (each) => !isSetupScriptEntry(each.entry) && each.skipped === undefined && !isMatch(each),
    );
  const actions: ReplayableAction[] = [];
  for (const [index, group] of groupByInstant(records).entries()) {
    const [first] = group;
    yield;
    if (index < MAX_ANCHORED_ACTIONS) yield* computeEpisodeIncrementallyAt(run, first.index);
    const stretch = spanOfLastActionAt(run, first.index, index < MAX_ANCHORED_ACTIONS);
    actions.push({
      after: timeToPhaseAnchor(stretch, first.atMicros),
      roles: serverRolesOf(
        run.protocol,
        run.fork(first.index),
        serversOfLastStepAt(stretch, first.atMicros),
        run.scenario.regions,
      ),
      steps: group.map(({ entry, index: event }) =>
        toReplayableIntervention(
          entry.intervention,
          () => run.fork(event),
          entry.afterStep !== undefined,
        ),
      ),
    });
  }
  return actions;
}

/**
 * Removes the target server from each request, so that its client chooses one. A script does not record whether the
 * user or the page chose the server.
 */
export const letClientsChooseServers = (action: ReplayableAction): ReplayableAction => ({
  ...action,
  steps: action.steps.map((step) => {
    if (step.intervention.kind !== 'operation') return step;
    const { to: _to, ...intervention } = step.intervention;
    const { operation } = intervention;
    // Keep the server for a request without keys, such as "leave", which is about that server.
    return keysOf(operation).length > 0 || operation.kind === 'propose'
      ? { ...step, intervention }
      : step;
  }),
});
