import type { NodeId } from '../../../../sim/data/identifiers.ts';
import type { EventRecord } from '../../../../sim/run/record.ts';
import { invariant } from '../../../../sim/scenario/errors.ts';

/** The pseudo-host of interventions and lost messages. */
export const SHIVIZ_WORLD_HOST = 'world';

/** Returns an event's ShiViz host. Interventions belong to the world host. */
export const shivizHostOf = ({ kind, node }: Pick<EventRecord, 'kind' | 'node'>): string =>
  kind === 'intervention' || kind === 'lost' || node === null ? SHIVIZ_WORLD_HOST : node;

/**
 * For each host in order, the number of its events that happened before an event, including the
 * event itself (Mattern 1989, §5).
 */
export type VectorClock = Int32Array;

/** The number of clocks per array, so that a long run allocates incrementally. */
const CLOCKS_A_BLOCK = 4_096;

/** The vector clocks of a run's events, which are added in order, from the first one on. */
export class VectorClocks {
  /** All hosts. */
  readonly hosts: readonly string[];
  readonly #columns: ReadonlyMap<string, number>;
  readonly #latest: (VectorClock | undefined)[];
  readonly #blocks: Int32Array[] = [];
  #count = 0;

  constructor(hosts: readonly string[]) {
    this.hosts = hosts;
    this.#columns = new Map(hosts.map((host, column) => [host, column]));
    this.#latest = hosts.map(() => undefined);
  }

  /**
   * Returns the next event's clock, which follows its host's previous event and its cause on any
   * host.
   */
  add(record: Pick<EventRecord, 'kind' | 'node' | 'cause'>): VectorClock {
    const column = this.#columns.get(shivizHostOf(record));
    invariant(
      column !== undefined,
      `An event happened at ${shivizHostOf(record)}, which is not a host.`,
    );
    if (this.#count % CLOCKS_A_BLOCK === 0) {
      this.#blocks.push(new Int32Array(CLOCKS_A_BLOCK * this.hosts.length));
    }
    const before = this.#latest[column];
    const cause = record.cause < 0 ? undefined : this.#at(record.cause);
    const clock = this.#at(this.#count);
    this.#count += 1;
    for (let place = 0; place < clock.length; place++) {
      clock[place] = Math.max(before?.[place] ?? 0, cause?.[place] ?? 0);
    }
    clock[column] = (before?.[column] ?? 0) + 1;
    this.#latest[column] = clock;
    return clock;
  }

  #at(event: number): VectorClock {
    const block = this.#blocks[Math.floor(event / CLOCKS_A_BLOCK)];
    invariant(block !== undefined, `There is no clock of event ${event} yet.`);
    const start = (event % CLOCKS_A_BLOCK) * this.hosts.length;
    return block.subarray(start, start + this.hosts.length);
  }
}

/**
 * The regular expression with which ShiViz parses the log: an event's line, then its host and
 * clock.
 */
export const SHIVIZ_PARSING_EXPRESSION =
  '(?<time>\\S*) s: (?<event>.*)\\n(?<host>\\S*) (?<clock>\\{.*\\})';

const seconds = (micros: number): string => (micros / 1_000_000).toFixed(6);

const clockText = (clock: VectorClock, hosts: readonly string[]): string => {
  const counts: string[] = [];
  hosts.forEach((host, column) => {
    const count = clock[column] ?? 0;
    if (count > 0) counts.push(`"${host}":${count}`);
  });
  return `{${counts.join(', ')}}`;
};

/**
 * Generates a ShiViz log: the parsing expression, an empty execution delimiter, then two lines per event.
 * `tell` describes an event; `nodes` lists every node that ever existed.
 */
export function* shivizLog(
  records: Iterable<EventRecord>,
  nodes: readonly NodeId[],
  tell: (record: EventRecord) => string,
): Generator<string, void> {
  const clocks = new VectorClocks([...nodes, SHIVIZ_WORLD_HOST]);
  yield `${SHIVIZ_PARSING_EXPRESSION}\n\n`;
  for (const record of records) {
    const told = tell(record).replaceAll(/\s+/g, ' ');
    const clock = clockText(clocks.add(record), clocks.hosts);
    yield `${seconds(record.atMicros)} s: ${told}\n${shivizHostOf(record)} ${clock}\n`;
  }
}
