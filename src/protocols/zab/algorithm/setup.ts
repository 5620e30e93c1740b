import { setup } from 'xstate';
import { type ChartTypes, type CheckedChart, withNode } from '../../../kit/internal.ts';
import * as clients from './clients.ts';
import * as election from './election.ts';
import * as follower from './follower.ts';
import * as leader from './leader.ts';
import * as phases from './phase-guards.ts';
import type { Zab } from './state.ts';

const guards = {
  isSenderLeading: election.isSenderLeading,
  isFromEarlierRound: election.isFromEarlierRound,
  votesForItself: election.votesForItself,
  isFromLeader: phases.isFromLeader,
  isCurrent: phases.isCurrent,
  isConnecting: phases.isConnecting,
  isDiscovering: phases.isDiscovering,
  isSynchronising: phases.isSynchronising,
  isBroadcasting: phases.isBroadcasting,
  hasLeaderHistory: phases.hasLeaderHistory,
  hasLaterEpoch: leader.hasLaterEpoch,
  hasLostQuorum: leader.hasLostQuorum,
};

const actions = {
  announceVote: election.announceVote,
  startElection: election.startElection,
  answerNotification: election.answerNotification,
  joinLeader: election.joinLeader,
  considerVote: election.considerVote,
  noteResult: election.noteResult,
  reportToLeader: follower.reportToLeader,
  noteSilentLeader: follower.noteSilentLeader,
  startFollowing: follower.startFollowing,
  promiseEpoch: follower.promiseEpoch,
  adoptHistory: follower.adoptHistory,
  startBroadcast: follower.startBroadcast,
  logProposals: follower.logProposals,
  deliverCommitted: follower.deliverCommitted,
  answerPing: follower.answerPing,
  startLeading: leader.startLeading,
  recordEpoch: leader.recordEpoch,
  noteLaterEpoch: leader.noteLaterEpoch,
  tellLateFollower: leader.tellLateFollower,
  proposeEpochIfQuorum: leader.proposeEpochIfQuorum,
  recordHistory: leader.recordHistory,
  selectHistoryIfQuorum: leader.selectHistoryIfQuorum,
  synchroniseLateFollower: leader.synchroniseLateFollower,
  admitLateFollower: leader.admitLateFollower,
  establishIfQuorum: leader.establishIfQuorum,
  recordAck: leader.recordAck,
  sendPing: leader.sendPing,
  resendMissed: leader.resendMissed,
  noteLostQuorum: leader.noteLostQuorum,
  restartQuorumCheck: leader.restartQuorumCheck,
  refuseRequest: clients.refuseRequest,
  serveRequest: clients.serveRequest,
  proposeForwarded: clients.proposeForwarded,
  answerSync: clients.answerSync,
  releaseRead: clients.releaseRead,
};

/** Binds the names in `machine.ts` to the functions of the same name. */
export const zabSetup = setup({
  types: {} as ChartTypes<Zab>,
  guards: withNode(guards),
  actions: withNode(actions),
});

/** A chart whose guards and actions all accept the events that they are listed under. */
export type ZabChart = CheckedChart<Zab, typeof guards, typeof actions>;
