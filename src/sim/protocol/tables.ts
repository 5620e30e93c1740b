import type { Operation, WorkloadKind } from '../clients/operation.ts';
import type { RuleId } from '../data/identifiers.ts';
import type { Micros } from '../data/time.ts';
import type { ParameterValue } from './protocol-setup.ts';

/** What can happen to a server during a request. */
export type TableFault =
  | 'crash'
  | 'restart'
  | 'crash-two'
  | 'pause'
  | 'isolate'
  | 'heal'
  | 'partition'
  | 'lose'
  | 'rival';

/** What happens in every case of a table. */
export type TablePlot =
  /** A fault at each phase of a request. With `race`, two clients send that write, and a read checks that both count. */
  | { readonly kind: 'fault'; readonly fault: TableFault; readonly race?: WorkloadKind }
  /** A write spreads slowly, and a read begins straight after its reply. */
  | { readonly kind: 'stale-read'; readonly isOwnWrite?: true }
  /** `count` servers crash, and a request follows. */
  | { readonly kind: 'crashes' }
  /** A partition leaves `count` servers with the leader, and each side gets a write. With `reads`, both sides then read. */
  | { readonly kind: 'both-sides'; readonly reads?: true }
  /** `count` servers take each of these Byzantine behaviours in turn. A replicated service gets two requests, and must execute both. With `needsTwoCorrect`, a single correct server satisfies every requirement. */
  | {
      readonly kind: 'liars';
      readonly behaviours: readonly string[];
      readonly isService?: true;
      readonly needsTwoCorrect?: true;
    };

/** A row or column, and what it changes in its cases. */
export interface TableLevel {
  readonly label: string;
  readonly nodes?: number;
  readonly parameters?: Readonly<Record<string, ParameterValue>>;
  /** Switches rules on or off. */
  readonly rules?: Readonly<Record<RuleId, boolean>>;
  /** The number of servers that the plot affects. */
  readonly count?: number;
  /** How far the writer's clock is ahead, and the reader's behind, in place of slow links. */
  readonly skewMicros?: Micros;
  /** Set if the partition heals. */
  readonly heals?: boolean;
  /** The writes of the two sides, and one that all servers have received before. */
  readonly writes?: readonly [first: Operation, second: Operation, earlier?: Operation];
}

/** The rows or columns of a table, which may depend on the number of servers. Those that cannot run are left out. */
export type Axis = readonly TableLevel[] | ((servers: number) => readonly TableLevel[]);

/** The facts of one cell, before it is run. */
export interface TableCase {
  readonly servers: number;
  readonly parameters: Readonly<Record<string, ParameterValue>>;
  readonly rulesOff: readonly RuleId[];
  readonly count: number;
  readonly heals: boolean;
  readonly write: Operation['kind'] | null;
  /** The ID of the row's phase, `working` before a send that a timer causes, `simultaneous` for a rival that starts at the same time, or the empty string. */
  readonly phase: string;
  /** How many servers the faulty one is sending to, and how many of them have stored its messages before the fault. */
  readonly receivers: number;
  readonly reached: number;
}

/** How a run of a case ends. `first`, `second`, `both` and `neither` say which of two requests took effect. */
export type CaseOutcome =
  | 'done'
  | 'undone'
  | 'refused'
  | 'blocked'
  | 'diverged'
  | 'damage'
  | 'first'
  | 'second'
  | 'both'
  | 'neither';

/** What the paper says about a case. */
export interface PaperCaseReason {
  /** The outcome of every run, or null if the paper allows several. A random search tries to refute it. */
  readonly must: CaseOutcome | null;
  /** Set if late messages could change that outcome. The table sets it for a protocol whose safety assumes a bound on delays. */
  readonly assumesTiming?: true;
  readonly text: string;
  /** The IDs of the phases that can decide the case. The first that occurs is shown. */
  readonly steps: readonly string[];
}

/** Derives a case's result from the paper, without running it. */
export type Theory = (facts: TableCase) => PaperCaseReason | null;

/** A question that a protocol's table of cases can ask. */
export interface TableQuestion {
  readonly id: string;
  /** The question without its mark, as an opening and the words that the user can replace. */
  readonly words: readonly [opening: string, subject: string];
  /** Says what happens in each case. */
  readonly scene: string;
  readonly plot: TablePlot;
  /** A fault has the phases as its rows, and by default the reach of the last messages as its columns. */
  readonly rows?: Axis;
  readonly columns?: Axis;
  /** The heading above the columns. */
  readonly heading?: string;
  readonly theory?: Theory | undefined;
}

/** A protocol's own tables. */
export interface Tables {
  readonly questions: readonly TableQuestion[];
  /** The theories of the general table, for faults of the server that acts first. */
  readonly theories?: Readonly<Partial<Record<TableFault, Theory>>>;
  /** The ID of the note which shows that simultaneous requests have collided, and need another round. */
  readonly collisionNote?: string | undefined;
  /** The parameters that the theories account for, besides a table's axes. Changing any other withdraws them. */
  readonly covers?: readonly string[];
}
