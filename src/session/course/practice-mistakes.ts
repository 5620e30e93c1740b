import { CHECK_PREFIX } from '../../course/checks/library.ts';
import { CourseError } from '../../course/course.ts';
import type { Item } from '../../course/items/item.ts';
import { loadItem } from '../../course/load-course.ts';
import { readWorkTable } from './storage.ts';
import { readStudentWork } from './stored-work.ts';

/** A story or exercise, with the questions that the student got wrong and their answers. */
export interface PracticeMistakes {
  readonly item: Item;
  readonly wrong: readonly { readonly question: string; readonly response: string }[];
}

/**
 * Loads the item with a stored key, or returns null if this site has no such item, as for a story of a custom protocol.
 */
const loadIfKnown = (key: string): Promise<Item | null> =>
  loadItem({ link: `#/${key}`, title: '' }).catch((error: unknown) => {
    if (error instanceof CourseError) return null;
    throw error;
  });

const findMistakes = async (item: Item): Promise<PracticeMistakes> => {
  const work = readStudentWork([item])[item.key] ?? {};
  const marks = (await item.mark?.(work)) ?? [];
  // An open answer can still be changed, so listing it would give the outcome away.
  const wrong = marks.flatMap(({ response, score, status }, index) =>
    status === 'marked' && score < 1 && work.answers?.[index]?.status !== 'open'
      ? { question: item.questions[index] ?? '', response }
      : [],
  );
  return { item, wrong };
};

/**
 * Lists the student's wrong predictions in library stories and wrong exercises, in the current course or assignment.
 */
export const listPracticeMistakes = async (): Promise<readonly PracticeMistakes[]> => {
  const keys = [
    ...[...readWorkTable('predictions').keys()].filter((key) => /^[\w-]+\/[\w-]+$/.test(key)),
    ...[...readWorkTable('results').keys()].filter(
      (key) => key.startsWith('exercise/') && !key.startsWith(CHECK_PREFIX),
    ),
  ];
  const items = (await Promise.all(keys.map(loadIfKnown))).filter((item) => item !== null);
  return (await Promise.all(items.map(findMistakes))).filter(({ wrong }) => wrong.length > 0);
};
