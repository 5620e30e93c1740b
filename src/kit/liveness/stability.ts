import { Cluster } from '../../sim/cluster.ts';
import { isServerId, type NodeId } from '../../sim/identifiers.ts';
import type { DiskSettings, Intervention } from '../../sim/intervention.ts';
import type { MonitorSetup } from '../../sim/protocol.ts';
import type { EventRecord, MessageInFlight } from '../../sim/record.ts';
import type { Micros } from '../../sim/time.ts';
import { stretchOf } from './drift.ts';

const isBetweenServers = ({ from, to }: MessageInFlight): boolean =>
  isServerId(from) && isServerId(to);

/**
 * Tracks the stabilisation time of a run: since then no fault has been injected or repaired, and no
 * message between servers has been late or randomly lost. Crashes and cut links may persist.
 */
export class Stability {
  readonly cluster: Cluster;
  /** The number of messages in flight between servers, without duplicates. */
  inFlight = 0;
  /** The factor by which the largest small clock drift so far stretches deadlines. */
  stretch = 1;
  readonly #patienceMicros: Micros;
  readonly #ignoresNetwork: boolean;
  /** Lasting conditions under which no deadline applies, such as a slow disk. */
  readonly #obstacles = new Set<string>();
  #sinceMicros = 0;

  /** `patienceMicros` is the longest time that one message or disk write may take. */
  constructor(
    { conditions = {}, nodes }: MonitorSetup,
    patienceMicros: Micros,
    ignoresNetwork = false,
  ) {
    this.#ignoresNetwork = ignoresNetwork;
    this.cluster = new Cluster(nodes);
    this.#patienceMicros = patienceMicros;
    const { diskMicros = [0, 0], diskSettings, jitterMicros } = conditions;
    this.#setObstacle('jitter', (jitterMicros?.[1] ?? 0) > patienceMicros / 10);
    for (const node of nodes)
      this.#setDisk(node, { latencyMicros: diskMicros, ...diskSettings?.[node] });
  }

  /** The start of the stable period. It lies in the future while the run is unstable. */
  get sinceMicros(): Micros {
    return this.#obstacles.size > 0 ? Number.POSITIVE_INFINITY : this.#sinceMicros;
  }

  /** Marks the run as unstable until the given time. */
  disturb(untilMicros: Micros): void {
    this.#sinceMicros = Math.max(this.#sinceMicros, untilMicros);
  }

  observe(record: EventRecord): void {
    this.cluster.observe(record);
    for (const message of record.sent) this.#track(message, 1, message.arrivesAtMicros);
    if (record.kind === 'deliver' || record.kind === 'lost')
      this.#track(record.message, -1, record.atMicros);
    if (record.kind !== 'intervention') return;
    for (const message of record.destroyed) this.#track(message, -1, record.atMicros);
    this.#intervene(record.entry.intervention, record.atMicros);
  }

  #track(message: MessageInFlight, change: 1 | -1, endMicros: Micros): void {
    if (!isBetweenServers(message)) return;
    if (message.copy === 0) this.inFlight += change;
    if (this.#ignoresNetwork) return;
    if (message.lossReason === 'loss' || endMicros - message.sentAtMicros > this.#patienceMicros)
      this.disturb(endMicros);
  }

  #intervene(action: Intervention, atMicros: Micros): void {
    if (action.kind === 'operation') return;
    this.disturb(atMicros + 1);
    if (action.kind === 'delay') this.disturb(atMicros + action.byMicros);
    // Deadlines on a clock that was set back are late by all its jumps together.
    if (action.kind === 'jumpClock') this.disturb(this.#sinceMicros - action.byMicros);
    if (action.kind === 'hold' || action.kind === 'release')
      this.#setObstacle('hold', action.kind === 'hold');
    if (action.kind === 'setClock') {
      const stretch = stretchOf(action.rate);
      this.#setObstacle(`clock ${action.node}`, stretch === null);
      this.stretch = Math.max(this.stretch, stretch ?? 1);
    }
    if (action.kind === 'setDisk') this.#setDisk(action.node, action.settings);
  }

  #setDisk(node: NodeId, { latencyMicros }: Partial<DiskSettings>): void {
    if (latencyMicros !== undefined)
      this.#setObstacle(`disk ${node}`, latencyMicros[1] > this.#patienceMicros);
  }

  #setObstacle(name: string, isPresent: boolean): void {
    if (isPresent) this.#obstacles.add(name);
    else this.#obstacles.delete(name);
  }
}
