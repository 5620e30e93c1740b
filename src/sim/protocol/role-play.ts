import type { Deviation } from '../changes/choice.ts';
import type { NodeId } from '../data/identifiers.ts';
import type { NodeState } from '../run/record.ts';

/** Something that a server could do with an input. */
export interface DecisionOption extends Deviation {
  /** An imperative that can follow "You": `Deny the vote`. */
  readonly label: string;
  /** Its label in an earlier release, under which students' choices are stored. */
  readonly formerLabel?: string;
  /** How this choice leads to its result. The option that the handler takes has the decision's `reason` instead. */
  readonly feedback?: string;
  /**
   * The events to tell, in order: a server and a note's ID, as in `n3 elected`, a client and `invoke` or `complete`, or
   * the user's server and `again`, for a step that repeats the choice. A result plays at least until the last one.
   */
  readonly cues?: readonly string[];
  /** The cue at which the algorithm undoes this choice, which the account then says. */
  readonly reversedAt?: string;
  /** The ID of the property to report, if it violates several and the first is not the lesson. */
  readonly shows?: string;
  /** Whether the quorums explain its harm, as two majorities do. Otherwise a harm is drawn without them. */
  readonly showsQuorums?: boolean;
}

/** One step that the user takes in a server's place. The correct option is the one that does what the handler does. */
export interface Decision {
  /** Names the situation, without hinting at the answer. */
  readonly title: string;
  /** Settings and actions that replace those of the role play. */
  readonly story?: string;
  /** The server, the type of its message or timer or else `restart`, and the earliest time. */
  readonly at: readonly [server: NodeId, input: string, fromMillis: number];
  /** What the server has seen since the previous decision. The first one introduces the cluster. */
  readonly recap: string;
  /** What the cluster must guarantee. A choice that defeats it is wrong, whereas a safe refusal or wait has a cost. */
  readonly goal: string;
  /** The input and the question, using only what the server knows. */
  readonly scene: string;
  /** The variables of the listing that a small screen must show. */
  readonly variables?: readonly string[];
  readonly options: readonly DecisionOption[];
  /** Whether the paper leaves the choice to the server. Every safe option is then correct, and none is counted. */
  readonly isFreeChoice?: boolean;
  /** Why the algorithm decides as it does. */
  readonly reason: string;
  /**
   * Story lines to try against a choice, in place of the story's later actions. They may change a past that the server
   * has not seen. Their caption says what had happened out of its sight.
   */
  readonly against?: readonly string[];
}

/** A run in which the user takes a server's decisions. */
export interface RolePlay {
  /** Settings and actions in the story language. */
  readonly story: string;
  readonly decisions: readonly Decision[];
  /** By the name of a message's field that wraps a value in a record: formats the words that follow the value's chip. */
  readonly fieldDetails?: Readonly<Record<string, (record: never) => string>>;
  /** Says what the servers still wait for when no message or timer is left, or returns null. */
  readonly describeStall?: (servers: readonly NodeState[]) => {
    readonly heading: string;
    readonly text: string;
    readonly waiting: readonly NodeId[];
  } | null;
}
