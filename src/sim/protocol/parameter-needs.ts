import type { ParameterSpecification } from './paper.ts';
import type { ParameterValue } from './protocol-setup.ts';

/** A mode that a parameter needs, and the values with which it has an effect. */
export type Need = readonly [mode: string, values: readonly (string | boolean)[]];

/** Returns the first mode that keeps a parameter from having any effect, or undefined if it applies. */
export const findUnmetNeed = (
  { needs = {} }: Pick<ParameterSpecification, 'needs'>,
  values: Readonly<Record<string, ParameterValue>>,
): Need | undefined =>
  Object.entries(needs).find(([mode, listed]) => !listed.some((each) => each === values[mode]));
