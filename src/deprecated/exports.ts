// The released exports of `quorate` outside its documented core. They keep working; never remove one.
// Editors strike out a re-export only if the tag is on its own name.

export {
  /** @deprecated */ asynchronousClaims,
  /** @deprecated */ barrettTable,
  /** @deprecated */ consensusClaims,
} from '../kit/evaluation/claims.ts';
export {
  /** @deprecated */ samplingTolerance,
  /** @deprecated */ writesAcrossServers,
} from '../kit/evaluation/sweeps.ts';
export {
  /** @deprecated */ latestKey,
} from '../kit/figures/version-graph.ts';
export {
  /** @deprecated */ type DiskParser,
  /** @deprecated */ parseArray,
  /** @deprecated */ parseInteger,
  /** @deprecated */ parseNullable,
  /** @deprecated */ parseObject,
  /** @deprecated */ parseRecord,
  /** @deprecated */ parseString,
  /** @deprecated */ rejectValue,
} from '../kit/initial-state/disk.ts';
export {
  /** @deprecated */ readCommand,
} from '../kit/initial-state/read-command.ts';
export {
  /** @deprecated */ Connectivity,
} from '../kit/liveness/connectivity.ts';
export {
  /** @deprecated */ isUnpartitioned,
} from '../kit/liveness/stable.ts';
export {
  /** @deprecated */ durabilityMonitor,
  /** @deprecated */ type LoggedWrite,
} from '../kit/monitors/durability-monitor.ts';
export {
  /** @deprecated */ relevanceOf,
  /** @deprecated */ withRelevance,
} from '../kit/monitors/fact-monitors.ts';
export type {
  /** @deprecated */ DefinedNode,
  /** @deprecated */ NodeTypes,
  /** @deprecated */ NoteOptions,
} from '../kit/node/types.ts';
export {
  /** @deprecated */ lazyNodeDescription,
} from '../kit/presentation/explain.ts';
export {
  /** @deprecated */ spellNumber,
} from '../kit/presentation/why-not.ts';
export {
  /** @deprecated */ haveBoth,
  /** @deprecated */ outcomeText,
  /** @deprecated */ resultText,
} from '../kit/presentation/words.ts';
export type {
  /** @deprecated */ Invariant,
  /** @deprecated */ NodeSnapshot,
} from '../kit/protocol/invariant.ts';
export {
  /** @deprecated */ resetChannel,
} from '../kit/replica/channel.ts';
export {
  /** @deprecated */ type Answer,
  /** @deprecated */ answerFromSession,
  /** @deprecated */ applyToStore,
  /** @deprecated */ type Command,
  /** @deprecated */ emptyStore,
  /** @deprecated */ execute,
  /** @deprecated */ isStaleRequest,
  /** @deprecated */ type KeyValueOperation,
  /** @deprecated */ type Store,
} from '../kit/replica/key-value.ts';
export {
  /** @deprecated */ type Execution,
  /** @deprecated */ executeRead,
  /** @deprecated */ executeWrite,
  /** @deprecated */ isReadOperation,
  /** @deprecated */ keyValueOperations,
  /** @deprecated */ type ReadOperation,
  /** @deprecated */ type ReadOrWrite,
  /** @deprecated */ readsAndWrites,
  /** @deprecated */ sampleValue,
  /** @deprecated */ type WriteOperation,
  /** @deprecated */ withChanges,
} from '../kit/replica/writes.ts';
export {
  /** @deprecated */ type BrachaInstance,
  /** @deprecated */ type BrachaThresholds,
  /** @deprecated */ type BrachaType,
  /** @deprecated */ brachaThresholds,
  /** @deprecated */ newBrachaInstance,
  /** @deprecated */ stepBracha,
} from '../protocols/bracha-broadcast/algorithm/bracha.ts';
export {
  /** @deprecated */ correctQuorumObligation,
  /** @deprecated */ corruptedBy,
  /** @deprecated */ forgingBehaviours,
} from '../protocols/families/agreement/byzantine.ts';
export {
  /** @deprecated */ durableLinks,
  /** @deprecated */ type LinkMessage,
  /** @deprecated */ type LinkState,
  /** @deprecated */ type Numbered,
} from '../protocols/families/agreement/durable-links.ts';
export {
  /** @deprecated */ type FastQuorums,
  /** @deprecated */ fastQuorumParameter,
  /** @deprecated */ fastQuorums,
} from '../protocols/families/agreement/fast-quorums.ts';
export {
  /** @deprecated */ collectMeasures,
  /** @deprecated */ countMessages,
  /** @deprecated */ describeQuorumSide,
  /** @deprecated */ timeOfLastNote,
} from '../protocols/families/agreement/reporting.ts';
export {
  /** @deprecated */ byzantineLimit,
  /** @deprecated */ type Votes,
  /** @deprecated */ votersFor,
} from '../protocols/families/agreement/votes.ts';
export {
  /** @deprecated */ ClientHistory,
  /** @deprecated */ type ClientSession,
} from '../protocols/families/causal/client-history.ts';
export {
  /** @deprecated */ centreOf,
  /** @deprecated */ coversVersion,
  /** @deprecated */ formatCentre,
  /** @deprecated */ formatVersion,
  /** @deprecated */ globalReplicas,
  /** @deprecated */ layoutOf,
  /** @deprecated */ ringReplicas,
  /** @deprecated */ streamOf,
  /** @deprecated */ versionOf,
} from '../protocols/families/causal/data-centres.ts';
export {
  /** @deprecated */ type CheckMessage,
  /** @deprecated */ type CheckState,
  /** @deprecated */ type DependencyChecks,
  /** @deprecated */ dependencyChecks,
  /** @deprecated */ nextReadyWrite,
  /** @deprecated */ noChecks,
} from '../protocols/families/causal/dependency-checks.ts';
export {
  /** @deprecated */ LogIndex,
} from '../protocols/families/causal/log-index.ts';
export {
  /** @deprecated */ causalGuarantees,
  /** @deprecated */ causalVisibility,
  /** @deprecated */ propagationLiveness,
  /** @deprecated */ retransmissionTerms,
  /** @deprecated */ sessionClientSettings,
  /** @deprecated */ strongConvergence,
} from '../protocols/families/causal/monitors.ts';
export {
  /** @deprecated */ dependencyFigure,
  /** @deprecated */ describeCentrePart,
  /** @deprecated */ explainBacklog,
  /** @deprecated */ recentKeys,
  /** @deprecated */ sessionTokens,
} from '../protocols/families/causal/presentation.ts';
export {
  /** @deprecated */ closeQueue,
  /** @deprecated */ dequeue,
  /** @deprecated */ emptyQueues,
  /** @deprecated */ enqueue,
  /** @deprecated */ onQueueAck,
  /** @deprecated */ onQueueTimeout,
  /** @deprecated */ type QueueAck,
  /** @deprecated */ type Queued,
  /** @deprecated */ type QueueState,
  /** @deprecated */ queuedStoreDurability,
  /** @deprecated */ queueResendParameter,
  /** @deprecated */ startQueues,
} from '../protocols/families/causal/queues.ts';
export {
  /** @deprecated */ type ReplicaRead,
  /** @deprecated */ replicaReads,
} from '../protocols/families/causal/replica-reads.ts';
export {
  /** @deprecated */ admitRequest,
  /** @deprecated */ applyVersionedWrite,
  /** @deprecated */ describeVersionedStore,
  /** @deprecated */ emptyVersionedStore,
  /** @deprecated */ formatWrite,
  /** @deprecated */ isNewerVersion,
  /** @deprecated */ type VersionedStore,
  /** @deprecated */ type VersionedWrite,
  /** @deprecated */ type WriteVersion,
} from '../protocols/families/causal/store.ts';
export {
  /** @deprecated */ dominates,
  /** @deprecated */ formatVector,
  /** @deprecated */ indexOfServer,
  /** @deprecated */ laggingEntries,
  /** @deprecated */ mergeVectors,
  /** @deprecated */ serverAtIndex,
  /** @deprecated */ type Vector,
  /** @deprecated */ zeroVector,
} from '../protocols/families/causal/vectors.ts';
export {
  /** @deprecated */ finalDecisions,
} from '../protocols/families/commit/decisions.ts';
export {
  /** @deprecated */ appendedRecords,
  /** @deprecated */ type CommitLog,
  /** @deprecated */ cellsOfLog,
  /** @deprecated */ decisionsAgree,
  /** @deprecated */ forceLog,
  /** @deprecated */ type Logged,
  /** @deprecated */ writeLogRecord,
} from '../protocols/families/commit/log.ts';
export {
  /** @deprecated */ findLastRecord,
  /** @deprecated */ type IndexedLog,
  /** @deprecated */ openIndexedLog,
  /** @deprecated */ writeIndexedRecord,
} from '../protocols/families/commit/log-index.ts';
export {
  /** @deprecated */ measureCommits,
} from '../protocols/families/commit/measures.ts';
export {
  /** @deprecated */ shardGrid,
} from '../protocols/families/commit/shard-grid.ts';
export {
  /** @deprecated */ coordinatorOf,
  /** @deprecated */ type Decision,
  /** @deprecated */ decisionLabels,
  /** @deprecated */ formatTransactionOutcome,
  /** @deprecated */ MAX_PARTICIPANTS,
  /** @deprecated */ operationOf,
  /** @deprecated */ refusingServerParameter,
  /** @deprecated */ requestOf,
  /** @deprecated */ shardLabel,
  /** @deprecated */ type TransactionId,
  /** @deprecated */ transactionIdOf,
  /** @deprecated */ type Write,
  /** @deprecated */ writesByShard,
  /** @deprecated */ writesOf,
  /** @deprecated */ writesText,
} from '../protocols/families/commit/transactions.ts';
export {
  /** @deprecated */ CrashLog,
} from '../protocols/families/epidemic/crash-log.ts';
export {
  /** @deprecated */ childrenOf,
  /** @deprecated */ depthOf,
  /** @deprecated */ differingNodes,
  /** @deprecated */ type Hashed,
  /** @deprecated */ nodeHash,
  /** @deprecated */ pathOf,
  /** @deprecated */ type TreeNode,
} from '../protocols/families/epidemic/merkle.ts';
export {
  /** @deprecated */ Timeline,
} from '../protocols/families/epidemic/timeline.ts';
export {
  /** @deprecated */ CompactedLog,
  /** @deprecated */ commonLength,
  /** @deprecated */ type Log,
  /** @deprecated */ lastTermOf,
  /** @deprecated */ startOf,
  /** @deprecated */ termAt,
} from '../protocols/raft/algorithm/compacted-log.ts';
export {
  /** @deprecated */ type Configuration as RaftConfiguration,
  /** @deprecated */ formatMembers as formatRaftMembers,
  /** @deprecated */ hasQuorum as hasRaftQuorum,
  /** @deprecated */ isVoter as isRaftVoter,
  /** @deprecated */ quorumsIntersect as raftQuorumsIntersect,
} from '../protocols/raft/algorithm/configuration.ts';
export {
  /** @deprecated */ candidacyOf,
} from '../protocols/raft/algorithm/elections.ts';
export {
  /** @deprecated */ createRaftServer,
  /** @deprecated */ type RaftInput,
  /** @deprecated */ stepRaftServer,
} from '../protocols/raft/algorithm/embedded.ts';
export {
  /** @deprecated */ type Entry as RaftEntry,
  /** @deprecated */ formatEntry as formatRaftEntry,
  /** @deprecated */ isUpToDate,
  /** @deprecated */ type Log as RaftLog,
} from '../protocols/raft/algorithm/log.ts';
export type {
  /** @deprecated */ Message as RaftMessage,
} from '../protocols/raft/algorithm/messages.ts';
export {
  /** @deprecated */ raftNode,
  /** @deprecated */ raftOperations,
} from '../protocols/raft/algorithm/raft.ts';
export {
  /** @deprecated */ leaseEnd as raftLeaseEnd,
} from '../protocols/raft/algorithm/reads.ts';
export {
  /** @deprecated */ isPreCandidate,
  /** @deprecated */ matchIndexOf,
} from '../protocols/raft/algorithm/server.ts';
export type {
  /** @deprecated */ Durable as RaftDurable,
  /** @deprecated */ Server as RaftServer,
} from '../protocols/raft/algorithm/state.ts';
export {
  /** @deprecated */ cite as citeRaft,
  /** @deprecated */ raftParameters,
  /** @deprecated */ rules as raftRules,
} from '../protocols/raft/paper.ts';
export {
  /** @deprecated */ voteRefusal,
} from '../protocols/raft/teaching/vote-refusal.ts';
export {
  /** @deprecated */ formatFailureReason,
} from '../sim/clients/failure-reason.ts';
export {
  /** @deprecated */ isRead,
  /** @deprecated */ keysOf,
  /** @deprecated */ type OperationResult,
  /** @deprecated */ operationText,
  /** @deprecated */ TOMBSTONE,
} from '../sim/clients/operation.ts';
export {
  /** @deprecated */ draw,
  /** @deprecated */ randomBelow,
  /** @deprecated */ randomInRange,
  /** @deprecated */ shuffled,
  /** @deprecated */ split,
  /** @deprecated */ streamKey,
  /** @deprecated */ withProbability,
} from '../sim/data/random.ts';
export {
  /** @deprecated */ type MicrosRange,
  /** @deprecated */ milliseconds,
} from '../sim/data/time.ts';
export type {
  /** @deprecated */ AnyEffect,
  /** @deprecated */ WireMessage,
} from '../sim/machine/effect.ts';
export type {
  /** @deprecated */ Signature,
} from '../sim/machine/signature.ts';
export type {
  /** @deprecated */ BehaviourSet,
  /** @deprecated */ EventBase,
  /** @deprecated */ ReplyMessage,
  /** @deprecated */ RequestDelivered,
} from '../sim/machine/wire.ts';
export type {
  /** @deprecated */ LogCell,
  /** @deprecated */ MembershipStatus,
} from '../sim/protocol/descriptions.ts';
export type {
  /** @deprecated */ Contrast,
  /** @deprecated */ Cut,
  /** @deprecated */ SequenceDiagram,
} from '../sim/protocol/figure.ts';
export type {
  /** @deprecated */ WatchRun,
} from '../sim/protocol/monitor.ts';
export type { /** @deprecated */ ByzantineBehaviour } from '../sim/protocol/parts/byzantine.ts';
export type {
  /** @deprecated */ PictureProps,
} from '../sim/protocol/parts/presentation.ts';
export type {
  /** @deprecated */ Measure,
} from '../sim/protocol/parts/properties.ts';
export type {
  /** @deprecated */ NodeInput,
  /** @deprecated */ ParameterValue,
} from '../sim/protocol/protocol-setup.ts';
export type {
  /** @deprecated */ Level,
  /** @deprecated */ NamedSweep as NamedExperiment,
  /** @deprecated */ PublishedFigure,
} from '../sim/protocol/sweep.ts';
export {
  /** @deprecated */ chainTopology,
} from '../sim/protocol/topology.ts';
export {
  /** @deprecated */ Cluster,
} from '../sim/run/cluster.ts';
export {
  /** @deprecated */ hashOf,
} from '../sim/run/fingerprint.ts';
export {
  /** @deprecated */ changesNothing,
  /** @deprecated */ type MessageInFlight,
  /** @deprecated */ messageIdOf,
} from '../sim/run/record.ts';
