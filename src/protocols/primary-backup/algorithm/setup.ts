import { setup } from 'xstate';
import {
  afterLateWrite,
  type ChartTypes,
  type CheckedChart,
  withNode,
} from '../../../kit/internal.ts';
import * as appointment from './appointment.ts';
import * as backup from './backup.ts';
import * as controller from './controller.ts';
import * as failover from './failover.ts';
import * as preVote from './pre-vote.ts';
import * as primary from './primary.ts';
import type { PrimaryBackup } from './state.ts';

/** The events that a server raises for itself, and handles within the same step. */
type Raised = { type: 'preVote.counted' };

const guards = {
  isConfiguredPrimary: failover.isConfiguredPrimary,
  needsElection: failover.needsElection,
  isNewVote: failover.isNewVote,
  needsOneMoreVote: failover.needsOneMoreVote,
  hasHigherEpoch: failover.hasHigherEpoch,
  usesFencing: failover.usesFencing,
  isStalePrimary: failover.isStalePrimary,
  isCurrentPrimary: failover.isCurrentPrimary,
  usesPreVote: preVote.usesPreVote,
  isNewPreVote: preVote.isNewPreVote,
  hasPreVoteMajority: preVote.hasPreVoteMajority,
  isFromOperator: appointment.isFromOperator,
  isOwnPromotion: appointment.isOwnPromotion,
  isNewMetadata: appointment.isNewMetadata,
  isOwnAppointment: appointment.isOwnAppointment,
  isController: controller.isController,
};

const actions = {
  ship: primary.ship,
  countAck: primary.countAck,
  answerFetch: primary.answerFetch,
  startHeartbeats: afterLateWrite(primary.startHeartbeats),
  repeatHeartbeat: primary.repeatHeartbeat,
  serveRequest: primary.serveRequest,
  resetFailureTimeout: backup.resetFailureTimeout,
  awaitPrimary: afterLateWrite(backup.awaitPrimary),
  pull: backup.pull,
  acceptHeartbeat: backup.acceptHeartbeat,
  appendEntries: backup.appendEntries,
  installSnapshot: backup.installSnapshot,
  redirectToPrimary: backup.redirectToPrimary,
  takeOver: failover.takeOver,
  startElection: failover.startElection,
  awaitVotes: afterLateWrite(failover.awaitVotes),
  castVote: failover.castVote,
  countVote: failover.countVote,
  winElection: failover.winElection,
  adoptHigherEpoch: failover.adoptHigherEpoch,
  leaveOffice: failover.leaveOffice,
  handOver: failover.handOver,
  giveUp: failover.giveUp,
  refusePrimary: failover.refusePrimary,
  requestPreVotes: preVote.requestPreVotes,
  answerPreVote: preVote.answerPreVote,
  countPreVote: preVote.countPreVote,
  acceptPromotion: appointment.acceptPromotion,
  answerOperator: appointment.answerOperator,
  renewSession: appointment.renewSession,
  storeMetadata: appointment.storeMetadata,
  acceptAppointment: appointment.acceptAppointment,
  followAppointed: appointment.followAppointed,
  commitWithNewIsr: appointment.commitWithNewIsr,
  awaitSessions: controller.awaitSessions,
  recordSession: controller.recordSession,
  alterIsr: controller.alterIsr,
  checkSessions: controller.checkSessions,
};

/** Binds the names in `machine.ts` to the functions of the same name. */
export const primaryBackupSetup = setup({
  types: {} as ChartTypes<PrimaryBackup, Raised>,
  guards: withNode(guards),
  actions: withNode(actions),
});

/** A chart whose guards and actions all accept the events that they are listed under. */
export type PrimaryBackupChart = CheckedChart<PrimaryBackup, typeof guards, typeof actions, Raised>;
