/* Chooses a design problem's hints, and describes a design's time. */

import { findLowerBound } from '../../course/design/conflicts.ts';
import type { DesignReport } from '../../course/design/judge-design.ts';
import { describeObjective, findImprovement, timeMillisOf } from '../../course/design/objective.ts';
import type { DesignSolution } from '../../course/design/problem.ts';
import { summariseRequirementVerdicts } from './goal-view.ts';
import type { DesignDraft, DesignWithLatency } from './workbench.ts';

/** The hints that apply now, and the solution to which they lead. */
export interface DesignHints {
  readonly hints: readonly { readonly number: number; readonly text: string }[];
  readonly solution: DesignSolution | undefined;
}

const NO_HELP: DesignHints = { hints: [], solution: undefined };

/** Returns the help towards a solution, or in a problem with an objective towards the next improvement. */
export const findDesignHints = (
  { dropped, problem }: DesignDraft,
  isSolved: boolean,
  reachedMillis: number | undefined,
): DesignHints => {
  if (!('id' in problem)) return NO_HELP;
  const { objective, solutions } = problem;
  const hints = problem.hints.map((text, index) => ({ number: index + 1, text }));
  if (objective) {
    const index = findImprovement(problem, reachedMillis);
    return {
      hints: hints.filter(({ number }) => number === index + 1),
      solution: solutions[index],
    };
  }
  const solution = solutions.find((each) => each.dropped === dropped[0]) ?? solutions[0];
  return isSolved ? NO_HELP : { hints, solution };
};

/** A design's score in a problem with an objective, which asks for the fastest design. */
export interface DesignScore {
  readonly goal: string;
  /**
   * The score as text, such as `Yours: 213 ms. Best known: 105 ms.` The design's own time is included only if it meets
   * the requirements.
   */
  readonly text: string;
  readonly remark: string;
  /** True if the design is at least as fast as the best known design. */
  readonly isRecord: boolean;
  /** The proof of the lower bound on the time, if the design is a record and a bound is known. */
  readonly proof: string | undefined;
  /** True if the design's slowest request can be watched. */
  readonly hasRun: boolean;
  /** The learner's best design, if this one is worse. */
  readonly better: DesignWithLatency | undefined;
}

const remarkOn = (gapMillis: number, slowest = ''): string => {
  if (gapMillis < 0) return 'This beats the best known design.';
  return gapMillis === 0 ? 'This matches the best known design.' : slowest;
};

/** Scores a draft, if its problem has an objective. */
export const scoreDesignDraft = (
  draft: DesignDraft,
  report: DesignReport | undefined,
  best: DesignWithLatency | undefined,
): DesignScore | undefined => {
  const { problem, source } = draft;
  if (!('id' in problem) || !problem.objective) return undefined;
  const measuredMillis = timeMillisOf(problem, report);
  const millis = summariseRequirementVerdicts(draft, report).isSolved ? measuredMillis : undefined;
  const recordMillis = problem.solutions.at(-1)?.timeMillis ?? 0;
  const label = source === 'solution' || source === 'link' ? 'Its time' : 'Yours';
  const isBest = best?.design === draft.design || (millis ?? Number.NaN) <= (best?.timeMillis ?? 0);
  const isRecord = millis !== undefined && millis <= recordMillis;
  const bound = isRecord ? findLowerBound(problem.requirements, problem.objective) : undefined;
  const target = bound ? `Lower bound: ${bound.millis} ms.` : `Best known: ${recordMillis} ms.`;
  return {
    goal: describeObjective(problem.objective),
    text: `${millis === undefined ? '' : `${label}: ${millis} ms. `}${target}`,
    remark:
      millis === undefined
        ? 'A time counts once every requirement is met.'
        : remarkOn(millis - recordMillis, report?.verdicts.at(-1)?.witness.claim),
    isRecord,
    proof: bound?.argument,
    hasRun: measuredMillis !== undefined,
    better: isBest ? undefined : best,
  };
};
