import type { AnyStateMachine, StateValue } from 'xstate';
import type { OperationRecord } from '../clients/operation.ts';
import type { NodeId, OperationId } from '../data/identifiers.ts';
import type { Micros } from '../data/time.ts';
import type { NoteData } from '../machine/effect.ts';
import type { EventRecord } from '../run/record.ts';
import type { NodeView, WorldView } from './world-view.ts';

/** A server, a value or a list of servers that a caption states. */
export type Fact = string | number | readonly NodeId[];
export type Facts = Readonly<Record<string, Fact>>;

/** The words of a caption, and the facts in them by name. */
export interface Sentence {
  readonly text: string;
  readonly facts: Facts;
}

/** A note that a server has emitted. */
export interface EmittedNote<Server = unknown, Data = NoteData> {
  readonly id: string;
  readonly node: NodeId;
  readonly data: Data;
  readonly atMicros: Micros;
  /** The client operation that led to the step, if any. */
  readonly operation: OperationId | null;
  /** The server's state before and after the step. At a start, both are the state after it. */
  readonly before: Server;
  readonly server: Server;
}

/** A server with its typed state. A crashed server has the state in which it crashed. */
export interface ClusterMember<Server> extends Omit<NodeView, 'state'> {
  readonly state: Server;
}

/** The cluster at a stop. */
export interface ClusterView<Server = unknown> {
  readonly world: WorldView;
  /** All servers that have not been removed, including those that are down. */
  readonly servers: readonly ClusterMember<Server>[];
  /** The servers that are neither down nor paused. */
  readonly running: readonly ClusterMember<Server>[];
  /** The user's requests so far, oldest first. */
  readonly requests: readonly OperationRecord[];
  /** Returns every client's operations so far, including other traffic. */
  readonly history?: () => readonly OperationRecord[];
  /** Returns the recent events, oldest first. */
  readonly events?: () => Iterable<EventRecord>;
  /** The times of the first action and of the last. */
  readonly firstActedAtMicros: Micros;
  readonly actedAtMicros: Micros;
  /** The IDs of the phases that keep recurring unless the user acts. */
  readonly recurring: readonly string[];
  /** Returns the running servers whose state passes a test. */
  where(test: (state: Server) => boolean): readonly NodeId[];
  /** Returns the running servers that can exchange messages with a node, including that node. */
  reachableFrom(id: NodeId): readonly NodeId[];
  /** Returns the notes with these IDs since the first action, oldest first. A long run keeps only the recent ones. */
  notes<Data = NoteData>(...ids: readonly string[]): readonly EmittedNote<Server, Data>[];
}

/** One occurrence of a phase: the last of its notes, and all servers that took the step together. */
export interface PhaseStep<Server = unknown, Data = NoteData> extends EmittedNote<Server, Data> {
  readonly nodes: readonly NodeId[];
  readonly notes: readonly EmittedNote<Server, Data>[];
  /** The cluster at the stop, when the step's messages have left. */
  readonly cluster: ClusterView<Server>;
}

/** A step of the protocol at which Next stops. Annotate a function's parameter to give the notes' data a type. */
export interface Phase<Server = unknown> {
  /** The IDs of its notes. By default, the phase's own ID. */
  readonly notes?: readonly string[];
  /** Leaves out notes that do not matter, such as a routine probe of a healthy server. */
  readonly when?: (note: EmittedNote<Server, never>) => boolean;
  /** The ballot, entry or transaction. Notes share a stop only if they have the same subject. */
  readonly subject?: (note: EmittedNote<Server, never>) => string | number;
  /** Says what was sent or learned, and why it is needed. Null omits the stop. */
  readonly text: (step: PhaseStep<Server, never>) => string | null;
  /** Returns the same words with their facts, which tests compare with the run. */
  readonly sentence?: (step: PhaseStep<Server, never>) => Sentence | null;
  /** Set if the ending reports this step, so that it has a stop only when another phase follows. */
  readonly isResult?: true;
  /**
   * Its part in an election. A `prelude`, such as the start of a timer,
   * is told only if a `start` follows, as is a client's retry in such a protocol. The win is a note with the outcome `elected`.
   */
  readonly election?: 'prelude' | 'start' | 'step' | 'refusal';
  /** Set for a refusal in favour of a rival. It decides nothing if some candidate wins that epoch. */
  readonly isForRival?: true;
  /** Identifies the reason for a refusal whose note can give several. Play tells each reason once. */
  readonly reason?: (note: EmittedNote<Server, never>) => string | boolean;
  /**
   * Words the row of elections that failed at this start or refusal: `['Election failed', 'n3 got too few votes']`.
   * `nodes` started them, and `note` is a refusal, or else the step in which one gave up. Null if that was no failure.
   */
  readonly failure?: (
    nodes: readonly NodeId[],
    note: EmittedNote<Server, never>,
  ) => readonly [title: string, reason: string] | null;
  /** Counts this step in place of elections, where a bad network keeps changing the leader: `the master has removed a server 3 times`. */
  readonly formatRepeats?: (count: number) => string;
  /** Set if the step is no effect of the notes that its handler emits before it. */
  readonly isNotedLate?: true;
  /** The longest gap between notes that share a stop. By default, one message delay. */
  readonly gapMicros?: Micros;
  /** The most stops after one action. By default 4, or 2 if the phase keeps recurring. */
  readonly maxStops?: number;
}

