import { Reachability } from '../../../kit/liveness/reachability.ts';
import { majorityOf } from '../../../kit/replica/quorum.ts';
import { isServerId, type NodeId } from '../../../sim/data/identifiers.ts';
import { type Micros, milliseconds } from '../../../sim/data/time.ts';
import type { MonitorSetup } from '../../../sim/protocol/monitor.ts';
import type { EventRecord } from '../../../sim/run/record.ts';
import { degradationAfter, isLinkReset } from '../../../sim/scenario/degradation.ts';
import type {
  Degradation,
  Intervention,
  LinkSettings,
} from '../../../sim/scenario/intervention.ts';
import { defaultLinkSettings } from '../../../sim/scenario/scenario.ts';

/** The tasks' deadlines assume that a message takes at most this long, and a disk write at most a fifth of it. */
const TIMELY_MICROS = milliseconds(25);

/** A setting under which no deadline runs. */
interface Disturbance {
  /** It matters only while these nodes run. */
  readonly nodes: readonly NodeId[];
  /** How long a message or disk write that began under it can take. */
  readonly lingersMicros: Micros;
}

/**
 * Tracks since when a run has been calm: no fault began or ended, no message was lost by chance or arrived
 * late, and links, disks and clocks had their usual speed. Servers may be down and links may be cut.
 */
export class Calm {
  readonly #reach: Reachability;
  readonly #servers: readonly NodeId[];
  readonly #disturbances = new Map<string, Disturbance>();
  readonly #stoppedClients = new Set<NodeId>();
  readonly #network: Partial<LinkSettings>;
  #degradation: Degradation | undefined;
  #lastFaultMicros: Micros = 0;

  constructor({ conditions = {}, nodes }: MonitorSetup) {
    this.#reach = new Reachability(nodes);
    this.#servers = nodes;
    this.#network = { ...defaultLinkSettings, spread: 'even', ...conditions.network };
    this.#setLink(0, undefined, undefined, conditions.network ?? {});
    for (const node of nodes) this.#setDisk(0, node, conditions.diskMicros?.[1] ?? 0);
    if (conditions.regions ?? conditions.diskSettings ?? conditions.jitterMicros)
      this.#set(0, 'surroundings', { nodes: [], lingersMicros: 0 });
  }

