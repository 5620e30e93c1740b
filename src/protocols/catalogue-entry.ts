import type { MatrixRow } from '../sim/protocol/evaluation.ts';
import type { Glossary } from '../sim/protocol/glossary.ts';
import type { Rule } from '../sim/protocol/paper.ts';
import type { Guarantee } from '../sim/protocol/parts/properties.ts';
import type { Caption } from '../sim/scenario/scenario.ts';

/** Whether a protocol guarantees a group of properties. */
export type GuaranteeStatus =
  /** Guaranteed for all parameters. */
  | { readonly kind: 'kept' }
  /** Not guaranteed; `verdicts` are the titles of the properties that can be violated. */
  | { readonly kind: 'broken'; readonly verdicts: readonly string[] }
  /** Depends on the parameters with these labels. `asOpened` is the status in the playground. */
  | {
      readonly kind: 'depends';
      readonly parameters: readonly string[];
      readonly asOpened: 'kept' | 'broken' | 'unstated';
    }
  /** The protocol makes no claim. */
  | { readonly kind: 'unstated' };

/** The sides that can complete writes in every two-way partition. */
export type PartitionAvailability = 'both' | 'larger' | 'neither';

/** The network cost of the median write without faults. */
export interface WriteCost {
  readonly servers: number;
  /** Messages between servers; the client's request and its answer are not counted. */
  readonly messages: number;
  /** The longest chain of messages, including the request and the reply. */
  readonly messageDelays: number;
}

/** The results of running a protocol in `npm run measure`. */
export interface Measured {
  /** The cluster size in the runs with faults. */
  readonly servers: number;
  /** Null if no write completed. */
  readonly cost: WriteCost | null;
  /** The largest number of arbitrary crashes with which every client can still write. */
  readonly crashesTolerated: number;
  /** The protocol's own figure for the servers that can be destroyed without losing an acknowledged write. */
  readonly durableFaults?: number;
  readonly cut: PartitionAvailability;
  /** The random-fault runs in which `no-lost-writes` was judged, and those that violated it; null if none was judged. */
  readonly lostWrites: { readonly runs: number; readonly losing: number } | null;
  /** The IDs of the monitors that reported a finding in those runs. */
  readonly broken: readonly string[];
}

/** The library's summary of a protocol that takes part in comparisons. */
export interface Glance {
  /** Safety without faults. */
  readonly faultless: GuaranteeStatus;
  /** Safety under crashes and restarts, excluding durability. */
  readonly crashes: GuaranteeStatus;
  /** Safety under partitions, excluding durability. */
  readonly cuts: GuaranteeStatus;
  /** Durability under every fault except lost disk writes. */
  readonly acknowledgedWrites: GuaranteeStatus;
  /** Its assumptions, such as `stable storage`. */
  readonly assumes: readonly string[];
  readonly measured: Measured;
}

/** What a protocol guarantees about one property, with its playground's parameters. */
export interface PropertySummary {
  readonly title: string;
  /** The faults under which it holds; null if it is not guaranteed. */
  readonly holdsUnder: Guarantee['under'] | null;
  /** The faults known to violate it, alone or together. */
  readonly violatedUnder: Guarantee['under'];
}

/** The library's summary of a protocol for which writes and durability have no meaning. */
export interface GuaranteeList {
  readonly properties: readonly PropertySummary[];
  readonly assumes: readonly string[];
}

/** A server's appearance in a thumbnail, from one column until its next span. */
export interface LifelineSpan {
  readonly from: number;
  /** `idle` is paused, removed or not yet added. */
  readonly kind: 'up' | 'leader' | 'byzantine' | 'down' | 'idle';
  readonly epoch: number | null;
  readonly tone?: 'active' | 'done';
}

/** A story's space-time diagram on a coarse grid, with one row per server. */
export interface Thumbnail {
  readonly columns: number;
  readonly lifelines: readonly (readonly LifelineSpan[])[];
  /** The columns in which a link between servers is cut. */
  readonly cutColumns: readonly number[];
  readonly messages: readonly (readonly [
    sentColumn: number,
    fromRow: number,
    receivedColumn: number,
    toRow: number,
  ])[];
}

/** A scenario as the library lists it. */
export interface CatalogueScenario {
  /** The last part of its link. */
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  /** Titles of the rules that it runs without. */
  readonly rulesOff: readonly string[];
  /** Titles of the properties that it is expected to violate. */
  readonly breaks: readonly string[];
  readonly captions: readonly Pick<Caption, 'atMicros' | 'text'>[];
  /** Absent if it asks none. */
  readonly questionCount?: number;
  /** Absent for custom protocols, which are listed without being run. */
  readonly thumbnail?: Thumbnail;
}

/** A protocol's metadata, which the library can list without loading the protocol. */
export interface CatalogueProtocol {
  readonly id: string;
  readonly title: string;
  readonly family: string;
  readonly summary: string;
  /** The sources that the model follows but has not been checked against. */
  readonly uncheckedSources?: readonly string[];
  /** Absent for custom protocols. */
  readonly glance?: Glance | GuaranteeList;
  /** Copied from its evaluation, so that lists of all protocols need not load them. */
  readonly matrix?: MatrixRow;
  readonly sweeps?: readonly {
    readonly id: string;
    readonly title: string;
    readonly question: string;
  }[];
  /** The experiments of its free play, unless it has only the default ones. */
  readonly experiments?: readonly {
    readonly id: string;
    readonly title: string;
    readonly question: string;
  }[];
  /** Set if its free play has no table of cases. */
  readonly lacksCases?: true;
  /** The protocol's own questions for that table. */
  readonly tables?: readonly {
    readonly id: string;
    readonly title: string;
    readonly scene: string;
  }[];
  readonly glossary?: Glossary;
  readonly scenarios: readonly CatalogueScenario[];
}

/** The title and the number of questions of each library story, by `PROTOCOL/STORY`. */
export type StoryIndex = Readonly<
  Record<string, { readonly title: string; readonly questionCount: number }>
>;

/** The source of a protocol's pseudocode, and the rules that its lines implement. */
export interface ProtocolListing {
  readonly protocol: string;
  readonly algorithm: string;
  readonly rules: readonly Pick<Rule, 'id' | 'title' | 'claim'>[];
}

/** A glossary term without its definition. `protocol` is null for a general term, and `href` opens its example. */
export interface IndexedTerm {
  readonly id: string;
  readonly term: string;
  readonly synonyms: readonly string[];
  readonly protocol: string | null;
  readonly href: string;
}

/** The glossary's terms, and the protocols whose terms each protocol inherits. */
export interface GlossaryIndex {
  readonly terms: readonly IndexedTerm[];
  readonly buildsOn: Readonly<Record<string, readonly string[]>>;
}
