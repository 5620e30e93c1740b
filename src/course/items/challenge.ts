import { renameStory } from '../../scenario/stories/story-titles.ts';
import { quoted } from '../../scenario/wording.ts';
import { challengeAddress, readChallengeAddress } from '../challenges/address.ts';
import { type ChallengeResult, judgeChallenge, withWinningEngine } from '../challenges/judge.ts';
import { withoutSolution } from '../challenges/without-solution.ts';
import { CourseError } from '../course.ts';
import { challengeKey } from '../work.ts';
import { type Item, MISSING } from './item.ts';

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
    mark: async ({ moves }) => {
      if (moves === undefined) return [MISSING];
      const attempt = JSON.stringify(moves);
      const result =
        results.get(attempt) ??
        judgeChallenge(protocol, withWinningEngine(protocol, scenario, moves), moves);
      results.set(attempt, result);
      const { status, reason } = result;
      return [
        {
          status: status === 'invalid' ? status : 'marked',
          score: Number(status === 'won'),
          response: `${moves.join('; ') || 'No moves'}. ${reason}`,
        },
      ];
    },
  };
};
