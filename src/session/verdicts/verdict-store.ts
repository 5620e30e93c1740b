import type { CriterionVerdict } from '../../check/verdict.ts';
import { createGlobalStore } from '../../runtime/stores.ts';
import type { Run } from '../../sim/run/run.ts';
import type { HistoryCheckReply } from './messages.ts';

/** The latest verdicts on the open run, based on the client history and replica state. */
export interface VerdictState {
  /** The run that the verdicts are about. Null until the first verdicts arrive. */
  readonly run: Run | null;
  readonly judged: HistoryCheckReply | null;
  readonly convergence: CriterionVerdict | null;
  /** The number of partitions read so far. Availability is judged again when it changes. */
  readonly partitionCount: number;
  /** A sentence that explains why there are no verdicts; null if nothing failed. */
  readonly failure: string | null;
}

/** The store of the page's latest verdicts. */
export const useVerdicts = createGlobalStore<VerdictState>(() => ({
  run: null,
  judged: null,
  convergence: null,
  partitionCount: 0,
  failure: null,
}));
