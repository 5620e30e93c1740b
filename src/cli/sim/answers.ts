import { resultText } from '../../kit/presentation/words.ts';
import { findUnknownName } from '../../scenario/files/find-problems.ts';
import { matchAnswer, solutionOf } from '../../scenario/stories/run-question.ts';
import { operationText } from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { findName } from '../../story/names.ts';
import { printAnswer } from '../../story/stop-words.ts';
import type { RunRequest } from './start-run.ts';

/** What a read, query or other operation with a result returned. */
export interface ReturnedValue {
  readonly client: NodeId;
  readonly operation: string;
  readonly atMicros: Micros | null;
  readonly result: string;
}

/** The answer to one of a story's questions. */
interface QuestionAnswer {
  readonly atMicros: Micros;
  readonly question: string;
  /** The correct option's text, or else the computed answer or the reason why there is none. */
  readonly answer: string;
  /** The correct option, from 1; null if none matches. */
  readonly option: number | null;
  readonly fails: boolean;
}

/** The outcome of an `expect` that states a value. */
interface ValueCheck {
  readonly query: string;
  readonly expected: string;
  readonly actual: string;
  readonly fails: boolean;
}

/** A story's questions and expected values. Both are empty if the run ended before the scenario's end. */
export interface StoryAnswerReport {
  readonly questions: readonly QuestionAnswer[];
  readonly expectedValues: readonly ValueCheck[];
}

/** Lists the results of a run's operations, except plain acknowledgements. */
export const returnedValuesOf = ({ operations }: Run): readonly ReturnedValue[] =>
  operations.flatMap(({ client, completedAtMicros, operation, result }) =>
    result === null || result.kind === 'done'
      ? []
      : {
          client,
          operation: operationText(operation),
          atMicros: completedAtMicros,
          result: resultText(result),
        },
  );

/** Lists a server's fields wherever a story asks for one that it does not show, whose value is therefore `none`. */
export const missingFieldNotes = ({ nowMicros, protocol, scenario }: Run): readonly string[] =>
  [
    ...(scenario.captions ?? []).flatMap(({ ask }) => ask?.answer ?? []),
    ...(scenario.expectedValues ?? []).map(({ question }) => question),
  ].flatMap((query) => {
    if (query.kind !== 'field' || query.atMicros > nowMicros) return [];
    const run = Run.start(protocol, scenario, { monitors: false });
    run.seekTo(query.atMicros);
    if (!run.world.nodeIds.includes(query.node)) return [];
    const names = protocol
      .describeNode(run.world.node(query.node).state)
      .fields.map(({ name }) => name);
    return findName(query.field, names) === undefined
      ? `"${printAnswer(query)}" is none, because ${query.node} then shows no such field. ${names.length === 0 ? 'It has none yet: ask at a later time.' : `Its fields are: ${names.join(', ')}.`}`
      : [];
  });

/** Computes the answers of a finished run. A question's options need only cover the story's own seed. */
export const answersOf = (
  request: RunRequest,
  { nowMicros, protocol, scenario }: Run,
): StoryAnswerReport => {
  if (nowMicros < request.scenario.untilMicros) return { questions: [], expectedValues: [] };
  const isOwnRun =
    request.seed === request.scenario.seed && nowMicros === request.scenario.untilMicros;
  return {
    questions: (scenario.captions ?? []).flatMap(({ ask, atMicros }) => {
      if (ask === undefined) return [];
      const unknown = findUnknownName(protocol, scenario, ask.answer);
      if (unknown !== null)
        return { atMicros, question: ask.question, answer: unknown, option: null, fails: true };
      const { answer, option } = solutionOf(protocol, scenario, ask);
      return {
        atMicros,
        question: ask.question,
        answer,
        option: option === null ? null : option + 1,
        fails: option === null && isOwnRun,
      };
    }),
    expectedValues: (scenario.expectedValues ?? []).map(({ question, value }) => {
      const { answer: actual, index } = matchAnswer(protocol, scenario, question, [value]);
      return {
        query: printAnswer(question),
        expected: value,
        actual,
        fails: index === null,
      };
    }),
  };
};
