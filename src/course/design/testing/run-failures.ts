import type { FailureScope } from '../../../narration/failures/failure.ts';
import {
  type FailureRow,
  listFailures,
  prepareFailureTrials,
  testFailure,
} from '../../../narration/failures.ts';
import { loadCaptions } from '../../../narration/index.ts';
import { withLeaderIn } from '../../../narration/setup.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { buildDesign } from '../build-design.ts';
import type { DesignProblem, LearnerDesign } from '../problem.ts';

/** Runs every failure of a design, with its usual seed or another. */
export const runFailures = async (
  protocol: Protocol,
  problem: Pick<DesignProblem, 'users'>,
  design: LearnerDesign,
  scope: FailureScope,
  seed?: number,
): Promise<readonly FailureRow[]> => {
  const built = buildDesign(protocol, problem, design);
  const scenario = seed
    ? withLeaderIn(protocol, { ...built.scenario, seed }, built.design.leader)
    : built.scenario;
  const { phases } = await loadCaptions(protocol);
  const trialSetup = prepareFailureTrials(protocol, phases, scenario);
  return listFailures(trialSetup.setup, scope)
    .filter(({ kind }) => scope === 'region' || kind === 'destroyed')
    .map((failure) => testFailure(trialSetup, failure));
};

/** Returns all that a requirement can read from some rows, for each client: `76 150 lost stale`. */
export const summariseRows = (rows: readonly FailureRow[]): readonly string[] =>
  (rows[0]?.cells ?? []).map((_, index) => {
    const cells = rows.flatMap((row) => row.cells[index] ?? []);
    const times = (['writeMicros', 'readMicros'] as const).map((name) =>
      Math.round(Math.max(...cells.map(({ service }) => service[name] ?? Infinity)) / 1_000),
    );
    const harms = cells.flatMap((cell) =>
      cell.harms.map(({ kind }) => (kind === 'stale' ? kind : 'lost')),
    );
    return [...times, ...new Set(harms.sort())].join(' ');
  });
