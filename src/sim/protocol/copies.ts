import type { OperationId } from '../data/identifiers.ts';
import type { Micros } from '../data/time.ts';
import type { FigureColour } from './figure.ts';

/** Where a server keeps a value. Equal places share a slot on the stage. */
export type Place =
  /** A position in a log or chain, counted from 1. `log` names one of several. */
  | { readonly kind: 'index'; readonly index: number; readonly log?: string }
  /** A key of a store. Concurrent versions share it, and so does a pending write. */
  | { readonly kind: 'key'; readonly key: string }
  /** A decision, a delivered message or a variable, such as a clock. */
  | { readonly kind: 'slot'; readonly name: string };

/** What a server knows of a copy. `applied` also stands for committed, decided and delivered. */
export type CopyState = 'held' | 'locked' | 'applied';

/** A value at one server or in one message. Durability reads its key, value, request and state; the rest is for display. */
export interface Copy {
  /** Equal in all copies of one write, at servers and in messages. Writing the same value again repeats it. */
  readonly id: string;
  readonly place: Place;
  /** The key and the value that it writes, where it has them. */
  readonly key?: string | undefined;
  readonly value: string | null;
  /** The members of a set or sequence, or the siblings in a reply. A server's siblings are separate copies. */
  readonly elements?: readonly string[] | undefined;
  /** The chip's text: `x=1`, `no-op`. */
  readonly label: string;
  /** The text of a chip that is too small for the label. Defaults to the value. */
  readonly shortLabel?: string;
  /** Replaces `label` in tables, which have more room. */
  readonly longLabel?: string | undefined;
  /** The term, ballot or view of a log entry. */
  readonly epoch?: number | undefined;
  /** Tells different copies with one ID and place apart: `n1:1`, `term 3`. */
  readonly version?: string | undefined;
  /** A remark that is true only at this server: `accepted in 3`, `hint for n2`. */
  readonly note?: string | undefined;
  readonly request?: OperationId | undefined;
  /** The IDs of the writes that a batch, block, snapshot or merged state contains. */
  readonly contains?: readonly string[] | undefined;
  readonly state: CopyState;
  /** Set for a server's own variable, such as a clock. It is never discarded, and servers may differ in it. */
  readonly isVariable?: boolean;
  /** Set for a log entry that only fills its place, such as a new leader’s no-op. It is drawn as a sliver. */
  readonly isNoOp?: boolean | undefined;
  /** By its epoch or by its value, as in the figure. */
  readonly colour: FigureColour;
}

/** A whole log or chain, of which `Holdings.copies` lists only the end. */
export interface HeldLog {
  readonly name?: string | undefined;
  readonly length: number;
  /** The number of indices up to `length` that have no entry. */
  readonly holes?: number;
  /** The number of entries at its end that wait in a queue, and may still change places. */
  readonly queued?: number;
  /** Returns the copy at an index, counted from 1; undefined for a hole. */
  readonly copyAt: (index: number) => Copy | undefined;
}

/** A physical clock or a lock, which the stage draws beside its server. */
export type Instrument =
  | {
      readonly kind: 'clock';
      /** Returns the time that the server tells at a reading of its hardware clock. */
      readonly read: (hardwareMicros: Micros) => Micros;
      readonly uncertaintyMicros: Micros;
      /** The true time at the start of the run, if this clock defines it. */
      readonly originMicros?: Micros;
    }
  /** A lock that the server holds or is waiting for. */
  | { readonly kind: 'lock'; readonly isHeld: boolean };

/** Everything that the stage shows of one server's data. */
export interface Holdings {
  readonly copies: readonly Copy[];
  /** The places that have a slot even while they are empty, apart from keys. */
  readonly places: readonly Place[];
  /** Returns whether a key has a slot here even while it is empty. Absent if the server stores no keys. */
  readonly ownsKey?: ((key: string) => boolean) | undefined;
  /** Set if the server should get every message that has a slot elsewhere. With none anywhere, it shows one empty slot. */
  readonly ownsEverySlot?: boolean;
  /** The slots that matter most, in order. Among the others, the latest comes first. */
  readonly slotOrder?: readonly string[];
  /** The number of slots, from the most important, that a row shortens instead of leaving them out. */
  readonly keptSlots?: number;
  readonly logs?: readonly HeldLog[] | undefined;
  /** Set if the description's `log` only lists these copies again, so that tables leave it out. */
  readonly replacesLog?: boolean;
  /** Replaces the description's role on the stage, and is always written: `Wants B`. */
  readonly role?: string | undefined;
  readonly instrument?: Instrument | undefined;
}
