/**
 * The entry point for reading a cluster at one moment: its leaders, its links, its requests and the servers' copies of
 * the data.
 */

export { broadcastName, dropOutgoing, outgoingMessages, receiversOf } from './cluster/broadcast.ts';
export {
  copiesIn,
  copiesInFlight,
  holdingsAt,
  holdingsOf,
  isCopyOf,
  requestCopies,
} from './cluster/copies.ts';
export { delayOf } from './cluster/delay.ts';
export { descriptionOf } from './cluster/descriptions.ts';
export { keysInPlay } from './cluster/keys-in-play.ts';
export { currentLeader, currentReader, type LeadingNode } from './cluster/leader.ts';
export { linksAcross, planLinkChanges, withLinks, withoutLinks } from './cluster/link-changes.ts';
export {
  arrangeOperations,
  namedOperationsOf,
  objectInUse,
  operationFor,
  operationsOn,
} from './cluster/named-operations.ts';
export {
  byHand,
  nextOperation,
  nextRead,
  nextWrite,
  usualWorkloads,
  withUnusedValue,
} from './cluster/next-operation.ts';
export { type LifelineStatus, statusAfter } from './cluster/node-status.ts';
export {
  type ClusterMembers,
  type Cuts,
  connectedComponents,
  cutsOf,
  hasInnerCut,
  type LinkKey,
  linkCount,
  linkKey,
  linksOf,
  membersOf,
  type NetworkComponent,
  PARTLY_CONNECTED,
} from './cluster/partitions.ts';
export { copiesAt, logOf, placeName } from './cluster/places.ts';
export { quietCutsOf } from './cluster/quiet-cuts.ts';
export {
  compareForTags,
  MAX_TAGGED_SERVERS,
  withoutMergeable,
} from './cluster/replica-statuses.ts';
export { roleIdOf } from './cluster/role-id.ts';
export { stateOnDisk } from './cluster/state-on-disk.ts';
export { lastEntries, logsOf, valuesOf } from './cluster/stored-data.ts';
export { cachedLinks, existingLinks, type ServerLink } from './cluster/topology.ts';
