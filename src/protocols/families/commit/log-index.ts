import { type NodeId, SharedList, withEntry } from '../../../kit/internal.ts';
import { type CommitLog, type CommitRecord, writeLogRecord } from './log.ts';
import { requestOf, type TransactionId } from './transactions.ts';

/** For each client, the log positions at which its highest request number rose. */
type LogIndex = ReadonlyMap<
  NodeId,
  SharedList<{ readonly sequence: number; readonly position: number }>
>;

/** A write-ahead log with a volatile index, so that looking up an unknown transaction does not scan it all. */
export interface IndexedLog<LogRecord extends CommitRecord> extends CommitLog<LogRecord> {
  logIndex: LogIndex;
}

const addToIndex = (index: LogIndex, { transaction }: CommitRecord, position: number): LogIndex => {
  const { client, sequence } = requestOf(transaction);
  const marks = index.get(client) ?? SharedList.of();
  return sequence > (marks.last?.sequence ?? -1)
    ? withEntry(index, client, marks.append({ sequence, position }))
    : index;
};

/** Indexes a log read from disk, or creates an empty one. */
export const openIndexedLog = <LogRecord extends CommitRecord>(
  log: SharedList<LogRecord> = SharedList.of(),
): IndexedLog<LogRecord> => ({
  log,
  forcedLength: log.length,
  logIndex: log.slice(0).reduce<LogIndex>(addToIndex, new Map()),
});

/** Like `writeLogRecord`, and updates the index. */
export const writeIndexedRecord = <LogRecord extends CommitRecord>(
  node: { readonly state: IndexedLog<LogRecord>; persist(): void },
  record: LogRecord,
): void => {
  node.state.logIndex = addToIndex(node.state.logIndex, record, node.state.log.length);
  writeLogRecord(node, record);
};

/** Finds a transaction's last matching record, reading back no further than its request. */
export const findLastRecord = <LogRecord extends CommitRecord>(
  { log, logIndex }: Readonly<IndexedLog<LogRecord>>,
  transaction: TransactionId,
  matches: (record: LogRecord) => boolean = () => true,
): { readonly record: LogRecord; readonly position: number } | null => {
  const { client, sequence } = requestOf(transaction);
  const marks = logIndex.get(client);
  let position = log.length - 1;
  for (let index = (marks?.length ?? 0) - 1; index >= 0; index--) {
    const mark = marks?.at(index);
    if (mark === undefined || mark.sequence < sequence) break;
    for (; position >= mark.position; position--) {
      const record = log.at(position);
      if (record?.transaction === transaction && matches(record)) return { record, position };
    }
  }
  return null;
};
