import { type OperationId, operationIdOf } from '../../sim/data/identifiers.ts';
import type { ReplicaData } from '../../sim/protocol/replica-data.ts';

/** Lists the requests in a server's logs that it does not yet know to be committed, and may still apply. */
export const listUncommitted = (data: readonly ReplicaData[]): readonly OperationId[] =>
  data.flatMap((log) =>
    log.kind !== 'log'
      ? []
      : Array.from({ length: log.length - log.committedLength }, (_, offset) =>
          log.entryAt(log.length - offset),
        )
          .flatMap((entry) => (entry === undefined ? [] : (log.describe(entry).commands ?? [])))
          .map(({ request }) => operationIdOf(request)),
  );
