import type { RequestWaitBreakdown } from '../../narration/waits.ts';
import type { Figure } from '../../sim/protocol/figure.ts';
import { parseNumbers } from './notation.ts';

/** A table of the facts that an exercise gives. Its first row and first column are headings. */
export interface ExerciseTable {
  readonly caption: string;
  readonly rows: readonly (readonly string[])[];
  /** Whether the cells are terms, which the page colours as on the stage. */
  readonly hasTerms?: true;
}

/** A position on a timeline. */
export interface TimelinePoint {
  readonly lane: string;
  readonly time: number;
}

/** A picture of the facts in the tables. It adds none, so an exercise can be printed without it. */
export interface Timeline {
  readonly lanes: readonly string[];
  /** Events, or operations if they have an end. */
  readonly marks: readonly (TimelinePoint & {
    readonly label: string;
    readonly endTime?: number;
  })[];
  readonly arrows: readonly { readonly from: TimelinePoint; readonly to: TimelinePoint }[];
}

/** One question of an exercise. */
export interface ExerciseField {
  readonly label: string;
  /** Empty if the answer is typed: a whole number, or several separated by commas. */
  readonly options: readonly string[];
  readonly answer: string;
  /** The name of each number, if they are separate quantities and so get a box each. A vector or a list has one box. */
  readonly quantities?: readonly string[];
  readonly explanation: string;
  /** The run from which the answer was computed, unless it follows from a definition. */
  readonly proof?: AnswerProof;
  /** A wait that is drawn with the answer. */
  readonly wait?: RequestWaitBreakdown;
  /** Set if the numbers are choices in a run, which decides whether they are right. `answer` is then one example. */
  readonly task?: {
    readonly findProblem: (chosen: readonly number[]) => string | null;
    readonly play: (chosen: readonly number[]) => ExerciseAttempt;
  };
}

/** The run that a student's choices give, and its verdict. */
export interface ExerciseAttempt {
  readonly isCorrect: boolean;
  readonly text: string;
  readonly proof: AnswerProof;
}

/** A run in the story language without its heading, and the time at which it shows an answer. */
export interface AnswerProof {
  readonly story: string;
  readonly atMillis: number;
  /** Set if the story goes on after that time. */
  readonly endMillis?: number;
  /** What the story highlights at that time. */
  readonly highlight?: string;
}

/** A generated exercise. */
export interface Exercise {
  readonly prompt: string;
  readonly tables: readonly ExerciseTable[];
  readonly timeline?: Timeline;
  /** Like a timeline, a picture of the tables, but drawn by the shared renderers. */
  readonly figure?: Figure;
  readonly fields: readonly ExerciseField[];
}

/** Explains why a response cannot be marked, or returns null if it can. */
export const responseProblem = (
  { answer, options, quantities, task }: ExerciseField,
  response = '',
): string | null => {
  if (options.length > 0) return options.includes(response) ? null : 'Choose an answer.';
  const count = parseNumbers(answer)?.length;
  if (parseNumbers(response)?.length === count)
    return task?.findProblem(parseNumbers(response, quantities) ?? []) ?? null;
  if (quantities !== undefined) return 'Enter a whole number in each box.';
  return count === 1
    ? 'Enter a whole number.'
    : `Enter ${count} whole numbers separated by commas.`;
};

/** Plays the response to a task. Returns null for any other field, and for a response that cannot be marked. */
export const playResponse = (field: ExerciseField, response: string): ExerciseAttempt | null =>
  field.task && responseProblem(field, response) === null
    ? field.task.play(parseNumbers(response, field.quantities) ?? [])
    : null;

/** Whether a response is the field's answer, however its numbers are punctuated, or solves its task. */
export const isCorrect = (field: ExerciseField, response = ''): boolean => {
  const { answer, options, quantities, task } = field;
  if (task !== undefined) return playResponse(field, response)?.isCorrect ?? false;
  return options.length > 0
    ? response === answer
    : parseNumbers(response, quantities)?.join() === parseNumbers(answer)?.join();
};

/** Returns the fraction of an exercise's fields that are answered correctly. */
export const markExercise = ({ fields }: Exercise, responses: readonly string[]): number =>
  fields.filter((field, index) => isCorrect(field, responses[index])).length / fields.length;
