import { raise, setup } from 'xstate';
import {
  afterLateWrite,
  type ChartTypes,
  type CheckedChart,
  withNode,
} from '../../../kit/internal.ts';
import * as entries from './append-entries.ts';
import * as quorum from './check-quorum.ts';
import * as clients from './clients.ts';
import * as elections from './elections.ts';
import * as snapshots from './install-snapshot.ts';
import * as transfer from './leadership-transfer.ts';
import * as membership from './membership.ts';
import * as reads from './reads.ts';
import * as replication from './replication.ts';
import * as restart from './restart.ts';
import * as server from './server.ts';
import type { Raft } from './state.ts';

/** The events that a server raises for itself, and handles within the same step. */
type Raised =
  | ({ type: 'election.begun' } & elections.Campaign)
  | { type: 'term.adopted' }
  | { type: 'vote.counted' }
  | { type: 'work.due' }
  | { type: 'change.due' };

const guards = {
  hasHigherTerm: server.hasHigherTerm,
  hasCurrentTerm: server.hasCurrentTerm,
  hasLowerTerm: server.hasLowerTerm,
  yieldsToHigherTerm: server.yieldsToHigherTerm,
  hasPendingWork: server.hasPendingWork,
  isLoyalToLeader: elections.isLoyalToLeader,
  mayCampaign: elections.mayCampaign,
  needsPreVote: elections.needsPreVote,
  hasMajority: elections.hasMajority,
  isNewVote: elections.isNewVote,
  isNewPreVote: elections.isNewPreVote,
  hasPreVoteMajority: elections.hasPreVoteMajority,
  isCurrentLeader: entries.isCurrentLeader,
  isIdleHeartbeat: entries.isIdleHeartbeat,
  bypassesLog: reads.bypassesLog,
  isAdminRequest: membership.isAdminRequest,
  startsChange: membership.startsChange,
  isRemoved: membership.isRemoved,
  leavesBeforeCommit: membership.leavesBeforeCommit,
  hasLostQuorum: quorum.hasLostQuorum,
};

const actions = {
  resetElectionTimer: server.resetElectionTimer,
  adoptTerm: server.adoptTerm,
  setVoteRetry: server.setVoteRetry,
  standDown: server.standDown,
  awaitLeader: afterLateWrite(server.awaitLeader),
  awaitVotes: afterLateWrite(server.awaitVotes),
  startHeartbeats: afterLateWrite(server.startHeartbeats),
  noteStepDown: server.noteStepDown,
  disregardVote: elections.disregardVote,
  answerVote: elections.answerVote,
  beginTerm: elections.beginTerm,
  requestVotes: elections.requestVotes,
  retryVoteRequests: elections.retryVoteRequests,
  countVote: elections.countVote,
  requestPreVotes: elections.requestPreVotes,
  answerPreVote: elections.answerPreVote,
  rejectStaleLeader: entries.rejectStaleLeader,
  acceptEntries: entries.acceptEntries,
  acknowledgeHeartbeat: entries.acknowledgeHeartbeat,
  takeOffice: replication.takeOffice,
  recordLearnerTerm: replication.recordLearnerTerm,
  sendHeartbeat: replication.sendHeartbeat,
  recordProgress: replication.recordProgress,
  rejectSnapshot: snapshots.rejectSnapshot,
  installSnapshot: snapshots.installSnapshot,
  recordSnapshot: snapshots.recordSnapshot,
  redirectToLeader: clients.redirectToLeader,
  appendCommand: clients.appendCommand,
  appendForwarded: clients.appendForwarded,
  beginLeaderRead: reads.beginLeaderRead,
  serveReads: reads.serveReads,
  passRequestOn: reads.passRequestOn,
  beginFollowerRead: reads.beginFollowerRead,
  recordReadIndex: reads.recordReadIndex,
  administer: membership.administer,
  beginChange: membership.beginChange,
  advanceChange: membership.advanceChange,
  resign: membership.resign,
  advanceTransfer: transfer.advanceTransfer,
  abortTransfer: transfer.abortTransfer,
  restartQuorumCheck: quorum.restartQuorumCheck,
  giveUp: quorum.giveUp,
  restoreState: restart.restoreState,
  endSilence: restart.endSilence,
};

/** Binds the names in `machine.ts` to the functions of the same name. */
export const raftSetup = setup({
  types: {} as ChartTypes<Raft, Raised>,
  guards: withNode(guards),
  actions: {
    ...withNode(actions),
    raiseElectionBegun: raise(({ context, event }) => ({
      type: 'election.begun' as const,
      ...elections.campaignOf(context.node, event.type === 'timeoutNow'),
    })),
  },
});

/** A chart whose guards and actions all accept the events that they are listed under. */
export type RaftChart = CheckedChart<
  Raft,
  typeof guards,
  typeof actions & { raiseElectionBegun: () => void },
  Raised
>;
