import * as v from 'valibot';
import { WORLD_REGIONS } from '../../sim/scenario/world-regions.ts';
import { findConflicts, type RequirementConflict } from './conflicts.ts';
import { DESIGN_OPTIONS } from './design-options.ts';
import {
  DESIGN_PROTOCOLS,
  DESIGN_SIZES,
  type DesignRequirement,
  type LearnerDesign,
} from './problem.ts';

/** A learner's answer to a problem. */
export interface DesignAttempt {
  readonly design: LearnerDesign;
  /** The indices of the requirements that were given up because of a conflict, in that order. */
  readonly dropped: readonly number[];
  /** The indices of the requirements that the learner has named as a conflict. */
  readonly conflict?: readonly number[] | undefined;
}

const SIZE_RULE = `A design has ${DESIGN_SIZES.minimum} to ${DESIGN_SIZES.maximum} servers.`;

/** Validates one of the seven regions. */
export const regionSchema = v.picklist(WORLD_REGIONS, 'A region is not on the map.');

/** Validates a design. */
export const designSchema: v.GenericSchema<unknown, LearnerDesign> = v.pipe(
  v.object({
    protocol: v.picklist(DESIGN_PROTOCOLS, 'Its protocol is not offered in design problems.'),
    modes: v.record(v.string(), v.union([v.string(), v.number(), v.boolean()])),
    servers: v.pipe(
      v.array(regionSchema),
      v.minLength(DESIGN_SIZES.minimum, SIZE_RULE),
      v.maxLength(DESIGN_SIZES.maximum, SIZE_RULE),
    ),
    leader: v.exactOptional(regionSchema),
  }),
  v.check(
    ({ modes, protocol }) =>
      Object.entries(modes).every(([name, value]) =>
        DESIGN_OPTIONS[protocol].modes.some(
          (mode) => mode.name === name && mode.values.some((each) => each.value === value),
        ),
      ),
    'It has a mode that its protocol does not offer.',
  ),
);

const attemptSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    design: designSchema,
    dropped: v.array(v.number()),
    conflict: v.exactOptional(v.array(v.number())),
  }),
);

/** Explains the first issue of a failed validation, without quoting the input. */
export const explainIssue = ([{ message }]: readonly [
  v.BaseIssue<unknown>,
  ...unknown[],
]): string =>
  message.startsWith('Invalid') ? 'A part is missing or has the wrong form.' : message;

/** Lists the conflicts that remain without the dropped requirements. */
export const findOpenConflicts = (
  requirements: readonly DesignRequirement[],
  dropped: readonly number[],
): readonly RequirementConflict[] =>
  findConflicts(requirements).filter(({ indices }) =>
    indices.every((index) => !dropped.includes(index)),
  );

/** Returns the conflict that allowed each drop. It ends early at a drop that none allows. */
export const explainDrops = (
  requirements: readonly DesignRequirement[],
  dropped: readonly number[],
): readonly RequirementConflict[] => {
  const conflicts: RequirementConflict[] = [];
  for (const [count, index] of dropped.entries()) {
    const conflict = findOpenConflicts(requirements, dropped.slice(0, count)).find(({ indices }) =>
      indices.includes(index),
    );
    if (conflict === undefined) break;
    conflicts.push(conflict);
  }
  return conflicts;
};

/** Returns an attempt as the text that links and a student's work hold. */
export const formatAttempt = ({ conflict, design, dropped }: DesignAttempt): string =>
  JSON.stringify({ design, dropped, conflict });

/** Reads an attempt at some requirements, or returns why it is invalid. */
export const parseAttempt = (
  requirements: readonly DesignRequirement[],
  text: string,
): DesignAttempt | string => {
  const { issues, output, success } = v.safeParse(attemptSchema, text, { abortEarly: true });
  if (!success) return explainIssue(issues);
  return explainDrops(requirements, output.dropped).length === output.dropped.length
    ? output
    : 'It drops a requirement that conflicts with no other.';
};
