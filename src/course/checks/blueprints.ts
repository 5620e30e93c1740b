import type { Exercise } from '../exercises/exercise.ts';
import { isAssessable } from './difficulty.ts';
import { type Assessment, assessments } from './objectives.ts';

/** The questions that the papers of one version ask. */
export interface Blueprint {
  readonly assessments: Readonly<Record<string, Assessment>>;
  readonly isSuitable: typeof isAssessable;
}

/** Version 2 asks the kinds as the objectives list them. */
export const VERSION_2: Blueprint = { assessments, isSuitable: isAssessable };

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

/** Whether the promises report rival values, so that neither counting them nor taking any one finds the answer. */
const needsHighestBallot = ({ fields: [asked], tables: [acceptors] }: Exercise): boolean => {
  const reported = (acceptors?.rows ?? []).filter(
    ([id = '', ballot]) => asked?.label.includes(id) && Number(ballot) > 0,
  );
  return (
    reported.length > 1 && reported.filter(([, , value]) => value === asked?.answer).length === 1
  );
};

/** Version 3 cannot be passed without a unit's central rule. */
export const VERSION_3: Blueprint = {
  assessments: Object.fromEntries(
    Object.entries(assessments).map(([chapter, each]) => [chapter, withCounts(each)]),
  ),
  isSuitable: (kind, exercise) =>
    isAssessable(kind, exercise) && (kind !== 'paxos-value' || needsHighestBallot(exercise)),
};
