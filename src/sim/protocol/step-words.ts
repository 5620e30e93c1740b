import type { EventRecord } from '../run/record.ts';
import type { Protocol } from './protocol.ts';

/** Words a step of a user's machine or handlers, for the caption, a server's panel and the code's strip. */
export interface StepWords {
  /** Words its change of state, `goes from “idle” to “holding.working”` or `starts in “idle”`. Null if there is none. */
  readonly move: (record: EventRecord) => string | null;
  /** Names the states that its server is in afterwards: `“holding.working”`. */
  readonly states: (record: EventRecord) => string;
  /** Says where and why its event was ignored: `in “idle”, because the guard is false`. Null if it was handled. */
  readonly ignored: (record: EventRecord) => string | null;
  /** Returns its transitions' descriptions as a suffix, ` (takes the lock)`, or else an empty string. */
  readonly descriptions: (record: EventRecord) => string;
}

/** The key of a protocol's `StepWords`. They are attached to it so that only a user's bundle loads their code. */
export const STEP_WORDS = Symbol.for('quorate.stepWords');

/** Returns the words for a user's protocol, or undefined for a built-in one. */
export const stepWordsOf = (
  protocol: Protocol & { readonly [STEP_WORDS]?: StepWords },
): StepWords | undefined => protocol[STEP_WORDS];

/** Returns a clause such as `ignores the message in “idle”, because the guard is false`, or null if a step did not. */
export const describeIgnoring = (protocol: Protocol, record: EventRecord): string | null => {
  const reason = stepWordsOf(protocol)?.ignored(record);
  const isTimer = record.kind === 'timer' && !record.isInput;
  const noun = record.kind === 'deliver' ? 'message' : isTimer ? 'timer' : 'event';
  return reason ? `ignores the ${noun} ${reason}` : null;
};
