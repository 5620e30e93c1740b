import type { NodeId } from '../../sim/data/identifiers.ts';
import { memoizeLast } from '../../sim/data/memoize.ts';
import { none } from '../../sim/data/none.ts';
import type { AnyEffect } from '../../sim/machine/effect.ts';
import { effectsByKind } from '../../sim/machine/effects-by-kind.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import {
  allFacts,
  cachedReader,
  concatenate,
  type FactReader,
  type FactReading,
  type FactSources,
  sharedInRun,
  withMemory,
} from './fact-reading.ts';

/** The facts of one step, and the number of completed disk writes after which they are stable. */
interface Pending<Fact> {
  readonly facts: readonly Fact[];
  writes: number;
}

/** Marks facts that are only in memory until a message reveals them. */
const UNTIL_SENT = Number.POSITIVE_INFINITY;

/** Dequeues the facts that are stable after a number of writes, in FIFO order. */
const takeStable = <Fact>(pending: Pending<Fact>[], ended: number): readonly Fact[] => {
  let stable: readonly Fact[] = none;
  while (pending.length > 0 && (pending[0] as Pending<Fact>).writes <= ended)
    stable = concatenate(stable, pending.shift()?.facts ?? none);
  return stable;
};

const isSentAtOnce = (effect: AnyEffect): boolean =>
  effect.kind === 'send' && effect.waits === false;

type StepOutput = Pick<EventRecord, 'effects' | 'sent'>;

/** Holds a node's decisions and conclusions while a crash could still undo them. */
class UnstableFacts<Fact> {
  readonly #hasInstantDisk: boolean;
  readonly #hasIndependentConclusions: boolean;
  readonly #decided: Pending<Fact>[] = [];
  readonly #concluded: Pending<Fact>[] = [];
  /** The numbers of disk writes started and completed. */
  #begun = 0;
  #ended = 0;
  /** Whether some facts exist only in memory. */
  #hasUnsentFacts = false;

  readonly #isFinal: ((fact: Fact, stored: never) => boolean) | undefined;
  /** The contents of the last completed write and of those still in progress. The last one is write `#begun`. */
  readonly #contents: unknown[] = [];

  constructor(
    hasInstantDisk: boolean,
    isFinal?: (fact: Fact, stored: never) => boolean,
    hasIndependentConclusions = false,
  ) {
    this.#hasIndependentConclusions = hasIndependentConclusions;
    this.#isFinal = isFinal;
    this.#hasInstantDisk = hasInstantDisk;
  }

  /** Processes a step and returns the facts that have become stable, in order. */
  take(decided: readonly Fact[], concluded: readonly Fact[], record: StepOutput): readonly Fact[] {
    const { firstTold, stores } = effectsByKind(record.effects);
    // The common case: the step stores nothing and reveals any decision at once.
    const countsAtOnce = stores === 0 && (decided.length === 0 || firstTold !== null);
    if (countsAtOnce && this.#isAtRest) return concatenate(decided, concluded);
    this.add(decided, concluded, record);
    return this.#settle();
  }

  /** The pending facts, and whether each waits for a message to leave. */
  get waiting(): readonly unknown[] {
    return this.#decided.map(({ facts, writes }) => [facts, writes === UNTIL_SENT]);
  }

  /** Whether no disk write or fact is pending. */
  get #isAtRest(): boolean {
    return (
      this.#ended === this.#begun && this.#decided.length === 0 && this.#concluded.length === 0
    );
  }

  /** Records a step's facts, disk writes and messages. */
  add(decided: readonly Fact[], concluded: readonly Fact[], { effects, sent }: StepOutput): void {
    const { firstTold, isAhead, stores, storesBefore } = effectsByKind(effects);
    // If a step writes more than once, any of its facts may depend on the last write.
    const writes = this.#begun + stores;
    if (stores > 0 && this.#isFinal !== undefined) this.#trackWrites(effects);
    if (concluded.length > 0) this.#concluded.push({ facts: concluded, writes });
    if (decided.length > 0) {
      this.#decided.push({ facts: decided, writes: stores > 0 ? writes : UNTIL_SENT });
      if (stores === 0) this.#hasUnsentFacts = true;
    }
    if (firstTold !== null) {
      const before = this.#begun + storesBefore;
      // A sent message has waited for all earlier writes, unless it bypasses the disk.
      if (sent.length > 0 && !isAhead) this.#ended = before;
      this.#tell(isSentAtOnce(firstTold) ? 0 : before);
    }
    this.#begun = writes;
    if (this.#hasInstantDisk) this.#ended = writes;
  }

  /** Records that an output reveals all facts in memory once a number of writes complete. */
  #tell(writes: number): void {
    if (!this.#hasUnsentFacts) return;
    for (const each of this.#decided) if (each.writes === UNTIL_SENT) each.writes = writes;
    this.#hasUnsentFacts = false;
  }

  endWrite(): readonly Fact[] {
    this.#ended = Math.min(this.#ended + 1, this.#begun);
    return this.#settle();
  }

  #trackWrites(effects: readonly AnyEffect[]): void {
    while (this.#contents.length > this.#begun - this.#ended + 1) this.#contents.shift();
    for (const effect of effects)
      if (effect.kind === 'persist') this.#contents.push(effect.durable);
  }

  #settle(): readonly Fact[] {
    for (const pending of this.#concluded) {
      const stored = (this.#contents.at(this.#ended - this.#begun - 1) ?? {}) as never; // the durable fields of the node's state
      if (pending.facts.every((fact) => this.#isFinal?.(fact, stored))) pending.writes = 0;
      else if (!this.#hasIndependentConclusions) break;
    }
    if (this.#hasIndependentConclusions) this.#concluded.sort((a, b) => a.writes - b.writes);
    return concatenate(
      takeStable(this.#decided, this.#ended),
      takeStable(this.#concluded, this.#ended),
    );
  }
}

/**
 * Reads the facts that no crash can undo. A node's decisions become stable, in order, once they are on
 * disk or a later message has left the node. A fact may be reported more than once.
 */
export const stableFacts = <Known, Fact>(sources: FactSources<Known, Fact>): FactReading<Fact> => {
  const factsOfEvent = cachedReader(sources);
  // With instant disks, only decisions can be held back.
  const about = {
    possibleFacts: allFacts(factsOfEvent),
    holdsBack: (record: EventRecord) => factsOfEvent(record).decided,
  };
  return sharedInRun(about, ({ hasInstantDisks = false }): FactReader<Fact> => {
    const unstable = new Map<NodeId, UnstableFacts<Fact>>();
    const memory = () => {
      const waiting = [...unstable].map(([node, held]) => [node, held.waiting] as const);
      return new Map(waiting.filter(([, facts]) => facts.length > 0));
    };
    const read = (record: EventRecord): readonly Fact[] => {
      const { concluded, decided, server, revealed } = factsOfEvent(record);
      const { kind } = record;
      if (server === null) {
        if (kind === 'intervention' && record.entry.intervention.kind === 'kill')
          unstable.delete(record.entry.intervention.node);
        return revealed;
      }
      let held = unstable.get(server);
      if (held === undefined) {
        held = new UnstableFacts(
          hasInstantDisks,
          sources.isFinal,
          sources.hasIndependentConclusions,
        );
        unstable.set(server, held);
      }
      if (kind === 'start') {
        held.add(none, none, record);
        return concatenate(decided, concluded);
      }
      const stable = kind === 'diskDone' ? held.endWrite() : held.take(decided, concluded, record);
      return concatenate(stable, revealed);
    };
    return withMemory(memory, memoizeLast(read));
  });
};
