import { historyAsEdn, representableIn } from '../../../../check/recorded/write-history.ts';
import { historyOperationAfter } from '../../../../check/run/run-history.ts';
import type { Run } from '../../../../sim/run/run.ts';
import { ExportError } from './events-so-far.ts';

/**
 * Exports client operations so far in Jepsen's format. Omits keys that it cannot represent, and throws
 * ExportError if none remain.
 */
export const exportJepsenHistory = ({
  eventCount,
  operations,
}: Pick<Run, 'eventCount' | 'operations'>): string => {
  const seen = operations.flatMap((record) =>
    record.invokedByEvent < eventCount ? (historyOperationAfter(record, eventCount) ?? []) : [],
  );
  const told = representableIn('edn', seen);
  if (told.length === 0)
    throw new ExportError('There are no client operations that this format can represent yet.');
  return historyAsEdn(told);
};
