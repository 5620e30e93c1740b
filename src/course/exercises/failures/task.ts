import { judgeRun } from '../../../check/run/judge-run.ts';
import { loadProtocol } from '../../../protocols/index.ts';
import { fileVocabulary } from '../../../scenario/files/read-file.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { Run } from '../../../sim/run/run.ts';
import { InvariantError } from '../../../sim/scenario/errors.ts';
import { parseStories } from '../../../story/parse-story.ts';
import type { AnswerProof, Exercise, ExerciseAttempt, ExerciseTable } from '../exercise.ts';
import { numeric } from '../generator.ts';

/** A run with some choices left to the student, who must make it fail. */
interface FailureTask {
  readonly protocol: string;
  /** The property to violate, or the ID of the event to bring about. */
  readonly goal: string;
  readonly prompt: string;
  readonly tables?: readonly ExerciseTable[];
  readonly label: string;
  readonly choices: readonly {
    readonly name: string;
    readonly range: readonly [number, number];
    readonly example: number;
  }[];
  /** Returns the story's settings and actions for the student's choices. */
  readonly story: (...chosen: number[]) => string;
  readonly endMillis: number;
  /** Set if the only choice must be the smallest that makes the run fail. */
  readonly isMinimal?: true;
  readonly explanation: string;
}

/** Returns the first whole millisecond by which a run has reached its goal, or null if it never does. */
const findFailureMillis = (
  protocol: Protocol,
  goal: string,
  { atMillis, story }: AnswerProof,
): number | null => {
  const parsed = parseStories(
    `# attempt: Attempt (ends ${atMillis} ms)\n${story}`,
    fileVocabulary(protocol),
  );
  const scenario = parsed.kind === 'problems' ? undefined : parsed.scenarios[0]?.scenario;
  if (scenario === undefined)
    throw new InvariantError(`A task's story is invalid: ${JSON.stringify(parsed)}`);
  const run = Run.start(protocol, scenario);
  run.advanceTo(scenario.untilMicros);
  const verdict = judgeRun(run, { properties: [goal] }).find(
    ({ id, status }) => id === goal && (status === 'violated' || status === 'seen'),
  );
  return verdict ? Math.ceil((verdict.atMicros ?? scenario.untilMicros) / 1_000) : null;
};

/** Builds an exercise that is marked by playing the student's run, so that every answer that works is right. */
export const createTask = async (task: FailureTask): Promise<Exercise> => {
  const {
    choices,
    endMillis,
    explanation,
    goal,
    isMinimal,
    label,
    prompt,
    story,
    tables = [],
  } = task;
  const protocol = await loadProtocol(task.protocol);
  if (protocol === null) throw new InvariantError(`There is no protocol ${task.protocol}.`);
  const proofOf = (chosen: readonly number[]): AnswerProof => ({
    atMillis: endMillis,
    story: `on ${protocol.id}\n${story(...chosen)}`.replace(/\n\s*/g, '\n'),
  });
  const findProblem = (chosen: readonly number[]): string | null => {
    const wrong = choices.find(
      ({ range: [from, to] }, index) => (chosen[index] ?? -1) < from || (chosen[index] ?? 0) > to,
    );
    return wrong ? `${wrong.name} must be from ${wrong.range.join(' to ')}.` : null;
  };
  const fails = (chosen: readonly number[]): boolean =>
    findProblem(chosen) === null && findFailureMillis(protocol, goal, proofOf(chosen)) !== null;
  const play = (chosen: readonly number[]): ExerciseAttempt => {
    const whole = proofOf(chosen);
    const failureMillis =
      findProblem(chosen) === null ? findFailureMillis(protocol, goal, whole) : null;
    const proof = { ...whole, atMillis: failureMillis ?? endMillis, endMillis };
    if (failureMillis === null)
      return { proof, isCorrect: false, text: 'The failure does not happen in your run.' };
    return isMinimal && fails(chosen.map((each) => each - 1))
      ? { proof, isCorrect: false, text: 'Your run fails, but a smaller number is enough.' }
      : { proof, isCorrect: true, text: 'The failure happens in your run.' };
  };
  const example = choices.map((choice) => choice.example);
  return {
    prompt: `Make it fail. ${prompt}`,
    tables,
    fields: [
      {
        label,
        ...numeric(...example),
        ...(choices.length > 1 && { quantities: choices.map(({ name }) => name) }),
        explanation,
        proof: play(example).proof,
        task: { findProblem, play },
      },
    ],
  };
};
