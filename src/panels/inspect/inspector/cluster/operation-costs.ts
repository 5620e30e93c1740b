import { distributionOf } from '../../../../check/metrics/distribution.ts';
import type { OperationCostLog } from '../../../../check/metrics/messages-per-operation.ts';
import type { OperationRecord } from '../../../../sim/clients/operation.ts';

/** The median cost of the completed operations of one kind. */
export interface CostOfOperationKind {
  readonly kind: string;
  readonly count: number;
  readonly betweenServers: number;
  readonly messageDelays: number;
}

/** Returns the cost of each kind of operation, in order of first appearance. */
export const costsByKind = (
  log: Pick<OperationCostLog, 'costs'>,
  operations: readonly OperationRecord[],
): readonly CostOfOperationKind[] => {
  const costs = log.costs(operations);
  const kinds = [...new Set(operations.map(({ operation }) => operation.kind))];
  return kinds.flatMap((kind): CostOfOperationKind[] => {
    const answered = costs.filter(
      ({ messageDelays }, place) =>
        operations[place]?.operation.kind === kind && messageDelays !== null,
    );
    const between = distributionOf(answered.map(({ betweenServers }) => betweenServers));
    const delays = distributionOf(answered.flatMap(({ messageDelays }) => messageDelays ?? []));
    return between === null || delays === null
      ? []
      : [{ kind, count: between.count, betweenServers: between.p50, messageDelays: delays.p50 }];
  });
};
