import type { FailureScope } from '../../../narration/failures/failure.ts';
import {
  type FailureTableRow,
  listFailureCases,
  prepareFailureTrials,
  runFailureTrials,
} from '../../../narration/failures.ts';
import { loadBasicNarrator } from '../../../narration/index.ts';
import { withLeaderInRegion } from '../../../narration/setup.ts';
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
): Promise<readonly FailureTableRow[]> => {
  const built = buildDesign(protocol, problem, design);
  const scenario = seed
    ? withLeaderInRegion(protocol, { ...built.scenario, seed }, built.design.leader)
    : built.scenario;
  const { phases } = await loadBasicNarrator(protocol);
  const trialSetup = prepareFailureTrials(protocol, phases, scenario);
  return listFailureCases(trialSetup.setup, scope)
    .filter(({ kind }) => scope === 'region' || kind === 'destroyed')
    .map((failure) => runFailureTrials(trialSetup, failure));
};

/** Returns all that a requirement can read from some rows, for each client: `76 150 lost stale`. */
export const summariseRows = (rows: readonly FailureTableRow[]): readonly string[] =>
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
