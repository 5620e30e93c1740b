/**
 * The entry point for reading a cluster at one moment: its leaders, its links, its requests and the servers' copies of
 * the data.
 */

export {
  dropOutgoingMessages,
  latestMessageName,
  outgoingMessages,
  receiversOf,
} from './cluster/broadcast.ts';
export {
  copiesInFlight,
  copiesInMessage,
  copiesWrittenByRequest,
  isCopyFromRequest,
  storedCopiesAt,
  storedCopiesOf,
} from './cluster/copies.ts';
export { usualMessageDelayOf } from './cluster/delay.ts';
export { nodeDescriptionOf } from './cluster/descriptions.ts';
export { keysToShow } from './cluster/keys-in-play.ts';
export { currentLeader, currentReadServer, type LeadingNode } from './cluster/leader.ts';
export {
  linksBetweenComponents,
  planLinkChanges,
  withLinksCut,
  withLinksHealed,
} from './cluster/link-changes.ts';
export {
  lastEditedObject,
  namedOperationsOf,
  operationForButton,
  operationsOnObject,
  splitToolbarAndMenuOperations,
} from './cluster/named-operations.ts';
export {
  nextDefaultOperation,
  nextDefaultRead,
  nextDefaultWrite,
  scriptedOperationsSoFar,
  usualWorkloads,
  withUnusedValue,
} from './cluster/next-operation.ts';
export { type LifelineStatus, nodeStatusAfterEvent } from './cluster/node-status.ts';
export {
  type ClusterMembers,
  type CutLinks,
  clusterMembersOf,
  connectedComponents,
  cutLinksOf,
  fullMeshLinkCount,
  hasCutLinkAmong,
  type LinkKey,
  linkKey,
  type NetworkComponent,
  PARTLY_CONNECTED_TEXT,
  undirectedLinksOf,
} from './cluster/partitions.ts';
export { copiesAtLocation, serverLogOf, storageLocationName } from './cluster/places.ts';
export { hiddenSetupCutsOf } from './cluster/quiet-cuts.ts';
export {
  compareReplicasForTags,
  MAX_SERVERS_WITH_REPLICA_TAGS,
  withoutMergeableConflicts,
} from './cluster/replica-statuses.ts';
export { roleIdOf } from './cluster/role-id.ts';
export { stateOnDisk } from './cluster/state-on-disk.ts';
export { copiesOutsideLogsOf, lastLogEntries, serverLogsOf } from './cluster/stored-data.ts';
export { cachedTopologyLinks, listTopologyLinks, type ServerLink } from './cluster/topology.ts';
