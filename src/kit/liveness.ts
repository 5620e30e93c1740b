// The released import path and names. The builders are in `liveness/`.

/** @deprecated */
export {
  leaderLiveness,
  leaderLiveness as somebodyCanBeServed,
  type Serving,
} from './liveness/leader.ts';
/** @deprecated */
export {
  type Ending,
  type Obligation,
  responseLiveness,
  responseLiveness as whoeverIsAskedAnswers,
  terminationLiveness,
  terminationLiveness as whatIsBegunEnds,
} from './liveness/tasks.ts';
/** @deprecated */
export {
  fullQuorum,
  fullQuorum as allOf,
  fullyConnected,
  fullyConnected as whoReachEachOther,
  localService,
  localService as byItself,
  majorityQuorum,
  majorityQuorum as aMajorityOf,
  type QuorumRequirement,
  type QuorumRequirement as Need,
  type Terms,
} from './liveness/terms.ts';
