/* The first process in the tool's namespaces. It runs the experiments and records their outcomes. */

import { fileURLToPath } from 'node:url';
import { measureDistances } from './distances.ts';
import { type Experiment, runExperiment, sizeOf } from './experiments.ts';
import { startRouter } from './host/network.ts';
import { withRealCluster } from './host/real-cluster.ts';
import { findProgram } from './host/shell.ts';
import { saveMeasurement } from './measurements.ts';
import type { RealSystemProgram } from './programs/program.ts';
import { parseSelection } from './selection.ts';

const TRIALS = 3;
const FILE = fileURLToPath(new URL('generated/outcomes.json', import.meta.url));

/** Records each experiment whose trials all finish, and returns whether every one did. */
const record = async (
  program: RealSystemProgram,
  programIndex: number,
  experiments: readonly Experiment[],
): Promise<boolean> => {
  const { id, needs, settings } = program;
  const missing = needs.find((name) => findProgram(name) === undefined);
  if (missing !== undefined) {
    console.error(`${id}: not measured, because ${missing} is not on PATH.`);
    return false;
  }
  const version = /\d+(\.\d+)+/.exec(await program.version())?.[0] ?? 'unknown';
  let isComplete = true;
  for (const [index, experiment] of experiments.entries()) {
    const firstSubnet = (programIndex * experiments.length + index) * TRIALS;
    const trials = Array.from({ length: TRIALS }, (_, trial) =>
      withRealCluster(
        program,
        { nodes: sizeOf(experiment), subnet: firstSubnet + trial },
        (cluster) => runExperiment(cluster, experiment, trial),
      ),
    );
    await Promise.allSettled(trials);
    try {
      const outcomes = await Promise.all(trials);
      saveMeasurement(FILE, id, { version, settings, outcomes: { [experiment.id]: outcomes } });
      console.log(`${id} ${version}, ${experiment.id}: ${outcomes.join(' | ')}`);
    } catch (error) {
      console.error(`${id}, ${experiment.id}: not measured. ${error}`);
      isComplete = false;
    }
  }
  return isComplete;
};

const selection = parseSelection(process.argv.slice(2));
if (typeof selection === 'string') throw new Error(selection);
await startRouter();
// The pipe closes however the command ends, even if it is killed.
process.stdin.on('end', () => process.exit(1)).resume();
if (selection.isDistances) await measureDistances();
const results = await Promise.all(
  selection.programs.map((program, index) => record(program, index, selection.experiments)),
);
process.exit(results.includes(false) ? 1 : 0);
