import { sameData } from '../../scenario/schema/same-data.ts';
import type { OperationKind } from '../../sim/clients/operation.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import { printMove } from '../../story/print-challenge.ts';
import { createSession, type Session } from '../store.ts';
import type { ChallengeAttempt } from './attempt.ts';
import { createAttemptClock } from './clock.ts';
import {
  challengeUsesClient,
  isMoveInMenuOf,
  listPossibleMoves,
  moveLabelOf,
} from './move-menu.ts';

const USE_THE_LIST = 'Choose a move from the list below the stage.';
/**
 * The placeholder for a menu with no moves. A menu needs at least one item, so that it can take the focus and be
 * closed.
 */
const NO_MOVES = [{ label: 'No moves here', perform: (): void => {} }];

/**
 * Removes the clients from a partition. A line drawn on the stage also separates clients, but a challenge's partition
 * leaves them connected.
 */
const withoutClients = (action: Intervention): Intervention =>
  action.kind === 'partition'
    ? {
        ...action,
        groups: action.groups
          .map((group) => group.filter(isServerId))
          .filter(({ length }) => length > 0),
      }
    : action;

/**
 * Creates the session that draws an attempt at a challenge. Its stage offers only the allowed moves, and every action
 * on it becomes a move of the attempt.
 */
export const createAttemptSession = (attempt: ChallengeAttempt, isAnimated: boolean) => {
  const view = createSession();
  // Turn off the introductory caption, which would postpone loading the captions that the challenge waits for.
  view.store.setState({ greeting: 'none' });
  const clock = createAttemptClock(attempt, view, isAnimated);
  const get = attempt.store.getState;

  /**
   * Returns how many more times an allowance (a kind of move that the challenge permits) can be used from the moment
   * shown.
   */
  const remaining = (index: number): number =>
    get().game.remaining(index, get().game.positionAt(clock.runNow().nowMicros));

  /** Lists an allowance's moves that are possible at the moment shown. */
  const optionsOf = (index: number): readonly Intervention[] => {
    const allowance = get().game.challenge.allowances[index];
    return allowance && clock.canMove() && remaining(index) > 0
      ? listPossibleMoves(clock.runNow(), allowance)
      : [];
  };
  const allOptions = () => get().game.challenge.allowances.flatMap((_, index) => optionsOf(index));

  const requestsOf = (client: NodeId, kind: OperationKind) =>
    allOptions()
      .filter((each) => each.kind === 'operation')
      .filter((each) => each.client === client && each.operation.kind === kind);

  /**
   * Converts an action on the stage into an allowed move. A client's card picks a request's data itself, so its request
   * is replaced by the closest allowed request of the same kind from that client.
   */
  const asAllowed = (action: Intervention): Intervention => {
    if (action.kind !== 'operation') return withoutClients(action);
    const allowed = requestsOf(action.client, action.operation.kind);
    return allowed.find(({ to }) => to === action.to) ?? allowed[0] ?? action;
  };

  const perform = (action: Intervention): boolean => clock.move(printMove(action), false);

  const interveneAll = ([action, ...others]: readonly Intervention[]): boolean => {
    if (action !== undefined && others.length === 0) return perform(asAllowed(action));
    attempt.refuse(USE_THE_LIST);
    return false;
  };

  const session: Session = {
    ...view,
    interveneAll,
    intervene: (action) => interveneAll([action]),
    draft(_kind, { client, server }, operation) {
      if (client === null || operation === undefined) attempt.refuse(USE_THE_LIST);
      else interveneAll([{ kind: 'operation', client, operation, ...(server && { to: server }) }]);
    },
    limits: {
      allows: (action) => allOptions().some((each) => sameData(each, action)),
      usesClient: (client) => challengeUsesClient(get().game, client),
      allowsRequest: (client, kind) => requestsOf(client, kind).length > 0,
      actionsAt(node, other) {
        const actions = allOptions()
          .filter((each) => isMoveInMenuOf(each, node, other))
          .map((each) => ({
            label: moveLabelOf(clock.runNow(), each),
            perform: () => perform(each),
          }));
        return actions.length > 0 ? actions : NO_MOVES;
      },
    },
  };
  return { ...session, ...clock, optionsOf, perform, remaining };
};

export type AttemptSession = ReturnType<typeof createAttemptSession>;
