/** The entry point for narrating a run in which one of the protocol's rules is switched off. */

export { tagReplies } from './clients/reply-tags.ts';
export {
  findChoice,
  findDecidingPair,
  findRuleStep,
  isFacedBy,
  listFatalSteps,
} from './rules/find-step.ts';
export { tellChoice, tellShortQuorum, tellWait } from './rules/tell-choice.ts';
export { tellSteps } from './rules/tell-steps.ts';
