import type { NodeId } from '../data/identifiers.ts';
import type { EventRecord, NodeState } from '../run/record.ts';
import type { Protocol } from './protocol.ts';

/** A step in which a server's machine changes state, or starts again. */
export interface StateChange {
  readonly node: NodeId;
  readonly record: EventRecord;
  /** Identifies the states that it leaves and enters, whatever the server and the event. */
  readonly move: string;
  /** Identifies the move together with its timer or type of message. Receiving a token and creating one are two steps. */
  readonly step: string;
}

/** An innermost state that a server is in. */
export interface ActiveState {
  readonly id: string;
  readonly name: string;
  /** The types of the messages that lead out of it; none if it is final, or is left by a client's request. */
  readonly awaited: readonly string[];
  /** Whether it or a state around it has an `after`. */
  readonly hasTimer: boolean;
}

/** Reads and words the changes of state of a user's machine. */
export interface StateChanges {
  readonly read: (record: EventRecord) => StateChange | null;
  readonly listActive: (state: NodeState) => readonly ActiveState[];
  /** Words a change as a step of some servers, or else of its own. */
  readonly format: (change: StateChange, nodes?: readonly NodeId[]) => string;
  /** Creates a reader of consecutive events, which returns a sentence for each change that is news. */
  readonly watch: () => (record: EventRecord) => string | null;
}

/** Whether a user wrote a protocol, so that Quorate knows nothing of its intentions. A lab's has a student's `submission`. */
export const isUserProtocol = (protocol: Pick<Protocol, 'builtInId'>): boolean =>
  !protocol.builtInId && !('submission' in protocol);

/** The key of a protocol's `StateChanges`. They are attached to it so that only a user's bundle loads their code. */
export const STATE_CHANGES = Symbol.for('quorate.stateChanges');

/** Returns the reader of a user's machine, or undefined for any other protocol and for one that declares its stops. */
export const stateChangesOf = ({
  phases,
  [STATE_CHANGES]: changes,
}: Protocol & { readonly [STATE_CHANGES]?: StateChanges }): StateChanges | undefined =>
  typeof phases === 'function' || phases?.stops ? undefined : changes;
