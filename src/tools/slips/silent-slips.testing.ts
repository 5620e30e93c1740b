/* Finds the slips that change a run without any error. */
import { join } from 'node:path';
import { judgeRun } from '../../check/run/judge-run.ts';
import { loadCustomProtocols } from '../../cli/custom/load.ts';
import { temporaryFolder } from '../../cli/testing/temporary-folder.ts';
import {
  type FileWithTypo,
  listFilesWithTypos,
} from '../../panels/editor/typing/make-slips.testing.ts';
import { protocols } from '../../protocols/index.ts';
import { randomFaultScript } from '../../scenario/random-faults.ts';
import { seconds } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';

const UNTIL_MICROS = seconds(1.5);

/** Plays the playground with random faults, and returns the events, the servers' states and the verdicts as text. */
const play = (protocol: Protocol, seed: number): string => {
  const playground = protocol.scenarios.find(({ id }) => id === 'playground')?.scenario;
  if (playground === undefined) throw new Error(`${protocol.id} has no playground.`);
  const script = randomFaultScript(seed, playground.nodes, seconds(1));
  const run = Run.start(protocol, { ...playground, seed, script, untilMicros: UNTIL_MICROS });
  run.advanceTo(UNTIL_MICROS);
  return JSON.stringify(
    [
      run.fingerprint(),
      run.world.nodeIds.map((id) => run.world.node(id).state?.context),
      judgeRun(run).map(({ status }) => status),
    ],
    (_, value) => (value instanceof Set || value instanceof Map ? [...value] : value),
  );
};

/** Returns what a file does in two runs, or null if it is refused or throws. */
const resultOf = async (source: string): Promise<string | null> => {
  const builtInCount = protocols.length;
  try {
    const path = join(temporaryFolder({ 'file.ts': source }), 'file.ts');
    const [protocol] = (await loadCustomProtocols([path]))?.protocols ?? [];
    return protocol && !protocol.mistakes?.length ? play(protocol, 1) + play(protocol, 2) : null;
  } catch {
    return null;
  } finally {
    // Test files share the registry.
    (protocols as unknown[]).splice(builtInCount);
  }
};

/** Tries a number of seeded slips in a file, and returns those that run without an error and change the result. */
export const findSilentSlips = async (
  source: string,
  seed: number,
  count: number,
): Promise<readonly FileWithTypo[]> => {
  const expected = await resultOf(source);
  if (expected === null) throw new Error('The file does not run without a slip.');
  const silent: FileWithTypo[] = [];
  for (const slip of listFilesWithTypos(source, seed).slice(0, count)) {
    const found = await resultOf(slip.source);
    if (found !== null && found !== expected) silent.push(slip);
  }
  return silent;
};
