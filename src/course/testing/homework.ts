import { loadProtocol } from '../../protocols/index.ts';
import { fileProblemText, readRunnableFile } from '../../scenario/files/read-file.ts';
import { storedSolution } from '../challenges/judge.ts';
import { loadChallenge } from '../challenges/library.ts';
import { generateExercise } from '../exercises/library.ts';
import { formatStudentFile } from '../homework/submission.ts';
import type { Item } from '../items/item.ts';
import { linkFromStart } from '../items/story.ts';
import type { LoadedCourse } from '../load-course.ts';
import type { StudentAnswer, StudentWork } from '../work.ts';

/** An assignment worth five points: three questions, an exercise and a challenge. */
export const HOMEWORK = `# Assignment: Week 1
- abd/first-visit
- exercise/election?seed=3
- challenge/attack-alone
`;

/** A lecturer's story with one question, whose answer is the first option. */
export const OWN_STORY = `# One crash (ends 1 s)
on abd
with nodes 3, clients 1
100 ms crash n1 "n1 crashes."
  question "Does the write succeed?" outcome c1 1
  - "Yes" is ok -> "Two replicas are a majority."
  - "No" is "no answer" -> "ABD needs only a majority."
200 ms c1 put x=1 to n2
500 ms "The write is complete."
`;

/** `OWN_STORY` with a goal, which crashing n3 reaches. */
export const OWN_CHALLENGE = `${OWN_STORY}goal "Stop n3."
win n3 status is down
allow 1 crash
`;

/** Returns the link to a story given as text. */
export const storyLink = async (text: string): Promise<string> => {
  const read = await readRunnableFile(text, loadProtocol);
  if (read.kind === 'problem') throw new Error(fileProblemText(read.problem));
  return linkFromStart(read.protocol, read.scenario);
};

/** Chooses the same option for every question of the stories among these items. */
export const answerAll = (
  items: readonly Item[],
  option: number,
  status: StudentAnswer['status'] = 'predicted',
): StudentWork =>
  Object.fromEntries(
    items.flatMap(({ key, story }) => {
      const answers = story?.asks.map(({ question, options }) => ({
        question,
        option,
        answer: options[option]?.text ?? null,
        status,
      }));
      return answers === undefined ? [] : [[key, { answers }]];
    }),
  );

/** Returns work that earns full marks in `HOMEWORK`. */
export const perfectWork = async ({ items }: LoadedCourse): Promise<StudentWork> => {
  const exercise = await generateExercise('election', 3);
  const challenge = await loadChallenge('attack-alone');
  return {
    ...answerAll(items, 1),
    'exercise/election?seed=3': {
      responses: exercise?.fields.map(({ answer }) => answer) ?? [],
      score: 1,
    },
    'challenge/attack-alone': {
      moves: challenge ? storedSolution(challenge.scenario) : [],
      score: 1,
    },
  };
};

/** Formats a submission. */
export const submissionText = (
  { title, checksum }: LoadedCourse,
  name: string,
  work: StudentWork,
  studentId = '',
): string =>
  formatStudentFile({
    format: 'quorate-submission',
    name,
    studentId,
    title,
    checksum,
    savedAt: '2026-01-05T10:00:00.000Z',
    restarts: 0,
    work,
  });
