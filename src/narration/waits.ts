/**
 * The entry point for what a client waited for: a request's critical path, the parts of its wait, and their
 * descriptions.
 */

export {
  describeElection,
  describeOutage,
  describeSingleRegionWindow,
  describeSkippedServers,
  electionShortName,
} from './waits/describe-lanes.ts';
export {
  describeClientWait,
  describeCriticalPathStep,
  describeLatency,
  describeQuorum,
  describeWaitBreakdown,
  describeWaitMessage,
  formatQuorumSize,
  listWaitStepsAsText,
  summarizeWait,
  waitStepName,
} from './waits/describe-wait.ts';
export type {
  MessageDuringWait,
  RequestWaitBreakdown,
  WaitCategory,
} from './waits/request-wait.ts';
export { roundStepDurations, type StepWithRoundedDuration } from './waits/round-steps.ts';
export { listCriticalPathRounds } from './waits/rounds.ts';
export { timerName, timerNameInWords } from './waits/timer-names.ts';
export { traceRequestWait } from './waits/trace-wait.ts';
