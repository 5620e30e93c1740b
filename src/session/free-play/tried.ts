import { hasFreeActions, isPrepared } from '../../protocols/free-play.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { SessionState } from '../state.ts';

/**
 * What the user has already tried in one protocol, by any route: rules switched off, actions moved and experiments
 * opened. The main button suggests none of these again.
 */
export interface TriedSuggestions {
  readonly protocol: string | null;
  readonly rules: readonly string[];
  readonly moves: readonly string[];
  readonly experiments: readonly string[];
}

/** The record before the user has tried anything. */
export const NOTHING_TRIED: TriedSuggestions = {
  protocol: null,
  rules: [],
  moves: [],
  experiments: [],
};

/** Returns the key of a moved action. It distinguishes an experiment's `crash n1` from the user's own `crash n1`. */
const moveKeyOf = (scenario: Scenario, actionName: string): string =>
  `${isPrepared(scenario) ? 'prepared' : 'own'} ${actionName}`;

/** Returns true if the user has already started to move an action with this name. */
export const hasTriedMovingAction = (
  { moves }: TriedSuggestions,
  scenario: Scenario,
  actionName: string,
): boolean => moves.includes(moveKeyOf(scenario, actionName));

const add = (
  tried: TriedSuggestions,
  list: Exclude<keyof TriedSuggestions, 'protocol'>,
  id: string | undefined,
): TriedSuggestions =>
  id === undefined || tried[list].includes(id) ? tried : { ...tried, [list]: [...tried[list], id] };

/**
 * Adds the comparison, moved action or experiment that is open now. Returns the same object if there is nothing new.
 */
export const recordTriedSuggestions = (
  before: TriedSuggestions,
  { compared, held, run }: SessionState,
): TriedSuggestions => {
  if (run === null) return before;
  const { protocol, scenario } = run;
  // Reset the record in a cluster without actions, so that a demonstration can be repeated.
  if (scenario.freePlay && !hasFreeActions(scenario) && !isPrepared(scenario)) return NOTHING_TRIED;
  const kept =
    protocol.id === before.protocol ? before : { ...NOTHING_TRIED, protocol: protocol.id };
  const withRule = add(kept, 'rules', compared?.sides[1].scenario.rulesOff?.[0]);
  const withMove = add(withRule, 'moves', held ? moveKeyOf(scenario, held.action.name) : undefined);
  return add(withMove, 'experiments', scenario.freePlay?.experiment);
};
