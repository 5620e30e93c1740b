import {
  type FactDeriver,
  type FactReading,
  type NodeState,
  stableFacts,
} from '../../../kit/internal.ts';
import { type CommitRecord, type Logged, newRecords } from './log.ts';
import { findLastRecord, type IndexedLog } from './log-index.ts';

interface LoggedDecision extends Logged<CommitRecord> {
  /** The length of the log prefix that must be on disk before the decision is final. */
  readonly requiredLength: number;
}

type Server = Readonly<IndexedLog<CommitRecord>> & {
  readonly self: { readonly incarnation: number };
};

const newDecisions: FactDeriver<Server, LoggedDecision> = (node, before, after, event) =>
  newRecords(before, after)
    .filter(({ kind }) => kind === 'commit' || kind === 'abort')
    .map((record) => {
      if (event.kind === 'deliver' && event.message.message.type === record.kind)
        return { node, record, requiredLength: 0 };
      const lastForced = findLastRecord(after, record.transaction, ({ forced }) => forced);
      return { node, record, requiredLength: (lastForced?.position ?? -1) + 1 };
    });

const awaitsOwnRecord = ({ record, requiredLength }: LoggedDecision): boolean =>
  record.forced && requiredLength > 0;

/**
 * Reads commits and aborts once they are final. A decision received from another node is final at once.
 * A node's own decision waits for the forced records of that transaction, but not for later writes.
 */
export const finalDecisions = (
  read: (state: NodeState | null) => Server | null,
): FactReading<LoggedDecision> =>
  stableFacts<Server, LoggedDecision>({
    read,
    // Separate queues, so that a decision waiting for its own write does not hold back a final one.
    decides: (...change) => newDecisions(...change).filter(awaitsOwnRecord),
    concludes: (...change) =>
      newDecisions(...change).filter((decision) => !awaitsOwnRecord(decision)),
    hasIndependentConclusions: true,
    isFinal: ({ requiredLength }, { log }) => (log?.length ?? 0) >= requiredLength,
  });
