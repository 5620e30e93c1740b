import { buildDesign } from '../../course/design/build-design.ts';
import { DESIGN_PROTOCOLS } from '../../course/design/problem.ts';
import {
  listFailureCases,
  prepareFailureTrials,
  runFailureTrials,
} from '../../narration/failures.ts';
import { loadBasicNarrator } from '../../narration/index.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { type BenchCase, cpuMillis, rowCase } from './case.ts';

const USERS = ['virginia', 'dublin'] as const;
const SERVERS = ['virginia', 'dublin', 'california', 'virginia', 'dublin'] as const;

/** Fills the table of a region's failures for five servers in three regions, and two clients. */
export const failureCases: readonly BenchCase[] = DESIGN_PROTOCOLS.map((id) =>
  rowCase(id, async () => {
    const protocol = await loadProtocol(id);
    if (!protocol) throw new Error(`There is no protocol ${id}.`);
    const { phases } = await loadBasicNarrator(protocol);
    const design = { protocol: id, modes: {}, servers: SERVERS };
    const { scenario } = buildDesign(protocol, { users: USERS }, design);
    const start = cpuMillis();
    const trialSetup = prepareFailureTrials(protocol, phases, scenario);
    const rows = listFailureCases(trialSetup.setup, 'region').map((failure) => ({
      runCount: runFailureTrials(trialSetup, failure).runCount,
      millis: cpuMillis() - start,
    }));
    return {
      'First row': [rows[0]?.millis ?? 0, 'ms'],
      'All rows': [rows.at(-1)?.millis ?? 0, 'ms'],
      Runs: [rows.reduce((sum, { runCount }) => sum + runCount, 0), 'count'],
    };
  }),
);
