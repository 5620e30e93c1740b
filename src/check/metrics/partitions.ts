import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import { Cluster } from '../../sim/run/cluster.ts';
import type { EventRecord } from '../../sim/run/record.ts';

/** A connected component of servers. */
export interface ConnectedServers {
  readonly servers: readonly NodeId[];
  /** The number of running servers. */
  readonly live: number;
}

/** A period with the same running servers and connectivity. It lasts until the next one. */
export interface Partition {
  /** The event that started it. */
  readonly fromEvent: number;
  readonly fromMicros: Micros;
  /** A fully connected cluster has one side. */
  readonly sides: readonly ConnectedServers[];
  /** The number of members, running or not. */
  readonly total: number;
}

/** Lists the links of a topology among some servers, or returns null for a full mesh. */
export type LinksAmong = (
  servers: readonly NodeId[],
) => readonly (readonly [NodeId, NodeId])[] | null;

/**
 * Returns the groups of servers connected by links that are open in at least one direction. Takes
 * time linear in the number of servers and disconnected pairs.
 */
export const sidesOf = (cluster: Cluster, linksAmong?: LinksAmong): readonly ConnectedServers[] => {
  const sideOf = new Map<NodeId, number>();
  let apart = cluster.servers.filter((server) => cluster.statusOf(server) !== 'removed');
  const servers = apart;
  const links = cluster.hasCuts ? linksAmong?.(servers) : null;
  const linked = links && new Set(links.flatMap(([one, other]) => [one + other, other + one]));
  let count = 0;
  for (const first of servers) {
    if (sideOf.has(first)) continue;
    const reached = [first];
    apart = apart.filter((server) => server !== first);
    for (const server of reached) {
      sideOf.set(server, count);
      const left: NodeId[] = [];
      for (const other of apart) {
        const isApart =
          linked?.has(server + other) === false ||
          (cluster.isCut(server, other) && cluster.isCut(other, server));
        (isApart ? left : reached).push(other);
      }
      apart = left;
    }
    count += 1;
  }
  const members = Array.from({ length: count }, (): NodeId[] => []);
  for (const server of servers) members[sideOf.get(server) ?? 0]?.push(server);
  return members.map((side) => ({
    servers: side,
    live: side.filter((server) => cluster.statusOf(server) === 'up').length,
  }));
};

const areSame = (
  sides: readonly ConnectedServers[],
  others: readonly ConnectedServers[],
): boolean =>
  sides.length === others.length &&
  sides.every(({ live, servers }, place) => {
    const other = others[place];
    return (
      other?.live === live &&
      other.servers.length === servers.length &&
      servers.every((server, number) => server === other.servers[number])
    );
  });

/** A checkpoint of the partition tracker, used for rewinding. */
export interface PartitionsMark {
  readonly cluster: Cluster;
  readonly count: number;
  /** The last partition at the time. A later event of the same instant may have replaced it. */
  readonly last: Partition | undefined;
}

/** Tracks the network partitions of a run event by event. */
export class Partitions {
  #cluster: Cluster;
  /**
   * A snapshot of the cluster for checkpoints; null if the cluster has changed since it was taken.
   */
  #copy: Cluster | null = null;
  readonly #list: Partition[] = [];
  readonly #linksAmong: LinksAmong | undefined;

  /** `servers` are the initial servers. */
  constructor(servers: readonly NodeId[], linksAmong?: LinksAmong) {
    this.#linksAmong = linksAmong;
    this.#cluster = new Cluster(servers);
  }

  /** The partitions in time order. */
  get list(): readonly Partition[] {
    return this.#list;
  }

  /** The cluster after the events observed so far. */
  get cluster(): Cluster {
    return this.#cluster;
  }

  /** Processes an event. Returns whether any server or link changed. */
  observe(record: EventRecord): boolean {
    if (!this.#cluster.observe(record)) return false;
    this.#copy = null;
    const sides = sidesOf(this.#cluster, this.#linksAmong);
    const total = this.#cluster.size;
    const before = this.#list.at(-1);
    if (before?.total === total && areSame(before.sides, sides)) return true;
    const partition = { fromEvent: record.index, fromMicros: record.atMicros, sides, total };
    // Changes at the same instant, such as several cuts, count as one partition.
    if (before?.fromMicros === record.atMicros) this.#list[this.#list.length - 1] = partition;
    else this.#list.push(partition);
    return true;
  }

  /** Returns a checkpoint. Checkpoints share their snapshot if nothing changed between them. */
  mark(): PartitionsMark {
    this.#copy ??= this.#cluster.copy();
    return { cluster: this.#copy, count: this.#list.length, last: this.#list.at(-1) };
  }

  /** Rewinds to a checkpoint of this tracker. */
  rewindTo({ cluster, count, last }: PartitionsMark): void {
    this.#cluster = cluster.copy();
    this.#copy = cluster;
    this.#list.length = count;
    if (last !== undefined) this.#list[count - 1] = last;
  }
}
