import { Reached } from './reached.ts';

/** A state space whose states are short integer lists, compared by value. */
export interface Space {
  readonly first: readonly number[];
  /** Calls `reach` for each transition from a state. It may report the same successor twice. */
  readonly leave: (state: Int32Array, length: number, reach: SuccessorVisitor) => void;
}

/** Receives a successor state and the ID of the move that leads to it. */
export type SuccessorVisitor = (next: Int32Array, length: number, move: number) => void;

/** The maximum depth and number of states. */
export interface SearchBounds {
  readonly depth: number;
  readonly states: number;
}

/** The progress of a breadth-first search. */
export interface SearchProgress {
  readonly states: number;
  /** The number of states that have been expanded. */
  readonly done: number;
  /** The number of transitions, including those to known states. */
  readonly moves: number;
  readonly depth: number;
}

/** Callbacks for transitions and progress. */
export interface SearchObserver {
  /**
   * Called for each transition; `to` is null for a known state. Returning true stops the search.
   */
  readonly isEnough?: (from: number, move: number, to: number | null, reached: Reached) => boolean;
  readonly onProgress?: (searched: SearchProgress) => void;
}

/** Why a search ended: it was complete, reached a bound, or was stopped by its observer. */
export type SearchEnd = 'all' | 'depth' | 'states' | 'enough';

/** The maximum number of integers in a state. */
export const MAX_STATE_LENGTH = 1 << 14;

/** The number of states expanded between progress reports. */
const STATES_A_REPORT = 1 << 12;

/** Searches a state space breadth first, so each state is reached by a shortest path. */
export const search = (
  { first, leave }: Space,
  bounds: SearchBounds,
  { isEnough = () => false, onProgress = () => {} }: SearchObserver = {},
): SearchProgress & { readonly end: SearchEnd } => {
  const reached = new Reached();
  const current = new Int32Array(MAX_STATE_LENGTH);
  let end: SearchEnd | null = null;
  let moves = 0;
  let depth = 0;
  let done = 0;
  const reach: SuccessorVisitor = (next, length, move) => {
    if (end !== null) return;
    moves += 1;
    const isNew = reached.add(next, length, done, move);
    if (isEnough(done, move, isNew ? reached.size - 1 : null, reached)) end = 'enough';
    else if (reached.size >= bounds.states) end = 'states';
  };
  reached.add(Int32Array.from(first), first.length, 0, 0);
  let levelEnd = 1;
  for (; done < reached.size && end === null; done++) {
    if (done === levelEnd) {
      depth += 1;
      levelEnd = reached.size;
    }
    if (depth === bounds.depth) {
      end = 'depth';
      break;
    }
    if (done % STATES_A_REPORT === 0) onProgress({ states: reached.size, done, moves, depth });
    leave(current, reached.read(done, current), reach);
  }
  return { states: reached.size, done, moves, depth, end: end ?? 'all' };
};
