import type { Failure } from '../../check/changed/failure.ts';
import { capitalised } from '../../scenario/wording.ts';

/** The start of the sentence of an invariant that has no `explain`. */
const UNEXPLAINED = /^The invariant ".*?"(?= is violated after )/;

/** Names a violated property, and says how. A checker's sentence may begin in lower case, but a name or a key must stay so. */
export const formatViolation = (title: string, sentence: string): string =>
  UNEXPLAINED.test(sentence)
    ? sentence.replace(UNEXPLAINED, () => `“${title}”`)
    : `“${title}” is violated. ${sentence.replace(/^(no|one) /, capitalised)}`;

/** Says how a changed algorithm has failed. */
export const formatFailure = ({ kind, sentence, title }: Omit<Failure, 'atMicros'>): string =>
  kind === 'unsafe'
    ? formatViolation(title, sentence)
    : `The changed algorithm stops answering. ${sentence}`;
