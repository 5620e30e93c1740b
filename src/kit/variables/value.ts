import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { CopyState } from '../../sim/protocol/copies.ts';
import type { FigureColour } from '../../sim/protocol/figure.ts';

/** A user's value or a log entry. It is drawn like the server's copy at the same index, or else with the same ID. */
export interface Chip {
  readonly id: string;
  readonly label: string;
  /** Overrides the state of that copy: a queued x=1 is not applied just because an earlier x=1 is. */
  readonly state?: CopyState | undefined;
  readonly index?: number | undefined;
  readonly epoch?: number | undefined;
  /** Its colour if the server has no such copy. */
  readonly colour?: FigureColour;
}

/** Words and chips, in reading order. Null reads `none`. */
export type Phrase = string | number | boolean | null | Chip | readonly Phrase[];

/** A collection whose items are formatted only when they are compared or drawn. */
export interface List {
  readonly kind: 'list';
  /** Two lists of one variable with the same sources have the same items. */
  readonly sources: readonly object[];
  readonly length: number;
  readonly itemAt: (position: number) => Phrase;
}

/** One short value for each server. */
export interface PerServerValues {
  readonly kind: 'table';
  readonly cells: ReadonlyMap<NodeId, Phrase>;
}

/** Stands for a declared variable that this server does not show. */
export interface Hidden {
  readonly kind: 'hidden';
  readonly reason: string;
}

/** Values by the names that the pseudocode declares. */
export type Readings = Readonly<Record<string, Phrase | List | PerServerValues | Hidden>>;

/** How to read the variables of a protocol's pseudocode. `teaching/variables.ts` exports it as `variables`. */
export interface ServerVariables<Server> {
  /** Names that the current mode does not declare are ignored. */
  readonly read: (server: Server) => Readings;
  /** Computes the values that the paper names but no variable holds, such as chain replication's `Sent`. */
  readonly derive?: (server: Server, localMicros: Micros) => Readings;
  /** The pseudocode's names for the timers whose IDs, such as `tick`, do not say what they are for. */
  readonly timerNames?: Readonly<Record<string, string>>;
  /** The parameters of the pseudocode's handlers that are times in microseconds. */
  readonly times?: readonly string[];
  /** The variables that change in an idle cluster. A change to them alone does not make a step notable. */
  readonly ticking?: readonly string[];
  /** Lists the states of the machine that no server enters in this one's mode, such as `candidate` without elections. */
  readonly unusedStates?: (server: Server) => readonly string[];
}
