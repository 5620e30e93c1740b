import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { MonitorSetup } from '../../sim/protocol/monitor.ts';
import type { Cluster } from '../../sim/run/cluster.ts';
import type { EventRecord, MessageInFlight } from '../../sim/run/record.ts';
import { degradationIn, isLinkReset } from '../../sim/scenario/degradation.ts';
import type { DiskSettings, Intervention } from '../../sim/scenario/intervention.ts';
import {
  type BrokenAssumption,
  brokenAssumptions,
  clockErrorOf,
  formatBrokenAssumption,
  MAX_CLOCK_ERROR,
} from './broken-assumptions.ts';
import { DiskWrites } from './disk-writes.ts';
import { Reachability } from './reachability.ts';

const isBetweenServers = ({ from, to }: MessageInFlight): boolean =>
  isServerId(from) && isServerId(to);

/**
 * Tracks two stabilisation times of a run. It has been quiet since the last fault was injected or repaired,
 * and timely since the last late or randomly lost message too. Crashes and cut links may persist.
 */
export class Stability {
  readonly reach: Reachability;
  /** The number of messages in flight between servers, without duplicates. */
  inFlight = 0;
  /** The factor by which the largest small clock drift so far stretches deadlines. */
  stretch = 1;
  /** The largest factor so far by which a delay exceeded the patience, or a clock was wrong. */
  slowdown = 1;
  /** It lies in the future while a delayed message or a stalled disk write is under way. */
  quietSinceMicros = 0;
  /** When a fault was last injected or repaired; null if none has been. */
  lastFaultMicros: Micros | null = null;
  readonly #writes: DiskWrites;
  readonly #patienceMicros: Micros;
  readonly #ignoresNetwork: boolean;
  /** Lasting conditions under which progress is not guaranteed, such as a slow disk. */
  readonly #obstacles = new Map<string, BrokenAssumption>();
  readonly #initialLoss: number;
  #timelySinceMicros = 0;
  #sent = 0;
  #lost = 0;
  #longestDelayMicros = 0;
  #lastMishap: 'lost' | 'late' = 'late';

  /** `patienceMicros` is the longest time that a timely message or disk write takes. */
  constructor(setup: MonitorSetup, patienceMicros: Micros, ignoresNetwork = false) {
    const { conditions = {}, nodes } = setup;
    this.#writes = new DiskWrites(setup);
    this.#ignoresNetwork = ignoresNetwork;
    this.reach = new Reachability(nodes);
    this.#patienceMicros = patienceMicros;
    const { diskMicros = [0, 0], diskSettings, jitterMicros, network } = conditions;
    this.#initialLoss = network?.loss ?? 0;
    this.#setLoss('loss', this.#initialLoss);
    this.#setDelay('jitter', 'scheduling delays', jitterMicros?.[1] ?? 0, patienceMicros / 10);
    for (const node of nodes)
      this.#setDisk(node, { latencyMicros: diskMicros, ...diskSettings?.[node] });
  }

  get cluster(): Cluster {
    return this.reach.cluster;
  }

  /** The start of the quiet and timely period. It lies in the future while the run is not timely. */
  get timelySinceMicros(): Micros {
    return this.#obstacles.size > 0
      ? Number.POSITIVE_INFINITY
      : Math.max(this.quietSinceMicros, this.#timelySinceMicros);
  }

  /** Returns why the run has not been timely since a quiet moment, as a clause, or null if it has. */
  excuseSince(fromMicros: Micros): string | null {
    const [obstacle] = this.#obstacles.values();
    if (obstacle !== undefined) return formatBrokenAssumption(obstacle, true);
    if (this.#timelySinceMicros <= fromMicros) return null;
    const messageFault =
      this.#lastMishap === 'lost'
        ? brokenAssumptions.lostMessages(`${this.#lost} of ${this.#sent} messages between servers`)
        : brokenAssumptions.slow('message delays', this.#longestDelayMicros, this.#patienceMicros);
    return formatBrokenAssumption(messageFault, false);
  }

  /** Marks the run as not quiet until the given time. */
  disturb(untilMicros: Micros): void {
    this.quietSinceMicros = Math.max(this.quietSinceMicros, untilMicros);
  }

  observe(record: EventRecord): void {
    this.reach.observe(record);
    const write = this.#writes.observe(record);
    if (write !== null) this.disturb(write.endMicros);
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
    const isLost = message.lossReason === 'loss';
    if (change === 1) {
      this.#sent += 1;
      this.#lost += Number(isLost);
    }
    const delayMicros = endMicros - message.sentAtMicros;
    if (!isLost && delayMicros <= this.#patienceMicros) return;
    this.#timelySinceMicros = Math.max(this.#timelySinceMicros, endMicros);
    this.#lastMishap = isLost ? 'lost' : 'late';
    this.#longestDelayMicros = Math.max(this.#longestDelayMicros, delayMicros);
    this.#allowFor(delayMicros);
  }

  #intervene(action: Intervention, atMicros: Micros): void {
    if (action.kind === 'operation') return;
    this.lastFaultMicros = atMicros;
    this.disturb(atMicros + 1);
    if (action.kind === 'delay') this.disturb(atMicros + action.byMicros);
    // Deadlines on a clock that was set back are late by all its jumps together.
    if (action.kind === 'jumpClock')
      this.disturb(Math.max(this.quietSinceMicros, this.#timelySinceMicros) - action.byMicros);
    if (action.kind === 'hold' || action.kind === 'release')
      this.#setObstacle('hold', action.kind === 'hold' ? brokenAssumptions.hold : null);
    if (action.kind === 'setClock') {
      const error = clockErrorOf(action.rate);
      const brokenAssumption =
        error > MAX_CLOCK_ERROR ? brokenAssumptions.clock(action.node, action.rate) : null;
      this.#setObstacle(`clock ${action.node}`, brokenAssumption);
      if (brokenAssumption === null) this.stretch = Math.max(this.stretch, error);
      else this.slowdown = Math.max(this.slowdown, error);
    }
    if (action.kind === 'setLink' && (action.from ?? action.to) === undefined)
      this.#setLoss('loss', action.settings.loss);
    if (isLinkReset(action)) this.#setLoss('loss', this.#initialLoss);
    this.#setLoss('degradation', isLinkReset(action) ? 0 : degradationIn(action)?.loss);
    if (action.kind === 'setDisk') this.#setDisk(action.node, action.settings);
  }

  /** A network that loses everything is not timely, even if the servers have stopped sending. */
  #setLoss(name: string, loss: number | undefined): void {
    if (loss !== undefined && !this.#ignoresNetwork)
      this.#setObstacle(name, loss === 1 ? brokenAssumptions.totalLoss : null);
  }

  #setDisk(node: NodeId, { latencyMicros }: Partial<DiskSettings>): void {
    if (latencyMicros !== undefined)
      this.#setDelay(`disk ${node}`, 'disk writes', latencyMicros[1], this.#patienceMicros);
  }

  #setDelay(name: string, what: string, micros: Micros, limitMicros: Micros): void {
    this.#setObstacle(
      name,
      micros > limitMicros ? brokenAssumptions.slow(what, micros, limitMicros) : null,
    );
    this.#allowFor(micros);
  }

  #allowFor(delayMicros: Micros): void {
    if (this.#patienceMicros > 0)
      this.slowdown = Math.max(this.slowdown, delayMicros / this.#patienceMicros);
  }

  #setObstacle(name: string, brokenAssumption: BrokenAssumption | null): void {
    if (brokenAssumption === null) this.#obstacles.delete(name);
    else this.#obstacles.set(name, brokenAssumption);
  }
}
