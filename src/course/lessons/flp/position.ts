/** The bound of each search. A search that reaches it proves nothing. */
export const MAX_SEARCH_STATES = 200_000;
/** The rounds that the student must keep bivalent. */
export const GOAL_ROUNDS = 3;
/** The game ends after this many rounds. */
export const MAX_ROUNDS = 10;

/** The model checker's verdict on a configuration. */
export type ValencyVerdict = 'bivalent' | `${string}-valent` | 'unknown';

/** A message in flight, with the mark of the configuration that its delivery leads to. */
export interface FlpDelivery {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  readonly round: number;
  readonly label: string;
  /** Whether the receiver has yet to reach the message's step. */
  readonly isEarly: boolean;
  readonly mark: ValencyVerdict;
}

/** A server as the game shows it. */
export interface ServerView {
  readonly id: string;
  readonly value: string;
  readonly activity: string;
  /** The votes that it holds for unfinished steps. */
  readonly votes: readonly string[];
}

/** The game after some moves. */
export interface FlpGamePosition {
  /** The IDs of the messages that the student chose. */
  readonly schedule: readonly string[];
  readonly servers: readonly ServerView[];
  /** Oldest first. Empty once the game is over. */
  readonly deliveries: readonly FlpDelivery[];
  readonly mark: ValencyVerdict;
  readonly searchedStates: number;
  readonly decision: string | null;
  /** The rounds that every server has finished. */
  readonly rounds: number;
  readonly delivered: number;
  readonly narration: string;
  /** The run so far, as story text. */
  readonly story: string;
  /** The time of the last move in the stories. */
  readonly atMicros: number;
  /** For each reachable decision, a story that continues the run to it. */
  readonly witnesses: readonly { readonly decision: string; readonly story: string }[];
}

/** The worker handler of the FLP game. */
export type FlpApi = {
  readonly analyseSchedule: (schedule: readonly string[]) => Promise<FlpGamePosition>;
};

/** Returns the adversary's move: the oldest message whose delivery keeps both decisions possible. */
export const adversaryMove = ({ deliveries }: FlpGamePosition): FlpDelivery | undefined =>
  deliveries.find(({ mark }) => mark === 'bivalent');

/** Explains a position's mark and the evidence for it. */
export const explainMark = ({
  decision,
  mark,
  rounds,
  searchedStates,
  witnesses,
}: FlpGamePosition): string => {
  const states = `${searchedStates} ${searchedStates === 1 ? 'configuration' : 'configurations'}`;
  if (decision !== null) return `A server has decided ${decision}. Undo and try another order.`;
  if (mark === 'unknown') return `The search stopped after ${states} without a result.`;
  if (mark !== 'bivalent')
    return `No server has decided, but a complete search of ${states} shows that only ${witnesses[0]?.decision} is still possible. Undo to try again.`;
  if (rounds >= MAX_ROUNDS)
    return `The game stops after ${MAX_ROUNDS} rounds, but the scheduler could continue forever.`;
  return rounds >= GOAL_ROUNDS
    ? `You win: every message of ${rounds} rounds has arrived, no server has crashed, and both decisions are still possible.`
    : 'Both decisions are still possible. The model checker found a run to each.';
};
