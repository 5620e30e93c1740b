import type { ChangedAlgorithmFailure } from '../../check/changed/failure.ts';
import { capitalised } from '../../scenario/wording.ts';

/** Matches the start of the default sentence for a violated invariant that has no `explain`. */
const UNEXPLAINED = /^The invariant ".*?"(?= is violated after )/;

/**
 * Returns text that names a violated property and says how it was violated. A checker's sentence may begin in lower
 * case. It is capitalised only if it begins with “no” or “one”, because a node's name or a key must stay as it is.
 */
export const formatViolation = (title: string, sentence: string): string =>
  UNEXPLAINED.test(sentence)
    ? sentence.replace(UNEXPLAINED, () => `“${title}”`)
    : `“${title}” is violated. ${sentence.replace(/^(no|one) /, capitalised)}`;

/** Says how a changed algorithm has failed. */
export const formatChangedAlgorithmFailure = ({
  kind,
  sentence,
  title,
}: Omit<ChangedAlgorithmFailure, 'atMicros'>): string =>
  kind === 'unsafe'
    ? formatViolation(title, sentence)
    : `The changed algorithm stops answering. ${sentence}`;
