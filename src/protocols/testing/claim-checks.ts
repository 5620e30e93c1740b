import type { OperationRecord } from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { MessageInFlight } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Truths } from './check-sentence.ts';
import type { StepEvent, Typed } from './step-event.ts';

/** A displayed claim, and the run that the user sees at its stop. */
export interface ShownClaim<Server> {
  readonly text: string;
  readonly nodes: readonly NodeId[];
  /** A conclusion's value, or a phase's subject. */
  readonly value: string | number | null;
  /** The request of a fate. */
  readonly request: OperationRecord | undefined;
  readonly run: Run;
  /** The time of the claim's stop. During Play, the run may have moved on. */
  readonly toldAtMicros: Micros;
  /** How many times longer the run's timeouts are than usual. `later` applies it. */
  readonly scale: number;
  /** All servers, and those that are running. */
  readonly servers: readonly NodeId[];
  readonly running: readonly NodeId[];
  state(id: NodeId): Server;
  /** Whether the claim names a server, and all that it names pass a test. */
  each(test: (state: Server, id: NodeId) => boolean): boolean;
  /** Whether a server has sent one of these types of message since the last action. */
  sent(from: NodeId, ...types: readonly string[]): boolean;
  /** Returns the messages of a type that a server has ever received. */
  received(to: NodeId, type: string): readonly MessageInFlight[];
  /** Returns the running servers whose replica holds a value. */
  holders(key: string, value: string): readonly NodeId[];
  /** Returns a server's state after this much more time without any action. */
  later(id: NodeId, micros: number): Server;
}

type Checks<Server> = Readonly<Record<string, (claim: ShownClaim<Server>) => boolean>>;

/** A protocol's `testing/claims.testing.ts` exports these as `checks`. They import nothing from `teaching`. */
export interface ClaimChecks<Server> {
  /** By the phase's ID. */
  readonly stops: Checks<Server>;
  /** By the `kind` of a fate, condition or answer. */
  readonly endings: Checks<Server>;
}

/** Derives from the run what the sentence of each kind of fate or condition must state. */
export type EndingFacts<Server> = Readonly<Record<string, (claim: ShownClaim<Server>) => Truths>>;

/** The checks of a protocol whose sentences expose their facts. */
export interface SentenceChecks<Server, Message extends Typed>
  extends Pick<ClaimChecks<Server>, 'endings'> {
  /** By the phase's ID, derives what its sentence must state from one server's event. `events` are all of the stop's. */
  readonly steps: Readonly<
    Record<
      string,
      (
        event: StepEvent<Server, Message>,
        claim: ShownClaim<Server> & { readonly events: readonly StepEvent<Server, Message>[] },
      ) => Truths
    >
  >;
  /** A kind without an entry may state only the `client` and the `write` of its request. */
  readonly endingFacts: EndingFacts<Server>;
  /** By the kind of an experiment's answer. */
  readonly answerFacts: EndingFacts<Server>;
}

/** Returns the running servers whose state passes a test. */
export const runningWhere = <Server>(
  { running, state }: ShownClaim<Server>,
  test: (server: Server, id: NodeId) => boolean,
): readonly NodeId[] => running.filter((id) => test(state(id), id));

/** Returns the running servers that a server can exchange messages with, including itself. */
export const connectedTo = (
  { run: { world }, running }: ShownClaim<unknown>,
  from: NodeId,
): readonly NodeId[] =>
  running.filter(
    (id) => id === from || !(world.isHolding || world.isCut(from, id) || world.isCut(id, from)),
  );
