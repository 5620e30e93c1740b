/** The entry point for narrating a run in which one of the protocol's rules is switched off. */

export { tagMisleadingReplies } from './clients/reply-tags.ts';
export {
  findDecidingStepWithoutRule,
  findLastDescribableStep,
  findStepThatShowsRule,
  hasSameEventInRunWithRule,
  listRuleBreakingSteps,
} from './rules/find-step.ts';
export {
  describeMissingQuorum,
  describeServerWait,
  describeStepWithAndWithoutRule,
} from './rules/tell-choice.ts';
export { captionStepsToFailure } from './rules/tell-steps.ts';
