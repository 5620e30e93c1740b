import { excerpt } from '../../text/characters.ts';
import { readExerciseAddress } from '../built-in-address.ts';
import { CourseError } from '../course.ts';
import { createRandom } from '../exercises/generator.ts';
import { exerciseKindOf } from '../exercises/library.ts';
import { containsDifficulty } from './difficulty.ts';
import { drawExercises } from './draw-exercises.ts';
import type { Paper } from './paper.ts';
import {
  type ChapterLoader,
  choiceQuestions,
  type ExerciseQuestion,
  standaloneQuestions,
} from './questions.ts';

/** The chapters and kinds of version 1, in the order in which its seeds draw them. Never change this table. */
const KINDS_BY_CHAPTER: Readonly<Record<string, readonly string[]>> = {
  'system-models': ['retries'],
  'failure-detection': ['bully-election'],
  time: ['vector-clocks'],
  broadcast: ['hold-back'],
  replication: ['failover'],
  consistency: ['linearizable'],
  quorums: ['quorums'],
  'eventual-consistency': ['set-merge'],
  'atomic-commit': ['commit-timeout'],
  paxos: ['paxos-value'],
  raft: ['election', 'log-repair', 'safe-to-apply'],
  'byzantine-faults': ['oral-messages'],
};

const FINAL_EXERCISES = 4;

/** Reads `?version=1&seed=N` from a check's address. Returns null for the current version. Throws a `CourseError`. */
export const readReleasedAddress = (
  id: string,
  address: string,
): { readonly seed: number | null } | null => {
  const version = new URLSearchParams(address.split('?')[1]).get('version') ?? '2';
  if (version === '2' || version === '3') return null;
  if (version === '1' && (id === 'final' || id in KINDS_BY_CHAPTER))
    return readExerciseAddress(address);
  throw new CourseError(
    `This quiz has no version ${excerpt(version)}. Remove "version" from the address to open the current one.`,
  );
};

/**
 * Draws a paper of version 1. A unit's has each of its exercises (twice, if there is only one), two questions from
 * its chapter and two on its rules. The final paper has four exercises and one question from each unit.
 */
export const drawReleasedPaper = async (
  id: string,
  seed: number,
  loadChapter: ChapterLoader,
): Promise<Paper> => {
  const random = createRandom(`check ${id}`, seed);
  const isFinal = id === 'final';
  const chapters = isFinal ? Object.keys(KINDS_BY_CHAPTER) : [id];
  const texts = await Promise.all(
    chapters.map(async (each) => [each, await loadChapter(each)] as const),
  );
  const taught = chapters.flatMap((each) => KINDS_BY_CHAPTER[each] ?? []).map(exerciseKindOf);
  const kinds = isFinal ? random.shuffle(taught).slice(0, FINAL_EXERCISES) : taught;
  const exercises: ExerciseQuestion[] = [];
  for (const kind of kinds)
    exercises.push(
      ...(await drawExercises(kind, kinds.length === 1 ? 2 : 1, random, containsDifficulty)),
    );
  const choices = texts.flatMap(([chapter, text]) => {
    const pool = random.shuffle(choiceQuestions(chapter, text, random));
    if (isFinal) return pool.slice(0, 1);
    return [
      ...pool.filter(({ rule }) => rule === null).slice(0, 2),
      ...pool.filter(({ rule }) => rule !== null).slice(0, 2),
    ];
  });
  const open = texts.flatMap(([, text]) =>
    standaloneQuestions(text).filter((part) => part.kind === 'explain'),
  );
  return {
    questions: [...exercises, ...random.shuffle(choices)],
    objectives: [],
    unmarked: null,
    explain: random.shuffle(open)[0] ?? null,
  };
};
