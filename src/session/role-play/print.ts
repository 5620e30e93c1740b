import { CourseError } from '../../course/course.ts';
import { isCorrect } from '../../hunt/role-play/judge.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { readRolePlayLink } from '../../scenario/links/role-play-link.ts';
import { optionLetter, type PrintedStoryQuestion } from '../story/printed-story.ts';
import type { ServerKnowledgeAtDecision } from './knowledge.ts';
import { loadRolePlayer } from './open.ts';
import { decisionIndexRangeOf } from './slide.ts';

/** A decision on paper. */
export interface PrintedDecision extends PrintedStoryQuestion {
  readonly recap: string;
  readonly knowledge: ServerKnowledgeAtDecision;
}

/** Lists the decisions that a slide asks, with their answers. Throws a `CourseError` if the address names no role play. */
export const loadPrintedDecisions = async (
  address: string,
  signal: AbortSignal,
): Promise<readonly PrintedDecision[]> => {
  const linked = (await readRolePlayLink(address, loadProtocol)) ?? 'This link names no role play.';
  if (typeof linked === 'string') throw new CourseError(linked);
  const player = await loadRolePlayer(linked);
  const printed: PrintedDecision[] = [];
  for (let index = linked.index; index <= decisionIndexRangeOf(linked, true).lastIndex; index++) {
    await new Promise((resolve) => setTimeout(resolve));
    signal.throwIfAborted();
    player.ask(index);
    const { knowledge, question } = player.store.getState();
    const { goal, options, reason, recap, scene } = question.decision;
    const correct = options.findIndex((option) => isCorrect(question, option));
    printed.push({
      knowledge,
      recap: `${recap} Goal: ${goal}`,
      number: index + 1,
      question: scene,
      options: options.map(({ label }) => label),
      answer: `${optionLetter(correct)}. ${options[correct]?.label}`,
      explanation: reason,
    });
  }
  return printed;
};
