import { attempt } from '../../../hunt/attempt.ts';
import { boundsFor } from '../../../hunt/bounds.ts';
import { seedOf } from '../../../hunt/handler.ts';
import { GUARANTEED } from '../../../hunt/target.ts';
import { CodeError } from '../../../sandbox/errors.ts';
import { runNamedCheck } from '../../grading/check.ts';
import { labHandlers } from '../../grading/handlers.ts';
import { ORDERS, OUTAGES, SEARCH } from '../../grading/result.ts';
import { isBadLuck } from '../../search/luck.ts';
import { loadSubmission, type Submission } from '../../submission.ts';

/** The check that rejected a program, and why. */
export interface Rejection {
  readonly check: string;
  readonly sentence: string;
}

/**
 * Plays the named checks and the first `runs` searched runs of a grade, in the sandbox. Unlike a grade, it stops
 * at the first failure and shrinks nothing. Returns null if there is none.
 */
export const firstFailure = async (
  submission: Submission,
  runs?: number,
  hasNamedChecks = true,
): Promise<Rejection | null> => {
  const loaded = await loadSubmission(submission).catch((error: unknown) => {
    if (error instanceof CodeError) return error;
    throw error;
  });
  if (loaded instanceof CodeError) return { check: 'loading', sentence: loaded.message };
  const { lab, protocol } = loaded;
  const storyOf = (id: string | undefined) => {
    const story = protocol.scenarios.find((each) => id === undefined || each.id === id);
    if (story === undefined) throw new Error(`The lab has no story "${id}".`);
    return story.scenario;
  };
  for (const check of hasNamedChecks ? lab.checks : []) {
    const failure = runNamedCheck(protocol, storyOf(check.story), check);
    if (failure !== null) return { check: check.story, sentence: failure.sentence };
  }
  const scenario = storyOf(lab.search.story);
  const bounds = { ...boundsFor(protocol, scenario), ...lab.search.bounds };
  const plan = {
    protocol,
    scenario,
    bounds,
    target: { kind: GUARANTEED, id: GUARANTEED },
  } as const;
  const { hasLongOutages, orders } = lab.search;
  const share = (runs ?? lab.search.runs) / lab.search.runs;
  for (const check of [...(hasLongOutages ? [OUTAGES] : []), ...(orders ? [ORDERS] : [])]) {
    const { failure } = await labHandlers.probeLab({ submission, check, share });
    if (failure !== null) return { check, sentence: failure.sentence };
  }
  for (let number = 0; number < (runs ?? lab.search.runs); number++) {
    const { found } = attempt(plan, seedOf(scenario, number));
    if (found !== null && !isBadLuck(protocol, found.scenario, found.sighting))
      return { check: SEARCH, sentence: `Run ${number + 1}: ${found.sighting.sentence}` };
  }
  return null;
};
