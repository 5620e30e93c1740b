import type { LabAnswers } from '../answers.ts';
import harmless from './harmless.json' with { type: 'json' };
import { type LabMutant, mutantsOf } from './mutants.ts';

/** By lab, solution and reason, the IDs of the mutants that still do all that the task asks. */
export const HARMLESS: Readonly<
  Record<string, Readonly<Record<string, Readonly<Record<string, readonly string[]>>>>>
> = harmless;

/** A mutant of one of a lab's solutions. */
export interface BenchmarkSubject extends LabMutant {
  readonly solution: string;
  /** Why it is harmless, or null if it counts as harmful. */
  readonly reason: string | null;
}

const ANSWERS: Readonly<Record<string, () => Promise<{ readonly answers: LabAnswers }>>> = {
  'vector-clocks': () => import('../../ladder/vector-clocks/answers.testing.ts'),
  'crdt-merge': () => import('../../ladder/crdt-merge/answers.testing.ts'),
  'unique-ids': () => import('../../ladder/unique-ids/answers.testing.ts'),
  'exactly-once': () => import('../../ladder/exactly-once/answers.testing.ts'),
  broadcast: () => import('../../ladder/broadcast/answers.testing.ts'),
  abd: () => import('../../ladder/abd/answers.testing.ts'),
  'two-phase-commit': () => import('../../ladder/two-phase-commit/answers.testing.ts'),
  'raft-rules': () => import('../../ladder/raft-rules/answers.testing.ts'),
  'raft-election': () => import('../../ladder/raft-election/answers.testing.ts'),
  'raft-store': () => import('../../ladder/raft-store/answers.testing.ts'),
  paxos: () => import('../../ladder/paxos/answers.testing.ts'),
  'raft-snapshots': () => import('../../ladder/raft-snapshots/answers.testing.ts'),
};

/** Loads the programs against which a built-in lab is tested. */
export const answersOf = async (lab: string): Promise<LabAnswers> => {
  const load = ANSWERS[lab];
  if (load === undefined) throw new Error(`The benchmark has no lab "${lab}".`);
  return (await load()).answers;
};

/** Returns the mutants of those solutions of a lab whose survivors have been studied. */
export const subjectsOf = (lab: string, { solutions }: LabAnswers): readonly BenchmarkSubject[] =>
  Object.entries(HARMLESS[lab] ?? {}).flatMap(([solution, reasons]) =>
    mutantsOf(solutions[solution] ?? '').map((mutant) => ({
      ...mutant,
      solution,
      reason: Object.entries(reasons).find(([, ids]) => ids.includes(mutant.id))?.[0] ?? null,
    })),
  );
