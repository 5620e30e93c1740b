import type { EventRecord } from '../run/record.ts';
import type { Protocol } from './protocol.ts';

/** Words a step of a user's machine for a server's panel. */
export interface StepWords {
  /** Names the states that it enters, each with its parents: `“holding.working”`. */
  readonly entered: (record: EventRecord) => readonly string[];
  /** Returns its transitions' descriptions as a suffix, ` (takes the lock)`, or else an empty string. */
  readonly descriptions: (record: EventRecord) => string;
}

/** The key of a protocol's `StepWords`. They are attached to it so that only a user's bundle loads their code. */
export const STEP_WORDS = Symbol.for('quorate.stepWords');

/** Returns the words for a user's machine, or undefined for any other protocol. */
export const stepWordsOf = (
  protocol: Protocol & { readonly [STEP_WORDS]?: StepWords },
): StepWords | undefined => protocol[STEP_WORDS];
