import type { Game } from '../../course/challenges/game.ts';
import { listActions } from '../../course/challenges/moves.ts';
import type { OperationKind } from '../../sim/clients/operation.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import { printMove } from '../../story/print-challenge.ts';
import { createSession, type Session } from '../store.ts';
import type { Attempt } from './attempt.ts';

const ANIMATION_MILLIS = 500;
const USE_THE_LIST = 'Choose that move from the list of moves.';

/** A line drawn on the stage also separates clients, which a challenge's partition leaves connected. */
const withoutClients = (action: Intervention): Intervention =>
  action.kind === 'partition'
    ? {
        ...action,
        groups: action.groups
          .map((group) => group.filter(isServerId))
          .filter(({ length }) => length > 0),
      }
    : action;

const allowedRequests = (game: Game, client: NodeId, kind: OperationKind) =>
  game.challenge.allowances
    .flatMap((each, index) => (game.remaining(index) > 0 ? listActions(game.run.world, each) : []))
    .filter((each) => each.kind === 'operation')
    .filter((each) => each.client === client && each.operation.kind === kind);

/** The stage chooses a request's data itself, so it stands for the closest request of its kind that the challenge allows that client. */
const asAllowed = (game: Game, action: Intervention): Intervention => {
  if (action.kind !== 'operation') return action;
  const allowed = allowedRequests(game, action.client, action.operation.kind);
  return (
    allowed.find((each) => isSameValue(each, action)) ??
    allowed.find(({ to }) => to === action.to) ??
    allowed[0] ??
    action
  );
};

/** Creates the session that draws an attempt. Actions on its stage become moves, under the challenge's limits. */
export const createAttemptView = (attempt: Attempt, isAnimated: boolean): Session => {
  const view = createSession();
  let animation = { fromMicros: 0, toMicros: 0, progress: 1 };

  const show = (isForward: boolean): void => {
    const { protocol, scenario, nowMicros } = attempt.store.getState().game.run;
    const shown = view.store.getState().run;
    const fromMicros = isAnimated && isForward ? (shown?.nowMicros ?? nowMicros) : nowMicros;
    const positions = { ...scenario.positions, ...shown?.scenario.positions };
    view.open(
      protocol,
      shown?.scenario.nodes === scenario.nodes ? { ...scenario, positions } : scenario,
      fromMicros,
      { remember: false, isEdit: true },
    );
    animation = { fromMicros, toMicros: nowMicros, progress: fromMicros < nowMicros ? 0 : 1 };
  };
  show(false);
  attempt.store.subscribe((state, before) => {
    if (state.game !== before.game)
      show(state.attack === before.attack && state.position === before.position + 1);
  });

  const interveneAll = ([action, ...others]: readonly Intervention[]): boolean => {
    if (action !== undefined && others.length === 0)
      return attempt.play(
        printMove(asAllowed(attempt.store.getState().game, withoutClients(action))),
      );
    attempt.refuse(USE_THE_LIST);
    return false;
  };

  return {
    ...view,
    interveneAll,
    intervene: (action) => interveneAll([action]),
    allowsRequest(client, kind) {
      const { attack, game } = attempt.store.getState();
      return (
        attack === null &&
        game.status === 'playing' &&
        allowedRequests(game, client, kind).length > 0
      );
    },
    draft: () => attempt.refuse(USE_THE_LIST),
    frame(elapsedMillis, strain) {
      const { fromMicros, toMicros, progress } = animation;
      if (progress < 1) {
        animation.progress = Math.min(1, progress + elapsedMillis / ANIMATION_MILLIS);
        view.seekTo(fromMicros + (toMicros - fromMicros) * animation.progress);
      }
      view.frame(elapsedMillis, strain);
    },
  };
};
