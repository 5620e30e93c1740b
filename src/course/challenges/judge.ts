import { isWithheld } from '../../check/changed/requirements.ts';
import { withProtection } from '../../scenario/schema/protection.ts';
import { withoutChanges } from '../../sim/changes/changes.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { excerpt, unknownName } from '../../story/names.ts';
import { printMove } from '../../story/print-challenge.ts';
import { fieldsOf } from './conditions.ts';
import { Game } from './game.ts';

/** The verdict on a player's moves. `invalid` means that a move was refused or the run failed. */
export interface ChallengeResult {
  readonly status: 'won' | 'lost' | 'invalid';
  /** The number of moves that count towards par. */
  readonly moveCount: number;
  readonly reason: string;
}

/** Replays moves up to the first that is refused. Throws a ScenarioError if the run fails. */
export const replay = (
  protocol: Protocol,
  scenario: Scenario,
  moves: readonly string[],
): { readonly game: Game; readonly refusal: string | null } => {
  const game = new Game(protocol, scenario);
  for (const [index, move] of moves.entries()) {
    if (game.status !== 'playing') break;
    const refusal = game.play(move);
    if (refusal !== null)
      return { game, refusal: `Move ${index + 1}, ${excerpt(move)}: ${refusal}` };
  }
  return { game, refusal: null };
};

/** Replays moves with the protection restored, or else the original algorithm, skipping those that are no longer possible. */
export const replayProtected = (
  protocol: Protocol,
  scenario: Scenario,
  moves: readonly string[],
): { readonly game: Game; readonly skipped: readonly number[] } => {
  const game = new Game(
    protocol,
    scenario.challenge?.protection ? withProtection(scenario) : withoutChanges(scenario),
  );
  return { game, skipped: moves.flatMap((move, index) => (game.play(move) === null ? [] : index)) };
};

/**
 * Judges moves by replaying them on the author's scenario and then running to the end. The player
 * supplies nothing else, so a win under changed settings does not carry over.
 */
export const judgeChallenge = (
  protocol: Protocol,
  scenario: Scenario,
  moves: readonly string[],
): ChallengeResult => {
  try {
    const { game, refusal } = replay(protocol, scenario, [...moves, 'finish']);
    const { moveCount, conditions, status } = game;
    if (refusal !== null) return { status: 'invalid', moveCount, reason: refusal };
    if (status === 'won') return { status, moveCount, reason: 'The goal is reached.' };
    const missing = conditions.filter(({ isMet }) => !isMet).map(({ text }) => text);
    return { status: 'lost', moveCount, reason: `Not achieved: ${missing.join('; ')}.` };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return { status: 'invalid', moveCount: 0, reason: error.message };
  }
};

/** Returns the moves of a challenge's stored solution, if it has one. */
export const storedSolution = ({ challenge }: Scenario): readonly string[] =>
  (challenge?.solution ?? []).map(printMove);

/** Some fields appear only in certain states, so this is checked only if no solution proves the goal reachable. */
const findUnknownField = ({ challenge, run }: Game): string | undefined => {
  const known = [
    ...new Set([
      'role',
      'value',
      'epoch',
      ...run.world.nodeIds.flatMap((id) => Object.keys(fieldsOf(run, id))),
    ]),
  ];
  return challenge.conditions.flatMap((each) =>
    'field' in each && !known.includes(each.field) ? unknownName('field', each.field, known) : [],
  )[0];
};

/** Checks that doing nothing loses and that the stored solution wins. Returns the first flaw, or null. */
export const findChallengeFlaw = (
  protocol: Protocol,
  scenario: Scenario,
): { readonly field: 'goal' | 'solution'; readonly sentence: string } | null => {
  if (scenario.challenge === undefined) return null;
  const idle = judgeChallenge(protocol, scenario, []);
  if (idle.status === 'invalid') return { field: 'goal', sentence: idle.reason };
  if (idle.status === 'won')
    return {
      field: 'goal',
      sentence:
        'The goal is reached without any moves. Change the condition, or remove the scripted actions that reach it.',
    };
  if (scenario.challenge.solution === undefined) {
    const sentence = findUnknownField(new Game(protocol, scenario));
    return sentence === undefined ? null : { field: 'goal', sentence };
  }
  const { status, reason } = judgeChallenge(protocol, scenario, storedSolution(scenario));
  const withheld = scenario.challenge.conditions.flatMap((each) =>
    'verdict' in each && isWithheld(protocol, scenario, each.verdict)
      ? `"${each.verdict}" is not judged in a changed algorithm.`
      : [],
  );
  return status === 'won'
    ? null
    : {
        field: 'solution',
        sentence: ['The solution does not win.', reason, ...withheld].join(' '),
      };
};
