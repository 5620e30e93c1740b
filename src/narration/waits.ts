/**
 * The entry point for what a client waited for: a request's critical path, the parts of its wait, and their
 * descriptions.
 */

export {
  describeElection,
  describeOutage,
  describeSkips,
  describeSpread,
  electionName,
} from './waits/describe-lanes.ts';
export {
  describeLatency,
  describeParts,
  describeQuorum,
  describeStep,
  describeWait,
  describeWaitMessage,
  formatQuorum,
  listWaitSteps,
  stepName,
  summarizeWait,
} from './waits/describe-wait.ts';
export type { RequestWait, WaitKind, WaitMessage } from './waits/request-wait.ts';
export { type RoundedStep, roundSteps } from './waits/round-steps.ts';
export { listRounds } from './waits/rounds.ts';
export { timerName, timerWords } from './waits/timer-names.ts';
export { traceWait } from './waits/trace-wait.ts';
