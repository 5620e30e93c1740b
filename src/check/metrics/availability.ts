import type { Operation } from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { ServiceEvent } from './service-events.ts';

/** A period of virtual time. */
export interface TimeInterval {
  readonly fromMicros: Micros;
  readonly untilMicros: Micros;
}

/** The periods in which one client had no service. */
export interface ClientUnavailability {
  readonly client: NodeId;
  readonly micros: Micros;
  /** In time order, and never adjacent. */
  readonly spells: readonly TimeInterval[];
}

/** The periods without service, per client and in total. */
export interface Unavailability {
  /** Every client that started an operation, sorted by ID. */
  readonly clients: readonly ClientUnavailability[];
  /** The total time during which at least one of these clients had no service. */
  readonly someMicros: Micros;
  /** The total time during which none of them had service. */
  readonly allMicros: Micros;
}

/** Tracks one client's waiting periods, which may span several operations. */
class Waiting {
  readonly #spells: TimeInterval[] = [];
  /** The periods since the last success in which an operation was pending. */
  #waits: TimeInterval[] = [];
  #openSince: Micros | null = null;
  #wasLetDown = false;
  /** Whether the pending operation is excluded from the measurement. */
  #isOther = false;
  readonly #overdueMicros: Micros;

  constructor(overdueMicros: Micros) {
    this.#overdueMicros = overdueMicros;
  }

  #isOverdue(atMicros: Micros): boolean {
    return this.#openSince !== null && atMicros - this.#openSince > this.#overdueMicros;
  }

  invoke(atMicros: Micros, isOther: boolean): void {
    this.#isOther = isOther;
    if (!isOther) this.#openSince = atMicros;
  }

  /** A timeout, a refusal, or a redirect without a target. */
  letDown(): void {
    if (this.#openSince !== null) this.#wasLetDown = true;
  }

  close(atMicros: Micros): void {
    if (this.#openSince === null) return;
    if (this.#isOverdue(atMicros)) this.letDown();
    this.#waits.push({ fromMicros: this.#openSince, untilMicros: atMicros });
    this.#openSince = null;
  }

  /** Records the end of the pending operation. */
  complete(atMicros: Micros, isOk: boolean): void {
    if (this.#isOther) {
      this.#isOther = false;
      return;
    }
    if (!isOk) this.letDown();
    this.close(atMicros);
    if (isOk) this.succeed();
  }

  succeed(): void {
    if (this.#wasLetDown) this.#spells.push(...this.#waits);
    this.#waits = [];
    this.#wasLetDown = false;
  }

  /** Returns the periods without service, assuming no further events up to a time. */
  spellsUntil(micros: Micros): readonly TimeInterval[] {
    if (!this.#wasLetDown && !this.#isOverdue(micros)) return this.#spells;
    const open =
      this.#openSince === null ? [] : [{ fromMicros: this.#openSince, untilMicros: micros }];
    return [...this.#spells, ...this.#waits, ...open];
  }
}

const lengthOf = (spells: readonly TimeInterval[]): Micros =>
  spells.reduce((total, { fromMicros, untilMicros }) => total + untilMicros - fromMicros, 0);

/** Sorts periods by time and merges adjacent ones. */
const joined = (spells: readonly TimeInterval[]): readonly TimeInterval[] => {
  const result: TimeInterval[] = [];
  for (const spell of [...spells].sort((one, other) => one.fromMicros - other.fromMicros)) {
    const last = result.at(-1);
    if (last === undefined || last.untilMicros < spell.fromMicros) {
      result.push(spell);
    } else if (last.untilMicros < spell.untilMicros) {
      result[result.length - 1] = {
        fromMicros: last.fromMicros,
        untilMicros: spell.untilMicros,
      };
    }
  }
  return result;
};

/** Intersects two sorted lists of non-overlapping periods. */
const common = (
  one: readonly TimeInterval[],
  other: readonly TimeInterval[],
): readonly TimeInterval[] =>
  one.flatMap((spell) =>
    other.flatMap((second) => {
      const fromMicros = Math.max(spell.fromMicros, second.fromMicros);
      const untilMicros = Math.min(spell.untilMicros, second.untilMicros);
      return fromMicros < untilMicros ? [{ fromMicros, untilMicros }] : [];
    }),
  );

/**
 * Measures client unavailability from events in chronological order. A client's waiting time between
 * two successes (or until the run ends) counts if an attempt timed out, was overdue or refused, could not be
 * redirected or was abandoned in that period. Ordinary latency, idle time and time after the client
 * crashes do not count.
 */
export class ServiceLog {
  readonly #waits = new Map<NodeId, Waiting>();
  readonly #counts: (operation: Operation) => boolean;
  readonly #overdueMicros: Micros;

  /** Only operations that satisfy `counts` are measured. */
  constructor(
    counts: (operation: Operation) => boolean = () => true,
    overdueMicros: Micros = Number.POSITIVE_INFINITY,
  ) {
    this.#overdueMicros = overdueMicros;
    this.#counts = counts;
  }

  observe(event: ServiceEvent): void {
    const { node, atMicros } = event;
    const known = this.#waits.get(node);
    switch (event.kind) {
      case 'letDown':
        known?.letDown();
        return;
      case 'crashed':
        known?.close(atMicros);
        known?.succeed();
        return;
      case 'served':
      case 'notServed':
        known?.complete(atMicros, event.kind === 'served');
        return;
      case 'invoked': {
        const waiting = known ?? new Waiting(this.#overdueMicros);
        this.#waits.set(node, waiting);
        waiting.invoke(atMicros, !this.#counts(event.operation));
      }
    }
  }

  /** Returns the unavailability up to a time after all recorded events. */
  until(micros: Micros): Unavailability {
    const clients = [...this.#waits]
      .sort(([one], [other]) => Number(one.slice(1)) - Number(other.slice(1)))
      .map(([client, waiting]) => {
        const spells = joined(waiting.spellsUntil(micros));
        return { client, micros: lengthOf(spells), spells };
      });
    const [first, ...others] = clients.map(({ spells }) => spells);
    return {
      clients,
      someMicros: lengthOf(joined(clients.flatMap(({ spells }) => spells))),
      allMicros: lengthOf(others.reduce(common, first ?? [])),
    };
  }
}
