import { setup } from 'xstate';
import {
  afterLateWrite,
  type ChartTypes,
  type CheckedChart,
  withNode,
} from '../../../kit/internal.ts';
import * as acceptor from './acceptor.ts';
import * as learner from './learner.ts';
import * as proposer from './proposer.ts';
import * as restart from './restart.ts';
import type { Paxos } from './state.ts';

/** The events that a server raises for itself, and handles within the same step. */
type Raised = { type: 'ballot.begun' } | { type: 'promise.counted' };

const guards = {
  isProposer: proposer.isProposer,
  isNewPromise: proposer.isNewPromise,
  hasQuorum: proposer.hasQuorum,
  backsOff: proposer.backsOff,
  refusesThisPhase: proposer.refusesThisPhase,
  mayRetransmit: proposer.mayRetransmit,
  hasHigherPromise: acceptor.hasHigherPromise,
  hasLearned: learner.hasLearned,
  isQuery: learner.isQuery,
};

const actions = {
  sendPrepare: proposer.sendPrepare,
  redirect: proposer.redirect,
  takeRequest: proposer.takeRequest,
  askOwnAcceptor: proposer.askOwnAcceptor,
  countPromise: proposer.countPromise,
  sendAccept: proposer.sendAccept,
  awaitAnswers: afterLateWrite(proposer.awaitAnswers),
  abandonBallot: proposer.abandonBallot,
  stopRetrying: proposer.stopRetrying,
  recordRival: proposer.recordRival,
  noteTimeout: proposer.noteTimeout,
  retransmit: proposer.retransmit,
  backOff: proposer.backOff,
  queueClient: proposer.queueClient,
  reject: acceptor.reject,
  promise: acceptor.promise,
  accept: acceptor.accept,
  recordAcceptance: learner.recordAcceptance,
  learn: learner.learn,
  replyWithChosen: learner.replyWithChosen,
  answerQuery: learner.answerQuery,
  restoreState: restart.restoreState,
};

/** Binds the names in `machine.ts` to the functions of the same name. */
export const paxosSetup = setup({
  types: {} as ChartTypes<Paxos, Raised>,
  guards: withNode(guards),
  actions: withNode(actions),
});

/** A chart whose guards and actions all accept the events that they are listed under. */
export type PaxosChart = CheckedChart<Paxos, typeof guards, typeof actions, Raised>;
