/* Produces the texts about a design problem and its verdicts. */

import type { LinkedProblem } from '../../course/design/address.ts';
import type { DesignAttempt } from '../../course/design/attempt.ts';
import { findConflicts } from '../../course/design/conflicts.ts';
import type { DesignReport } from '../../course/design/judge-design.ts';
import { PROBLEMS } from '../../course/design/problems.ts';
import { formatCount, formatList } from '../../kit/presentation/words.ts';
import { formatRegion } from '../../sim/scenario/regions.ts';
import type { DesignDraft } from './workbench.ts';

type AnyProblem = LinkedProblem['problem'];

/** Returns a design problem's position in the course, its task, what makes it hard, and the problem that follows it. */
export const problemIntroductionOf = (problem: AnyProblem) => {
  if (!('id' in problem))
    return {
      context: 'Design problem',
      task: `${problem.title}${/[.!?]$/.test(problem.title) ? '' : '.'}`,
      difficulty: `Design a system for users in ${formatList(problem.users.map(formatRegion))}.`,
      next: undefined,
    };
  const number = PROBLEMS.findIndex(({ id }) => id === problem.id) + 1;
  return {
    context: `Design problem ${number} of ${PROBLEMS.length}`,
    task: problem.task,
    difficulty: problem.difficulty,
    next: PROBLEMS[number],
  };
};

/** Summarises the verdicts on the requirements that the learner has not dropped. */
export const summariseRequirementVerdicts = (
  { dropped, problem, source }: DesignDraft,
  report: DesignReport | undefined,
) => {
  const kept = [...problem.requirements.keys()].filter((index) => !dropped.includes(index));
  const met = kept.filter((index) => report?.verdicts[index]?.isMet);
  const isDecided = kept.every((index) => report?.verdicts[index]);
  const isSolved = met.length === kept.length;
  const total = formatCount(kept.length, `${dropped.length > 0 ? 'remaining ' : ''}requirement`);
  const all =
    kept.length === 1
      ? total.replace(/^1/, 'the')
      : `${kept.length === 2 ? 'both' : 'all'} ${total.replace(/^2 /, '')}`;
  const subject = source === 'solution' || source === 'link' ? 'This design' : 'Your design';
  const verdict = `${subject} meets ${isSolved ? all : `${met.length} of ${total}`}.`;
  return {
    isSolved,
    isDecided,
    met,
    firstUnmet: kept.find((index) => report?.verdicts[index]?.isMet === false),
    text: isDecided ? verdict : 'Quorate is trying to break this design…',
  };
};

/**
 * Returns a sentence if a prepared solution needs fewer servers than the learner's design, and otherwise an empty
 * string. A problem with an objective is judged by time instead.
 */
export const describeSmallerSolution = (
  problem: AnyProblem,
  { design, dropped }: DesignAttempt,
): string => {
  const sizes = ('id' in problem && !problem.objective ? problem.solutions : [])
    .filter((each) => each.dropped === dropped[0])
    .map((each) => each.design.servers.length);
  const least = Math.min(...sizes);
  return least < design.servers.length
    ? `You use ${design.servers.length} servers. It can be done with ${least}.`
    : '';
};

/**
 * Explains why the requirements that the learner has `picked` are not a conflict, given that they match no known
 * impossibility argument exactly. `met` lists the requirements that the design meets.
 */
export const explainWhyNoConflict = (
  problem: AnyProblem,
  picked: readonly number[],
  met: readonly number[],
): { readonly text: string; readonly offersHint: boolean } => {
  const isPrepared = 'id' in problem;
  const includesConflict = findConflicts(problem.requirements).some(({ indices }) =>
    indices.every((index) => picked.includes(index)),
  );
  if (includesConflict)
    return {
      text: 'Not quite. There is a conflict among these, but it does not need all of them. Pick only those that it needs.',
      offersHint: false,
    };
  if (picked.every((index) => met.includes(index)))
    return { text: 'Not quite. Your design already meets these together.', offersHint: isPrepared };
  return {
    text: isPrepared
      ? 'Not quite. There is a design that meets these together.'
      : 'Quorate knows no proof that these conflict. They may be possible together, or they may not.',
    offersHint: isPrepared,
  };
};
