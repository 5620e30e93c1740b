import { runOptions } from '../../scenario/run-options.ts';
import { keysOf } from '../../sim/clients/operation.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { beginMove, finishMove } from '../../sim/run/by-hand.ts';
import { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import {
  advanceIncrementally,
  type InterruptibleTask,
  runToCompletion,
} from '../lookahead/task.ts';
import { computeEpisodeIncrementallyAt } from '../stops/narrator.ts';
import { MAX_ANCHORED_ACTIONS, type ReplayableAction } from './actions.ts';
import { phaseAnchorToTime, serversOfLastStepAt, spanOfLastActionAt } from './anchor.ts';
import { matchReplayServersByRole, type ReplayServerMapping } from './counterparts.ts';
import { serverRolesOf } from './roles.ts';
import type { ReplayableIntervention } from './step.ts';
import {
  applyReplayedInterventions,
  quoteInterventionName,
  type UnmatchedReplayAction,
} from './take-steps.ts';

/** The result of replaying actions in a setup. */
interface Resolution {
  /** The run, positioned at the last action. Its scenario has the exact times and servers that were chosen. */
  readonly run: Run;
  /** The time of each action. */
  readonly timesMicros: readonly Micros[];
  readonly gaps: readonly UnmatchedReplayAction[];
}

/**
 * Adapts the toolbar's default transaction to a cluster of another size, so that it still has a key on every
 * participant.
 */
const resizeTransaction = (
  { namedOperations }: Protocol,
  step: ReplayableIntervention,
  before: number,
  after: number,
): ReplayableIntervention => {
  const { intervention } = step;
  const keysFor = namedOperations?.find(({ kind }) => kind === 'transaction')?.keys;
  if (
    !keysFor ||
    intervention.kind !== 'operation' ||
    intervention.operation.kind !== 'transaction'
  )
    return step;
  const { operation } = intervention;
  const [first] = operation.writes;
  if (first === undefined || !isSameValue(keysOf(operation), keysFor(before))) return step;
  const writes = keysFor(after).map((key, index) => ({
    ...(operation.writes[index] ?? first),
    key,
  }));
  return { ...step, intervention: { ...intervention, operation: { ...operation, writes } } };
};

/**
 * Replays actions in a setup, each after the same phase and on the servers with the same roles. They come after any
 * script that the setup has. `loadNarrator` must have finished for the protocol.
 * @throws ScenarioError if the setup cannot run
 */
export const replayActionsByRole = (
  protocol: Protocol,
  setup: Scenario,
  actions: readonly ReplayableAction[],
): Resolution => runToCompletion(replayActionsByRoleIncrementally(protocol, setup, actions));

/** Like `replayActionsByRole`, but incremental, and takes no action before `earliestMicros`. */
export function* replayActionsByRoleIncrementally(
  protocol: Protocol,
  setup: Scenario,
  actions: readonly ReplayableAction[],
  earliestMicros: Micros = 0,
): InterruptibleTask<Resolution> {
  const run = Run.start(protocol, setup, runOptions);
  run.advanceTo(setup.script.at(-1)?.atMicros ?? 0);
  const timesMicros: Micros[] = [];
  const gaps: UnmatchedReplayAction[] = [];
  let counterparts: ReplayServerMapping = new Map();
  for (const [index, action] of actions.entries()) {
    yield;
    if (index < MAX_ANCHORED_ACTIONS) yield* computeEpisodeIncrementallyAt(run);
    const stretch = spanOfLastActionAt(run, run.eventCount, index < MAX_ANCHORED_ACTIONS);
    const { atMicros, isFound } = phaseAnchorToTime(stretch, action.after);
    const { isByHand } = run.world;
    if (isByHand) beginMove(run);
    else yield* advanceIncrementally(run, Math.max(atMicros, earliestMicros, run.nowMicros));
    const roles = serverRolesOf(
      protocol,
      run.world,
      serversOfLastStepAt(stretch, run.nowMicros),
      run.scenario.regions,
    );
    // In By hand mode, keep the mapping of servers fixed, because the moves together reproduce one figure.
    if (!isByHand || counterparts.size !== roles.length)
      counterparts = matchReplayServersByRole(action, roles, counterparts);
    const steps = action.steps.map((step) =>
      resizeTransaction(protocol, step, action.roles.length, roles.length),
    );
    const omitted = applyReplayedInterventions(run, { ...action, steps }, roles, counterparts);
    const last = action.steps.at(-1);
    if (!isFound && last && omitted.length === 0)
      gaps.push({
        kind: 'moved',
        text: `This setup has no “${action.after.stops.at(-1)?.replaceAll('-', ' ')}” step, so ${quoteInterventionName(last)} happens at the nearest one.`,
      });
    gaps.push(...omitted);
    timesMicros.push(run.nowMicros);
    finishMove(run);
  }
  return { run, timesMicros, gaps };
}
