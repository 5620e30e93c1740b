import { textIdOf } from '../chapters/library.ts';
import { createRandom } from '../exercises/generator.ts';
import { exerciseKindOf, taskKinds, workedExampleAddress } from '../exercises/library.ts';
import { VERSION_3 } from './blueprints.ts';
import { drawMarkedExercises } from './draw-exercises.ts';
import type { Check } from './library.ts';
import {
  type ChapterLoader,
  type ChoiceQuestion,
  choiceQuestions,
  type ExerciseQuestion,
  type PaperQuestion,
  standaloneQuestions,
} from './questions.ts';

/** An objective that a paper tests. */
export interface TestedObjective {
  readonly text: string;
  readonly questions: readonly ExerciseQuestion[];
  /** The sections that teach it. */
  readonly sections: readonly { readonly title: string; readonly address: string }[];
}

/** The questions of one attempt at a check. */
export interface Paper {
  /** The questions that are marked. */
  readonly questions: readonly PaperQuestion[];
  readonly objectives: readonly TestedObjective[];
  /** A question on a rule. It is not marked, because its answer could be remembered. */
  readonly unmarked: ChoiceQuestion | null;
  /** An open question, which is not marked. */
  readonly explain: { readonly question: string; readonly answer: string } | null;
}

/**
 * Draws a paper that is by default of the current version. A unit's tests each of its objectives, and the final paper has one
 * question from each unit.
 */
export const drawPaper = async (
  { id, chapters }: Check,
  seed: number,
  loadChapter: ChapterLoader,
  blueprint = VERSION_3,
): Promise<Paper> => {
  // Later versions share this stream, so a quiz whose table is unchanged keeps its papers.
  const random = createRandom(`check ${id} version 2`, seed);
  const texts = await Promise.all(
    chapters.map(async (chapter) => ({ chapter, text: await loadChapter(chapter) })),
  );
  const objectives: TestedObjective[] = [];
  for (const chapter of chapters) {
    const listed = Object.entries(blueprint.assessments[chapter] ?? {});
    for (const [objective, ids] of id === chapter ? listed : [random.pick(listed)]) {
      const asked = id === chapter ? ids : [random.pick(ids)];
      const kinds = [...new Set(asked)].map(exerciseKindOf);
      const questions: ExerciseQuestion[] = [];
      for (const kind of kinds) {
        const count = asked.filter((each) => each === kind.id).length;
        questions.push(...(await drawMarkedExercises(kind, count, random, blueprint)));
      }
      for (const task of taskKinds.filter(({ follows }) => id === chapter && ids.includes(follows)))
        questions.push(
          ...(await drawMarkedExercises(task, 1, createRandom(task.id, seed), blueprint)),
        );
      const teaching = await Promise.all(
        [...new Set(kinds.map(({ section }) => textIdOf(chapter, section)))].map(loadChapter),
      );
      const sections = teaching
        .flatMap(({ parts }) => parts)
        .flatMap((part) => {
          const kind = kinds.find(
            ({ section }) => part.kind === 'section' && part.anchor === section,
          );
          return kind && 'title' in part
            ? { title: part.title, address: workedExampleAddress(kind) }
            : [];
        });
      objectives.push({ text: objective, questions, sections });
    }
  }
  const onRules = texts
    .flatMap(({ chapter, text }) => choiceQuestions(chapter, text, random))
    .filter(({ rule }) => rule !== null);
  const open = texts
    .flatMap(({ text }) => standaloneQuestions(text))
    .filter((part) => part.kind === 'explain');
  return {
    questions: objectives.flatMap(({ questions }) => questions),
    objectives,
    unmarked: random.shuffle(onRules)[0] ?? null,
    explain: random.shuffle(open)[0] ?? null,
  };
};
