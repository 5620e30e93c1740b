import { setup } from 'xstate';
import {
  afterLateWrite,
  type ChartTypes,
  type CheckedChart,
  withNode,
} from '../../../kit/internal.ts';
import * as acceptor from './acceptor.ts';
import * as leadership from './leadership.ts';
import * as lease from './lease.ts';
import * as phase1 from './phase-1.ts';
import * as phase2 from './phase-2.ts';
import * as replica from './replica.ts';
import type { MultiPaxos } from './server.ts';

/** The events that a server raises for itself, and handles within the same step. */
type Raised = { type: 'ballot.begun' } | { type: 'promise.counted' } | { type: 'ballot.lost' };

const guards = {
  isOwnLeader: leadership.isOwnLeader,
  mayPromise: phase1.mayPromise,
  backsOff: phase1.backsOff,
  mayCampaign: phase1.mayCampaign,
  isNewPromise: phase1.isNewPromise,
  hasQuorum: phase1.hasQuorum,
  hasLowerBallot: acceptor.hasLowerBallot,
  hasHigherBallot: acceptor.hasHigherBallot,
  mayAccept: acceptor.mayAccept,
  isSuperseded: replica.isSuperseded,
};

const actions = {
  resetLeaderTimeout: leadership.resetLeaderTimeout,
  awaitLeader: afterLateWrite(leadership.awaitLeader),
  awaitPromises: afterLateWrite(leadership.awaitPromises),
  startPings: afterLateWrite(leadership.startPings),
  recogniseLeader: leadership.recogniseLeader,
  redirectToLeader: leadership.redirectToLeader,
  stepDown: leadership.stepDown,
  promise: phase1.promise,
  doubleBackoff: phase1.doubleBackoff,
  noteRetry: phase1.noteRetry,
  waitForLease: phase1.waitForLease,
  startBallot: phase1.startBallot,
  noteStall: phase1.noteStall,
  countPromise: phase1.countPromise,
  noteMissingPromises: phase1.noteMissingPromises,
  takeOffice: phase1.takeOffice,
  prepareNewMembers: phase1.prepareNewMembers,
  adoptBallot: phase1.adoptBallot,
  proposeNext: phase2.proposeNext,
  countAcceptance: phase2.countAcceptance,
  pingAndRetransmit: phase2.pingAndRetransmit,
  takeRequest: phase2.takeRequest,
  rejectBallot: acceptor.rejectBallot,
  noteAccept: acceptor.noteAccept,
  accept: acceptor.accept,
  answerPing: acceptor.answerPing,
  yieldToDecisions: replica.yieldToDecisions,
  learnDecisions: replica.learnDecisions,
  noteExecution: replica.noteExecution,
  sendDecisions: replica.sendDecisions,
  noteLease: lease.noteLease,
  endLease: lease.endLease,
  countLeaseGrant: lease.countLeaseGrant,
};

/** Binds the names in `machine.ts` to the functions of the same name. */
export const multiPaxosSetup = setup({
  types: {} as ChartTypes<MultiPaxos, Raised>,
  guards: withNode(guards),
  actions: withNode(actions),
});

/** A chart whose guards and actions all accept the events that they are listed under. */
export type MultiPaxosChart = CheckedChart<MultiPaxos, typeof guards, typeof actions, Raised>;
