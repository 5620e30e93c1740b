import { locationOf, ScenarioError } from '../../sim/scenario/errors.ts';

/** A mistake in the code. */
export interface CodeProblem {
  readonly sentence: string;
  readonly line: number | null;
}

/** Describes an error of loading or running the code. */
export const codeProblemOf = (error: unknown): CodeProblem => ({
  sentence: (error instanceof ScenarioError ? error.what : String(Object(error).message)).replace(
    / \(your code:\d+\)/,
    '',
  ),
  line: (locationOf(error) ?? locationOf(Object(error).cause))?.line ?? null,
});
