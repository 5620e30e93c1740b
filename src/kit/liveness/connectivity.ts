import { Cluster } from '../../sim/cluster.ts';
import type { NodeId } from '../../sim/identifiers.ts';
import type { DiskSettings, Intervention, LinkSettings } from '../../sim/intervention.ts';
import type { MonitorSetup } from '../../sim/protocol.ts';
import type { EventRecord } from '../../sim/record.ts';
import { defaultDiskMicros, defaultLinkSettings, latencyByRegion } from '../../sim/scenario.ts';
import type { Micros } from '../../sim/time.ts';
import { stretchOf } from './drift.ts';

/** Liveness deadlines do not apply if more than this fraction of messages is lost or delayed. */
const MAX_LOST = 0.2;

/** An unbounded latency almost never exceeds this multiple of its mean. */
const TAIL = 10;

const slowest = ({ latencyMicros: [least, most], spread }: LinkSettings): Micros =>
  spread === undefined || spread === 'even' ? most : least + TAIL * (most - least);

/**
 * The partitions in which a protocol makes progress. `symmetric` excludes one-way links. `complete` also
 * excludes partial partitions, in which two disconnected servers both reach a third.
 */
export type ToleratedPartitions = 'any' | 'symmetric' | 'complete';

const linkName = (from: NodeId, to: NodeId): string => `${from}>${to}`;

/**
 * Tracks which running servers are connected in both directions. While the cluster violates the
 * protocol's timing or partition assumptions, no server counts as connected.
 */
export class Connectivity {
  readonly #cluster: Cluster;
  readonly #patienceMicros: Micros;
  readonly #partitions: ToleratedPartitions;
  readonly #jitterMicros: Micros;
  readonly #links = new Map<string, LinkSettings>();
  readonly #disks = new Map<NodeId, DiskSettings>();
  readonly #traitors = new Set<NodeId>();
  readonly #clocksOff = new Set<NodeId>();
  #stretch = 1;
  #isHeld = false;
  #meetsAssumptions = true;

  /** `patienceMicros` is the longest allowed round trip, including disk writes at both ends. */
  constructor(
    { conditions = {}, nodes }: MonitorSetup,
    patienceMicros: Micros,
    partitions: ToleratedPartitions = 'any',
  ) {
    const { diskMicros, diskSettings, jitterMicros, network, regions } = conditions;
    this.#cluster = new Cluster(nodes);
    this.#patienceMicros = patienceMicros;
    this.#partitions = partitions;
    this.#jitterMicros = jitterMicros?.[1] ?? 0;
    const all = { ...defaultLinkSettings, ...network };
    for (const node of nodes) {
      this.#disks.set(node, {
        latencyMicros: diskMicros ?? defaultDiskMicros,
        failure: 0,
        queue: false,
        ...diskSettings?.[node],
      });
      for (const other of nodes) {
        const latencyMicros = regions && latencyByRegion(regions, node, other);
        this.#links.set(linkName(node, other), latencyMicros ? { ...all, latencyMicros } : all);
      }
    }
  }

  /** The factor by which the largest small clock drift so far stretches deadlines. */
  get stretch(): number {
    return this.#stretch;
  }

  /** Processes an event. Returns whether connectivity may have changed. */
  observe(record: EventRecord): boolean {
    const isAbout =
      record.kind === 'intervention' && this.#isAboutConditions(record.entry.intervention);
    if (!this.#cluster.observe(record) && !isAbout) return false;
    const running = this.#cluster.servers.filter((node) => this.#runs(node));
    this.#meetsAssumptions =
      this.#toleratesCuts(running) &&
      running.every(
        (from) =>
          !this.#clocksOff.has(from) &&
          running.every((to) => to === from || this.#isInTime(from, to)),
      );
    return true;
  }

  /** The servers that a server reaches, itself first. Empty if it is not working or no message arrives. */
  reachedBy(node: NodeId): readonly NodeId[] {
    if (this.#isHeld || !this.#runs(node) || this.#stepMicros(node) > this.#patienceMicros)
      return [];
    if (!this.#meetsAssumptions) return [node];
    const others = this.#cluster.servers.filter(
      (other) => other !== node && this.#runs(other) && this.#cluster.reaches(node, other),
    );
    return [node, ...others];
  }

  /** Whether the running servers among these have a one-way link or a partial partition. */
  hasPartialPartition(nodes: readonly NodeId[]): boolean {
    return !this.tolerates('complete', nodes);
  }

  /** Whether the cuts between the running servers among these are of a tolerated kind. */
  tolerates(partitions: ToleratedPartitions, nodes: readonly NodeId[]): boolean {
    return this.#toleratesCuts(
      nodes.filter((node) => this.#runs(node)),
      partitions,
    );
  }

  #toleratesCuts(running: readonly NodeId[], partitions = this.#partitions): boolean {
    if (partitions === 'any') return true;
    const isOpen = (from: NodeId, to: NodeId): boolean => !this.#cluster.isCut(from, to);
    const isTolerated = (a: NodeId, b: NodeId): boolean =>
      !isOpen(b, a) &&
      (partitions === 'symmetric' || !running.some((via) => isOpen(a, via) && isOpen(via, b)));
    return running.every((a) => running.every((b) => isOpen(a, b) || isTolerated(a, b)));
  }

  #runs(node: NodeId): boolean {
    return this.#cluster.statusOf(node) === 'up' && !this.#traitors.has(node);
  }

  /** Returns the longest local delay of one step at a server. */
  #stepMicros(node: NodeId): Micros {
    const disk = this.#disks.get(node);
    // A disk that queues its writes can fall arbitrarily far behind.
    if (disk?.queue) return Number.POSITIVE_INFINITY;
    return (disk?.latencyMicros[1] ?? 0) + this.#jitterMicros;
  }

  /** Whether a link is cut, or else fast and reliable enough for deadlines to apply. */
  #isInTime(from: NodeId, to: NodeId): boolean {
    const link = this.#links.get(linkName(from, to));
    if (link === undefined || this.#cluster.isCut(from, to)) return true;
    const takes = 2 * slowest(link) + this.#stepMicros(from) + this.#stepMicros(to);
    return takes <= this.#patienceMicros && link.loss + link.reordering <= MAX_LOST;
  }

  /** Applies an intervention that affects timing or reliability. Returns false for other kinds. */
  #isAboutConditions(action: Intervention): boolean {
    switch (action.kind) {
      case 'hold':
      case 'release':
        this.#isHeld = action.kind === 'hold';
        return true;
      case 'betray':
        if (action.behaviour === null) this.#traitors.delete(action.node);
        else this.#traitors.add(action.node);
        return true;
      case 'setClock': {
        const stretch = stretchOf(action.rate);
        if (stretch === null) this.#clocksOff.add(action.node);
        else this.#clocksOff.delete(action.node);
        this.#stretch = Math.max(this.#stretch, stretch ?? 1);
        return true;
      }
      case 'setDisk': {
        const disk = this.#disks.get(action.node);
        if (disk !== undefined) this.#disks.set(action.node, { ...disk, ...action.settings });
        return true;
      }
      case 'setLink':
        for (const from of action.from === undefined ? this.#cluster.servers : [action.from]) {
          for (const to of action.to === undefined ? this.#cluster.servers : [action.to]) {
            const link = this.#links.get(linkName(from, to));
            if (link) this.#links.set(linkName(from, to), { ...link, ...action.settings });
          }
        }
        return true;
      default:
        return false;
    }
  }
}
