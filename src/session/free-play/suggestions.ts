import { isFreePlay } from '../../protocols/free-play.ts';
import { describeClient } from '../../sim/clients/client.ts';
import type { Run } from '../../sim/run/run.ts';
import { MAX_AUTO_ADDED_CLIENTS } from '../actions/request-routing.ts';
import { runBeforeCorrectionOf } from '../branches/branches.ts';
import { isDrivenByHand } from '../by-hand/mode.ts';
import { shouldSuggestRolePlay } from '../role-play/invitation.ts';
import type { SessionState } from '../state.ts';

/** A suggestion that is shown below the caption. */
export type Suggestion = 'repeat' | 'by-hand' | 'deliver' | 'add-client' | 'role-play';

/**
 * Returns true if the last action is a request that is queued behind another, and that a new client could send instead.
 * A step of a transaction cannot move to another client.
 */
const isQueued = ({ protocol, scenario, world }: Run): boolean => {
  const action = scenario.script.at(-1)?.intervention;
  return (
    action?.kind === 'operation' &&
    scenario.clients.length < MAX_AUTO_ADDED_CLIENTS &&
    !protocol.namedOperations?.some(
      ({ isStep, kind }) => isStep && kind === action.operation.kind,
    ) &&
    describeClient(world.node(action.client).state).queue.length > 0
  );
};

/** Lists the suggestions to show below the caption at the current moment. */
export const suggestionsOf = (state: SessionState): readonly Suggestion[] => {
  const { held, invitedIn, isCaptionBehind, mode, route, run, tree } = state;
  if (run && isDrivenByHand(run)) return isQueued(run) ? ['by-hand', 'add-client'] : ['by-hand'];
  if (run === null || held !== null || route.kind !== 'run') return [];
  const suggestions: Suggestion[] = runBeforeCorrectionOf(tree) ? ['repeat'] : [];
  if (!isFreePlay(run.scenario) || (run.scenario.script.at(-1)?.atMicros ?? 0) > run.nowMicros)
    return suggestions;
  if (run.world.isHolding) suggestions.push('deliver');
  // Do not suggest adding a client during Play, when a queue usually empties before the suggestion can be read.
  if ((mode !== 'playing' || run.world.isHolding) && isQueued(run)) suggestions.push('add-client');
  if (suggestions.length === 0 && !isCaptionBehind && shouldSuggestRolePlay(run, invitedIn))
    return ['role-play'];
  return suggestions;
};
