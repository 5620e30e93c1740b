import { restoreEngine } from '../../scenario/engine-revision.ts';
import { renameStory } from '../../scenario/stories/story-titles.ts';
import { quoted } from '../../scenario/wording.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { challengeAddress, readChallengeAddress } from '../challenges/address.ts';
import { type ChallengeResult, judgeChallenge } from '../challenges/judge.ts';
import { withoutSolution } from '../challenges/without-solution.ts';
import { CourseError } from '../course.ts';
import { challengeKey, type ItemWork } from '../work.ts';
import { asJudgedBy, findCorrection } from './corrected-verdicts.ts';
import { type Item, MISSING } from './item.ts';

/**
 * Whether a correction of the goal's verdict explains a saved score. An attempt that was left half way is saved with 0
 * even if running to the end wins, so only a win or a finished run has a score to keep.
 */
const restsOnFormerVerdict = (
  protocol: Protocol,
  scenario: Scenario,
  { moves = [], release, score }: ItemWork,
): boolean => {
  const isFinal = score === 1 || (score === 0 && moves.at(-1) === 'finish');
  const isCorrected = scenario.challenge?.conditions.some(
    (each) => 'verdict' in each && findCorrection(protocol, each.verdict, release),
  );
  if (!isFinal || !isCorrected) return false;
  const former = asJudgedBy(protocol, release);
  return !former || Number(judgeChallenge(former, scenario, moves).status === 'won') === score;
};

/** Loads a link to a challenge, without the moves that it may contain. */
export const loadChallengeItem = async (link: string, newTitle: string): Promise<Item> => {
  const read = await readChallengeAddress(link.replace(/\?.*/, ''));
  if (typeof read === 'string') throw new CourseError(read);
  const { id, predatesRevisions, protocol } = read;
  const title = newTitle || read.scenario.title || 'Untitled challenge';
  const scenario = renameStory(protocol.scenarios, withoutSolution(read.scenario), title);
  // Many students of a class make the same moves.
  const results = new Map<string, ChallengeResult>();
  /** Work that names no release can be from before the engine had revisions. */
  const restsOnFormerEngine = ({ moves = [], release, score }: ItemWork): boolean =>
    score === 1 &&
    (release === undefined || predatesRevisions === true) &&
    judgeChallenge(protocol, restoreEngine(scenario), moves).status === 'won';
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
      const result = results.get(attempt) ?? judgeChallenge(protocol, scenario, moves);
      results.set(attempt, result);
      const { status, reason } = result;
      const played = moves.join('; ') || 'No moves';
      const replayed = { score: Number(status === 'won'), response: `${played}. ${reason}` };
      const { score = replayed.score } = work;
      const stands =
        score !== replayed.score &&
        (restsOnFormerEngine(work) ||
          (status !== 'invalid' && restsOnFormerVerdict(protocol, scenario, work)));
      if (!stands) return [{ status: status === 'invalid' ? status : 'marked', ...replayed }];
      const response = `${played}. Saved with score ${score}; this release gives ${replayed.score}.`;
      return [{ status: 'recorded', score, response }];
    },
  };
};