/** What is wrong with a request or a cluster, gravest first. */
export type Harm =
  /** Data is lost, or a result is wrong. */
  | 'damage'
  /** A request or the cluster makes no progress. */
  | 'blocked'
  /** Only servers that are down hold a write. */
  | 'at-risk'
  /** Running servers would give different answers. */
  | 'divergence';

/** What has become of a request at the servers, whatever its client was told. */
export type RequestEffect =
  /** It has not taken effect, but still may. */
  | 'pending'
  | 'done'
  /** It took effect, and a later request has replaced it. */
  | 'superseded'
  /** It was rejected or aborted, or a rival was chosen. */
  | 'refused'
  /** It was dropped before it took effect, or has lost a conflict. */
  | 'discarded'
  /** It took effect, and was then erased. */
  | 'lost'
  /** It has a wrong result, such as a stale read or a split decision. */
  | 'inconsistent';

/** What a sentence tells the user to do next. The main button carries it out. */
export type Advice =
  /** Sends the protocol's first named operation, by default to the usual server. */
  | { readonly kind: 'request'; readonly node?: NodeId | undefined }
  | { readonly kind: 'restart'; readonly node: NodeId }
  | { readonly kind: 'fireTimer'; readonly node: NodeId; readonly timer: string }
  | { readonly kind: 'promote' }
  | { readonly kind: 'scale' };

/** A claim about the cluster, with its sentence. An ending comes when no `kind`, `nodes` or `value` changes any more. */
export interface Conclusion {
  /** What is claimed: `committed`, `no-quorum`. */
  readonly kind: string;
  /** The result in a word or two. By default, its kind. */
  readonly label?: string;
  /** The servers and the value that it is about. */
  readonly nodes?: readonly NodeId[];
  readonly value?: string | number | null;
  readonly text: string;
  /** The servers and values that its sentence was built from. */
  readonly facts?: Facts;
  /** Set for a condition that goes without saying beside the fate of a request. */
  readonly isImplied?: boolean;
  readonly advice?: Advice | undefined;
  /** By default it follows from standard kinds, such as `lost`, `split-brain` and `no-quorum`. */
  readonly harm?: Harm | null;
}

/** What has become of a request. Its harm follows from these facts and the client's reply. */
export interface Fate extends Conclusion {
  readonly effect: RequestEffect;
  /** The paper's word for the effect: `Chosen`, `Aborted`. */
  readonly label: string;
  /** The servers that store the request, or did when they crashed. Null if it leaves nothing to store, as a read. */
  readonly holders: readonly NodeId[] | null;
  /** The servers that go on without it although they should have it. A follower that serves nothing is not one. */
  readonly missing?: readonly NodeId[];
  /** The value that was decided or computed, if the request leaves that open. */
  readonly decided?: string | undefined;
  /** Set if its sentence already says that the client had no reply. */
  readonly mentionsReply?: boolean;
  /** Why it is lost or discarded, as a clause: `another write has a higher timestamp`. */
  readonly cause?: string;
  /** Set for a lost request whose holders will keep it. Otherwise it only “will be lost” while one of them runs. */
  readonly keepsCopies?: boolean;
  readonly harm?: never;
}

