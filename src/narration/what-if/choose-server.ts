import { isRead, type OperationKind } from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import { currentLeader, currentReadServer } from '../cluster/leader.ts';

/**
 * Chooses the server for a request among `servers`: for a read, the one that serves reads, or else the leader, or else
 * the first.
 */
export const chooseServer = (
  run: Run,
  kind: OperationKind,
  servers: readonly NodeId[],
): NodeId | undefined =>
  (isRead(kind) ? currentReadServer(run, servers) : null) ??
  currentLeader(run, servers)?.id ??
  servers[0];

/** Whether two racing requests go to different servers, because no leader has to order them. */
export const racingRequestsUseDifferentServers = (run: Run): boolean =>
  run.protocol.needsLeader === false || currentLeader(run) === null;
