/** The entry point for the one violation that the stage marks at a moment, with its label and its evidence. */

export { violationToMarkAt } from './violations/choose-harm.ts';
export {
  formatViolationLabel,
  isAtInstantOfViolation,
  isRecentViolation,
  type MarkedViolation,
} from './violations/marked-harm.ts';
export { listViolatingReads, type ViolatingRead } from './violations/read-evidence.ts';
