import { createStore } from 'zustand';
import type { ConditionResult } from '../../course/challenges/conditions.ts';
import type { Game } from '../../course/challenges/game.ts';
import { replay, replayProtected, storedSolution } from '../../course/challenges/judge.ts';
import type { LoadedChallenge } from '../../course/challenges/library.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';

/** The state of the challenge page. */
export interface ChallengeAttemptState {
  readonly game: Game;
  /** All moves, including those that have been undone. */
  readonly moves: readonly string[];
  /** The number of moves played. */
  readonly position: number;
  /**
   * The winning moves, while they are being replayed with the challenge's protection against them restored, or with the
   * original algorithm. Otherwise null.
   */
  readonly attack: readonly string[] | null;
  /** The indices of the moves that the restored protection made impossible. */
  readonly skipped: readonly number[];
  readonly error: string | null;
  /** The status of the challenge's conditions at the moment that Play has reached, while Play is ahead of `game`. */
  readonly reached: readonly ConditionResult[] | undefined;
}

const stateAfter = (
  { protocol, scenario }: LoadedChallenge,
  moves: readonly string[],
): ChallengeAttemptState => {
  try {
    const { game, refusal } = replay(protocol, scenario, moves);
    return {
      game,
      moves: game.moves,
      position: game.moves.length,
      attack: null,
      skipped: [],
      error: refusal,
      reached: undefined,
    };
  } catch (error) {
    if (!(error instanceof ScenarioError) || moves.length === 0) throw error;
    return { ...stateAfter({ protocol, scenario }, []), error: error.message };
  }
};

/**
 * Creates a player's attempt at a challenge. `onMove` reports only the player's own moves, so viewing a
 * solution does not count as a win.
 */
export const createChallengeAttempt = (
  challenge: LoadedChallenge,
  initialMoves: readonly string[],
  onMove: (moves: readonly string[], hasWon: boolean) => void,
) => {
  const { protocol, scenario } = challenge;
  const store = createStore<ChallengeAttemptState>()(() => stateAfter(challenge, initialMoves));
  const { getState: get, setState: set } = store;

  const goTo = (
    position: number,
    { moves, attack }: Pick<ChallengeAttemptState, 'moves' | 'attack'> = get(),
  ): void => {
    if (position < 0 || position > moves.length) return;
    const played = moves.slice(0, position);
    try {
      set(
        attack === null
          ? { ...stateAfter(challenge, played), moves }
          : {
              ...replayProtected(protocol, scenario, played),
              moves,
              position,
              attack,
              error: null,
              reached: undefined,
            },
      );
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      set({ error: error.message });
    }
  };

  return {
    store,
    goTo,
    undo: (): void => goTo(get().position - 1),
    redo: (): void => goTo(get().position + 1),
    reach: (reached: readonly ConditionResult[]): void => set({ reached }),
    refuse: (error: string): void => set({ error }),

    /** Makes a move and returns true, or shows why it is refused. */
    play(move: string): boolean {
      const { game, moves, position, attack } = get();
      const next = stateAfter(challenge, [...game.moves, move]);
      if (attack !== null || next.position <= position) {
        set({
          error:
            attack === null
              ? (next.error ?? 'The attempt is over. Undo a move to continue.')
              : 'Go back to your solution to make moves.',
        });
        return false;
      }
      set(next.moves[position] === moves[position] ? { ...next, moves } : next);
      onMove(next.moves, next.game.status === 'won');
      return true;
    },

    /** Switches between the winning run and the same moves with the protection restored. */
    toggleProtection(): void {
      const { attack, game } = get();
      const moves = attack ?? [...game.moves.filter((move) => move !== 'finish'), 'finish'];
      goTo(moves.length, { moves, attack: attack === null ? game.moves : null });
    },

    /** Returns to the start with the stored solution ready to redo. */
    showSolution(): void {
      goTo(0, stateAfter(challenge, [...storedSolution(scenario), 'finish']));
    },
  };
};

export type ChallengeAttempt = ReturnType<typeof createChallengeAttempt>;
