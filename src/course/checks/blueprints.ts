import type { Exercise } from '../exercises/exercise.ts';
import { askProposals } from '../exercises/kinds/paxos-ballot.ts';
import { isAssessable, withoutFreeAnswers } from './difficulty.ts';
import { type Assessment, assessments } from './objectives.ts';

/** The questions that the papers of one version ask. */
export interface Blueprint {
  readonly assessments: Readonly<Record<string, Assessment>>;
  readonly isSuitable: typeof isAssessable;
  /** Returns the fields that are asked about an instance. */
  readonly fieldsOf: (kind: string, exercise: Exercise) => Exercise['fields'];
}

/** Version 2 asks the kinds as the objectives list them. */
export const VERSION_2: Blueprint = {
  assessments,
  isSuitable: isAssessable,
  fieldsOf: (kind, { fields }) => withoutFreeAnswers(kind, fields),
};

/** How often version 3 asks a kind, where that differs. A unit's central rule carries more marks than a pass can spare. */
const COUNTS: Readonly<Record<string, number>> = {
  'heartbeat-timeouts': 2,
  'lost-writes': 2,
  'cap-partition': 2,
  'quorum-sizes': 2,
  'serial-order': 3,
  'chosen-value': 1,
  'paxos-value': 3,
};

const withCounts = (assessment: Assessment): Assessment =>
  Object.fromEntries(
    Object.entries(assessment).map(([objective, kinds]) => [
      objective,
      [...new Set(kinds)].flatMap((kind) =>
        Array<string>(COUNTS[kind] ?? kinds.filter((each) => each === kind).length).fill(kind),
      ),
    ]),
  );

/** Whether giving one value for every majority earns at most half of the marks. */
const hasVariedProposals = (exercise: Exercise): boolean =>
  askProposals(exercise).every(
    ({ answer }, _, all) => 2 * all.filter((each) => each.answer === answer).length <= all.length,
  );

/** Version 3 cannot be passed without a unit's central rule. */
export const VERSION_3: Blueprint = {
  assessments: Object.fromEntries(
    Object.entries(assessments).map(([chapter, each]) => [chapter, withCounts(each)]),
  ),
  isSuitable: (kind, exercise) =>
    isAssessable(kind, exercise) && (kind !== 'paxos-value' || hasVariedProposals(exercise)),
  fieldsOf: (kind, exercise) =>
    kind === 'paxos-value' ? askProposals(exercise) : VERSION_2.fieldsOf(kind, exercise),
};