/** The condition of a cluster. */
export interface Condition extends Conclusion {
  readonly label: string;
  readonly harm: Harm | null;
  /** Set if it says more about a request than the fate does, as when a transaction's participants are blocked. */
  readonly overridesFate?: boolean;
  /** Set if it would outlast Heal and the return of crashed servers. The main button then offers a new start. */
  readonly isBeyondRepair?: boolean;
  /** The value that was decided or computed. */
  readonly decided?: string | undefined;
}

/** The event that a chart receives for a note. */
export interface ChartEvent<Server = unknown, Data = NoteData> extends EmittedNote<Server, Data> {
  /** The note's ID. */
  readonly type: string;
  readonly subject: string;
}

/** The paper's state chart for one election, entry or transaction. Each server is a token on it. It only observes the run. */
export interface StateChart<Server = unknown> {
  /** What it follows: `Transaction`. */
  readonly title: string;
  /** A machine without context whose events are note IDs. A transition's `description` is its label. */
  readonly machine: AnyStateMachine;
  /** Returns the subject that a note is about, or null. Without it, each server has one token for the whole run. */
  readonly subject?: (note: EmittedNote<Server, never>) => string | null;
  /** The subject to show while no recent note names one, if it exists from the start, as a member does. */
  readonly initialSubject?: string;
  /** Whether a note moves a subject's token, if one note can concern several subjects. */
  readonly concerns?: (note: EmittedNote<Server, never>, subject: string) => boolean;
  /** Formats a subject for the reader. */
  readonly formatSubject?: (subject: string) => string;
  /** Names a subject briefly in a server's panel, where the title is absent. Defaults to `formatSubject`. */
  readonly labelSubject?: (subject: string) => string;
  /** Set if it draws one role's part of the first chart, which it replaces in the panel of a server in that role. List it last. */
  readonly isRole?: boolean;
  /**
   * Reads a token's state from the server's variables, which places it after a start or restart. If the server
   * cannot tell several states apart, lists them, the one for a restart first. Null means that it takes no part.
   */
  readonly read: (server: Server, subject: string) => StateValue | readonly StateValue[] | null;
}

/** The stops that the page can find in any protocol. */
export type CommonStop = 'waiting' | 'lost' | 'behind' | 'diverged' | 'discarded' | 'converged';

/** How a protocol unfolds: its state charts, the phases at which Next stops, and its endings. */
export interface Phases<Server = unknown> {
  readonly charts?: readonly StateChart<Server>[];
  /**
   * The index of the servers' own machine among the charts. States then turns to it when a server changes state.
   * By default it comes last, and is shown only on request.
   */
  readonly machineIndex?: number;
  /** The phases by ID. A note belongs to the first that takes it. */
  readonly stops?: Readonly<Record<string, Phase<Server>>>;
  /**
   * Play tells up to six new phases after an action, and shortens them to their first sentences if they are long. It prefers the decisive
   * ones, listed here by ID: a `brief` one gives its reason in that sentence, a `whole` one is always told in full, and `rounds` also
   * counts its repetitions. Play never tells a `skip`, which is for housekeeping that decides no result.
   */
  readonly play?: Readonly<Record<string, 'brief' | 'whole' | 'rounds' | 'skip'>>;
  /**
   * The phases whose first sentence tells only what a server has decided or found out, and neither stored data nor a
   * message. While a slow disk holds up a step, such a sentence is kept, and any other gives way to one about the disk.
   */
  readonly decisions?: readonly string[];
  /** A note with an `outcome` that no phase lists has a stop with its own sentence, unless it is listed here. */
  readonly skippedNotes?: readonly string[];
  /** By default `waiting`, `lost`, `diverged` and `discarded`. */
  readonly commonStops?: readonly CommonStop[];
  /** Says what has become of a request. With null, the page reports only what the client saw. */
  readonly fate?: (
    request: OperationRecord,
    cluster: ClusterView<Server>,
  ) => Fate | Conclusion | null;
  /** Says what condition the cluster is in. With null, the page lists only the faults. */
  readonly condition?: (cluster: ClusterView<Server>) => Condition | Conclusion | null;
  /** How far the page looks ahead for the consequences of an action. By default 12 s. */
  readonly horizonMicros?: Micros;
}

/** Phases that state every effect and harm, so that nothing is inferred from a `kind`. */
export interface TypedPhases<Server = unknown> extends Phases<Server> {
  readonly fate?: (request: OperationRecord, cluster: ClusterView<Server>) => Fate | null;
  readonly condition: (cluster: ClusterView<Server>) => Condition | null;
}
