import { hasFreeActions, isPrepared } from '../../protocols/free-play.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { SessionState } from '../state.ts';

/** The rules, bands and experiments that the user has opened in one protocol, by any route. None is offered twice. */
export interface Tried {
  readonly protocol: string | null;
  readonly rules: readonly string[];
  readonly moves: readonly string[];
  readonly experiments: readonly string[];
}

export const NOTHING_TRIED: Tried = { protocol: null, rules: [], moves: [], experiments: [] };

/** An experiment's `crash n1` is not the user's own `crash n1`. */
const moveKeyOf = (scenario: Scenario, actionName: string): string =>
  `${isPrepared(scenario) ? 'prepared' : 'own'} ${actionName}`;

/** Whether the user has opened the band of an action. */
export const hasMoved = ({ moves }: Tried, scenario: Scenario, actionName: string): boolean =>
  moves.includes(moveKeyOf(scenario, actionName));

const add = (
  tried: Tried,
  list: Exclude<keyof Tried, 'protocol'>,
  id: string | undefined,
): Tried =>
  id === undefined || tried[list].includes(id) ? tried : { ...tried, [list]: [...tried[list], id] };

/** Adds what is open now, and returns the same object if that is nothing new. */
export const recordTried = (before: Tried, { compared, held, run }: SessionState): Tried => {
  if (run === null) return before;
  const { protocol, scenario } = run;
  // A cluster without actions is a new beginning, so that a demonstration can be repeated.
  if (scenario.freePlay && !hasFreeActions(scenario) && !isPrepared(scenario)) return NOTHING_TRIED;
  const kept =
    protocol.id === before.protocol ? before : { ...NOTHING_TRIED, protocol: protocol.id };
  const withRule = add(kept, 'rules', compared?.sides[1].scenario.rulesOff?.[0]);
  const withMove = add(withRule, 'moves', held ? moveKeyOf(scenario, held.action.name) : undefined);
  return add(withMove, 'experiments', scenario.freePlay?.experiment);
};
