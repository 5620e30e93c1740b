import { judgeRun } from '../../../check/run/judge-run.ts';
import { isVacuouslyTrue } from '../../../check/run/property-verdict.ts';
import type { OperationRecord } from '../../../sim/clients/operation.ts';
import type { Run } from '../../../sim/run/run.ts';
import { runStory } from '../compile-story.ts';

/** The result of writing at one replica and then reading at another. */
export interface CapOutcome {
  readonly story: string;
  readonly run: Run;
  /** The write of x=1 and the read. */
  readonly operations: readonly OperationRecord[];
  readonly isLinearizable: boolean;
  readonly isAvailable: boolean;
}

/** Runs and judges a story that initialises x, writes it and reads it. */
export const runCapStory = async (story: string): Promise<CapOutcome> => {
  const run = await runStory(story);
  const operations = run.operations.slice(1);
  return {
    story,
    run,
    operations,
    // A store that refuses the read is vacuously linearizable, which is the point of the proof.
    isLinearizable: judgeRun(run, { properties: ['linearizable'] }).every(
      (verdict) => verdict.holds === true || isVacuouslyTrue(verdict, run.operations.length),
    ),
    isAvailable: operations.every(({ outcome }) => outcome === 'ok'),
  };
};

/** Runs the two-node proof of CAP on replicas that coordinate (ABD) or reply locally (multi-master). */
export const runCapProof = (coordinates: boolean, isPartitioned: boolean): Promise<CapOutcome> =>
  runCapStory(`# The CAP theorem on two nodes (ends 1.5 s)
on ${coordinates ? 'abd' : 'multi-master'}
with nodes 2, clients 2
0 ms c1 put x=0 to n1 "c1 initialises x to 0 on both replicas."
${isPartitioned ? '300 ms partition n1 c1 | n2 c2 "A network partition separates the replicas."' : ''}
400 ms c1 put x=1 to n1 "c1 writes x=1 at n1."
700 ms c2 get x to n2 "c2 reads x at n2."`);