  /** Infinite while the run is not calm. */
  get sinceMicros(): Micros {
    for (const { nodes } of this.#disturbances.values())
      if (nodes.every((id) => this.runs(id))) return Number.POSITIVE_INFINITY;
    return this.#lastFaultMicros;
  }

  /** The servers that are neither down nor paused. */
  get running(): readonly NodeId[] {
    return this.#servers.filter((id) => this.runs(id));
  }

  /** The connected majority, if there is one and no other running server has a link to or from it. */
  get majority(): readonly NodeId[] {
    const { running } = this;
    const { cluster } = this.#reach;
    const group = running.map((id) => this.reachedBy(id)).find((each) => this.isMajority(each));
    const isApart = (member: NodeId, other: NodeId): boolean =>
      group?.includes(other)
        ? this.connects(member, other)
        : cluster.isCut(member, other) && cluster.isCut(other, member);
    return group?.every((member) => running.every((other) => isApart(member, other))) ? group : [];
  }

  isMajority(servers: readonly NodeId[]): boolean {
    return servers.length >= majorityOf(this.#servers.length);
  }

  runs(node: NodeId): boolean {
    return isServerId(node) ? this.#reach.runs(node) : !this.#stoppedClients.has(node);
  }

  /** Whether two nodes run, and their link works in both directions. */
  connects(one: NodeId, other: NodeId): boolean {
    const { cluster } = this.#reach;
    const isCut = cluster.isCut(one, other) || cluster.isCut(other, one);
    return this.runs(one) && this.runs(other) && !isCut;
  }

  /** Returns the servers that a node connects to, including itself. */
  reachedBy(node: NodeId): readonly NodeId[] {
    return this.#servers.filter((id) => this.connects(node, id));
  }

  /** Processes an event. Returns whether it starts a new calm period, or ends one. */
  observe(record: EventRecord): boolean {
    const { atMicros, kind } = record;
    if (kind === 'timer' || kind === 'diskDone' || kind === 'operation') return false;
    if (kind === 'deliver' && atMicros - record.message.sentAtMicros <= TIMELY_MICROS) return false;
    if (kind === 'lost' && record.reason !== 'loss') return false;
    if (kind === 'intervention' && record.entry.intervention.kind === 'operation') return false;
    this.#reach.observe(record);
    if (kind === 'intervention') this.#apply(atMicros, record.entry.intervention);
    this.#lastFaultMicros = Math.max(this.#lastFaultMicros, atMicros);
    return true;
  }

  #apply(nowMicros: Micros, action: Intervention): void {
    const { kind } = action;
    if (kind === 'setLink') this.#setLink(nowMicros, action.from, action.to, action.settings);
    if (isLinkReset(action)) this.#setLink(nowMicros, undefined, undefined, this.#network);
    this.#degradation = degradationAfter(this.#degradation, action);
    const lingersMicros = this.#degradation?.extraDelayMicros ?? 0;
    this.#set(
      nowMicros,
      'degradation',
      this.#degradation !== undefined && { nodes: [], lingersMicros },
    );
    if (kind === 'setDisk' && action.settings.latencyMicros)
      this.#setDisk(nowMicros, action.node, action.settings.latencyMicros[1]);
    if (kind === 'setClock') {
      const skew = { nodes: [action.node], lingersMicros: 0 };
      this.#set(nowMicros, `clock ${action.node}`, action.rate !== 1 && skew);
    }
    if (kind === 'hold' || kind === 'release')
      this.#set(nowMicros, 'hold', kind === 'hold' && { nodes: [], lingersMicros: 0 });
    if (kind === 'kill' || kind === 'pause') this.#stoppedClients.add(action.node);
    if (kind === 'restart' || kind === 'resume') this.#stoppedClients.delete(action.node);
  }

  #setLink(
    nowMicros: Micros,
    from: NodeId | undefined,
    to: NodeId | undefined,
    { latencyMicros, loss, reordering, spread }: Partial<LinkSettings>,
  ): void {
    const nodes = [from, to].filter((id) => id !== undefined);
    const disturbance = { nodes, lingersMicros: latencyMicros?.[1] ?? 0 };
    const abnormal = {
      latency: latencyMicros && latencyMicros[1] > TIMELY_MICROS,
      loss: loss === undefined ? undefined : loss > 0,
      reordering: reordering === undefined ? undefined : reordering > 0,
      spread: spread && spread !== 'even',
    };
    for (const [name, isAbnormal] of Object.entries(abnormal)) {
      if (isAbnormal === undefined) continue;
      for (const key of nodes.length === 0 ? [...this.#disturbances.keys()] : [])
        if (key.startsWith(name)) this.#set(nowMicros, key, false);
      this.#set(nowMicros, `${name} ${from}>${to}`, isAbnormal && disturbance);
    }
  }

  #setDisk(nowMicros: Micros, node: NodeId, lingersMicros: Micros): void {
    const isSlow = 5 * lingersMicros > TIMELY_MICROS;
    this.#set(nowMicros, `disk ${node}`, isSlow && { nodes: [node], lingersMicros });
  }

  #set(nowMicros: Micros, key: string, disturbance: Disturbance | false): void {
    const overMicros = nowMicros + (this.#disturbances.get(key)?.lingersMicros ?? 0);
    this.#lastFaultMicros = Math.max(this.#lastFaultMicros, overMicros);
    if (disturbance) this.#disturbances.set(key, disturbance);
    else this.#disturbances.delete(key);
  }
}
