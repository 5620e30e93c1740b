import { loadFigureRun } from '../../../course/chapters/embeds.ts';
import { chapterAddress } from '../../../course/chapters/library.ts';
import { checkAt } from '../../../course/checks/library.ts';
import { drawPaperOfVersion } from '../../../course/checks/paper-versions.ts';
import {
  type ChapterLoader,
  findQuestion,
  type PaperQuestion,
} from '../../../course/checks/questions.ts';
import { readReleasedAddress } from '../../../course/checks/released-paper.ts';
import { createRandom } from '../../../course/exercises/generator.ts';
import { proofAddresses } from '../../../course/exercises/proof.ts';
import { linkFromStart } from '../../../course/items/story.ts';
import { listQuizMistakes } from '../../../session/course/check-results.ts';
import { loadChapter } from '../chapter/load-chapter.ts';

const loadBuiltInChapter: ChapterLoader = (id) => loadChapter(chapterAddress(id));

/** Returns a seed that differs from one call to the next. */
export const freshSeed = (): number => crypto.getRandomValues(new Uint32Array(1))[0] ?? 0;

/**
 * Draws a paper (one set of questions) for the quiz at an address. If the address is that of a version 1 quiz, `counts`
 * is false and the score is not recorded. Throws a `CourseError`.
 */
export const loadQuizPaper = async (address: string, seed: number, version: number) => {
  const check = checkAt(address);
  const released = readReleasedAddress(check.id, address);
  const paper = await drawPaperOfVersion(
    released === null ? version : 1,
    check,
    released?.seed ?? seed,
    loadBuiltInChapter,
  );
  return { check, seed, counts: released === null, ...paper };
};

/** Loads the quiz questions that the student has answered wrongly. */
export const loadMissedQuestions = async (): Promise<readonly PaperQuestion[]> => {
  const random = createRandom('review', freshSeed());
  const found = listQuizMistakes().map((id) => findQuestion(id, loadBuiltInChapter, random));
  return (await Promise.all(found)).filter((question) => question !== null);
};

/**
 * Returns, for each of a question's answers, a link to the run that demonstrates it. A question from a chapter's text
 * has none.
 */
export const loadAnswerRunLinks = async (
  question: PaperQuestion,
): Promise<readonly (string | undefined)[]> => {
  if (question.kind === 'exercise') return proofAddresses(question.exercise.fields);
  if (question.rule === null) return [];
  const { protocol, scenario } = await loadFigureRun({
    source: { kind: 'rule', rule: question.rule },
  });
  return [linkFromStart(protocol, scenario)];
};
