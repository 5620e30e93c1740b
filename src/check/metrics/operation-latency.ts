import type { OperationRecord } from '../../sim/clients/operation.ts';
import { distributionOf, type SampleStatistics } from './distribution.ts';

/** Client operations of one outcome. */
export interface OutcomeLatency {
  readonly outcome: OperationRecord['outcome'];
  readonly count: number;
  /** From invocation to reply or abandonment. Null for pending operations, or if there are none. */
  readonly latencyMicros: SampleStatistics | null;
}

const outcomes = ['ok', 'fail', 'unknown', 'open'] as const;

/** Returns the count and latency distribution of operations for each outcome. */
export const operationLatencies = (
  operations: readonly OperationRecord[],
): readonly OutcomeLatency[] =>
  outcomes.map((outcome) => {
    const those = operations.filter((operation) => operation.outcome === outcome);
    const latencies = those.flatMap(({ invokedAtMicros, completedAtMicros }) =>
      completedAtMicros === null ? [] : [completedAtMicros - invokedAtMicros],
    );
    return { outcome, count: those.length, latencyMicros: distributionOf(latencies) };
  });
