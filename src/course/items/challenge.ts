import { renameStory } from '../../scenario/stories/story-titles.ts';
import { quoted } from '../../scenario/wording.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { challengeAddress, readChallengeAddress } from '../challenges/address.ts';
import { type ChallengeResult, judgeChallenge, withWinningEngine } from '../challenges/judge.ts';
import { withoutSolution } from '../challenges/without-solution.ts';
import { CourseError } from '../course.ts';
import { challengeKey, type ItemWork } from '../work.ts';
import { asJudgedBy, findCorrection } from './corrected-verdicts.ts';
import { type Item, MISSING } from './item.ts';

/**
 * Returns the saved score if the goal reads a verdict that has been corrected since. An attempt that was left half way
 * is saved with 0 even if running to the end wins, so only a win or a finished run has a score to keep.
 */
const findStandingScore = (
  { challenge }: Scenario,
  { moves, release, score }: ItemWork,
): number | undefined =>
  (score === 1 || (score === 0 && moves?.at(-1) === 'finish')) &&
  challenge?.conditions.some((each) => 'verdict' in each && findCorrection(each.verdict, release))
    ? score
    : undefined;

/** Loads a link to a challenge, without the moves that it may contain. */
export const loadChallengeItem = async (link: string, newTitle: string): Promise<Item> => {
  const read = await readChallengeAddress(link.replace(/\?.*/, ''));
  if (typeof read === 'string') throw new CourseError(read);
  const { id, protocol } = read;
  const title = newTitle || read.scenario.title || 'Untitled challenge';
  const scenario = renameStory(protocol.scenarios, withoutSolution(read.scenario), title);
  // Many students of a class make the same moves.
  const results = new Map<string, ChallengeResult>();
  return {
    kind: 'challenge',
    key: challengeKey(id ?? scenario),
    ...(id === null && {
      contentKey: JSON.stringify([protocol.id, scenario.challenge?.conditions]),
    }),
    address: challengeAddress(id ?? scenario, [], protocol.revision),
    title,
    topic: protocol.title,
    questions: [scenario.challenge?.goal ?? title],
    checkQuestions: () => {
      if (id === null && judgeChallenge(protocol, scenario, []).status === 'won')
        throw new CourseError(
          `The goal of ${quoted(title)} is reached without any moves. Change the goal, or remove the actions that reach it.`,
        );
    },
    mark: async (work) => {
      const { moves } = work;
      if (moves === undefined) return [MISSING];
      const attempt = JSON.stringify(moves);
      const result =
        results.get(attempt) ??
        judgeChallenge(protocol, withWinningEngine(protocol, scenario, moves), moves);
      results.set(attempt, result);
      const { status, reason } = result;
      const played = moves.join('; ') || 'No moves';
      const replayed = { score: Number(status === 'won'), response: `${played}. ${reason}` };
      if (status === 'invalid') return [{ status, ...replayed }];
      const score = findStandingScore(scenario, work) ?? replayed.score;
      if (score === replayed.score) return [{ status: 'marked', ...replayed }];
      // A saved score stands only if the correction explains it, where that can be checked.
      const former = asJudgedBy(protocol, work.release);
      const then =
        former && judgeChallenge(former, withWinningEngine(former, scenario, moves), moves);
      if (then && Number(then.status === 'won') !== score)
        return [{ status: 'marked', ...replayed }];
      const response = `${played}. Saved with score ${score}; this release gives ${replayed.score}.`;
      return [{ status: 'recorded', score, response }];
    },
  };
};
