import { useEffect, useState } from 'react';
import { runOptions } from '../../../scenario/run-options.ts';
import type { RunQuestionSolution } from '../../../scenario/stories/run-question.ts';
import { useSession } from '../../../session/store.ts';
import { questionContextOf } from '../../../session/story/question-context.ts';
import type { Prediction, Scenario } from '../../../sim/scenario/scenario.ts';
import { useAsyncAction } from '../../common/use-async.ts';

interface Solved {
  readonly scenario: Scenario;
  readonly solutions: ReadonlyMap<string, RunQuestionSolution>;
}

/**
 * Returns the correct answers computed so far, keyed by question text. Each answer needs a simulation, so one is
 * computed per render.
 */
export const useQuestionSolutions = (
  asks: readonly Prediction[],
): ReadonlyMap<string, RunQuestionSolution> => {
  const protocol = useSession((state) => state.run?.protocol);
  const scenario = useSession((state) => state.run?.scenario);
  const [solved, setSolved] = useState<Solved | null>(null);
  const solutions = solved?.scenario === scenario ? (solved?.solutions ?? null) : null;
  const next = asks.find(({ question }) => solutions?.has(question) !== true);
  const { run, cancel } = useAsyncAction();
  useEffect(() => {
    if (next === undefined || protocol === undefined || scenario === undefined) return;
    run(
      () => import('../../../scenario/stories/run-question.ts'),
      ({ solutionOf }) => {
        const asked = questionContextOf({ protocol, scenario }, next).scenario;
        const solution = solutionOf(protocol, asked, next, runOptions);
        setSolved({
          scenario,
          solutions: new Map([...(solutions ?? []), [next.question, solution]]),
        });
      },
    );
    return cancel;
  }, [next, protocol, scenario, solutions, run, cancel]);
  return solutions ?? new Map();
};
