import type { Visit } from '../../../kit/statechart/visits.ts';
import type { EventRecord } from '../../../sim/run/record.ts';

/** UTF-16 offsets in `CodeMap.source`. */
export interface Range {
  readonly from: number;
  readonly to: number;
}

/** A property with its key, or an item of a list. */
export interface Place extends Range {
  /** The end of the key. For an item of a list, it equals `from`. */
  readonly keyTo: number;
  /** The start of the value. */
  readonly valueFrom: number;
  /** False if the place only encloses, or refers to, the part that was looked for. */
  readonly isExact: boolean;
}

/** What a step did at one place in the source. */
export interface Mark extends Pick<Visit, 'name' | 'quorums' | 'read'> {
  /** A `branch` is a statement that ran, in an action or handler in which some statements may not. */
  readonly kind: Visit['kind'] | 'branch';
  /** Null if the source does not show the part. A named action's place is its definition. */
  readonly place: Place | null;
  /** A false guard's condition on one line, such as `term > my.currentTerm`. */
  readonly condition: string | null;
  /** The definition of a false guard that has a name. */
  readonly definition: Place | null;
}

/** A state of a machine, or a role of handlers. */
export interface StatePlace {
  /** Its path with dots: `backup.trusting`. */
  readonly name: string;
  readonly path: readonly string[];
  readonly isInnermost: boolean;
  readonly place: Place | null;
  /** The object that defines the state. It lies outside `place` if that names a constant. */
  readonly body: Range | null;
}

/** Relates a protocol's steps to its source. */
export interface CodeMap {
  /** The source as the editor holds it, with only line feeds. */
  readonly source: string;
  /** Every state but the root, parents first. */
  readonly states: readonly StatePlace[];
  /** The exact places that a `taken` mark can have. */
  readonly transitions: readonly Place[];
  /** The exact places that a `ran` or `action` mark can have. */
  readonly actions: readonly Place[];
  /** Lists the places that a `branch` mark can have. */
  readonly listStatements: () => readonly Place[];
  /** Returns a step's marks in order, or null if the record is not a server's step or cannot be repeated. */
  readonly marksOf: (record: EventRecord) => readonly Mark[] | null;
}
