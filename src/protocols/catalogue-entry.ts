import type { Glossary } from '../sim/protocol/glossary.ts';
import type { Rule } from '../sim/protocol/paper.ts';
import type { Caption } from '../sim/scenario/scenario.ts';

/** A server's appearance in a thumbnail, from one column until its next span. */
export interface LifelineSpan {
  readonly from: number;
  /** `idle` is paused, removed or not yet added. */
  readonly kind: 'up' | 'leader' | 'byzantine' | 'down' | 'idle';
  readonly epoch: number | null;
  readonly tone?: 'active' | 'done' | number;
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
  /** Copied from its evaluation, so that lists of all protocols need not load them. */
  readonly isComparable?: true;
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
