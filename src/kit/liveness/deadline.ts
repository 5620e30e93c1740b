import type { Micros } from '../../sim/data/time.ts';
import type { MonitorSetup } from '../../sim/protocol/monitor.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { brokenAssumptions, LastBrokenAssumption } from './broken-assumptions.ts';
import { DiskWrites } from './disk-writes.ts';
import { Reachability } from './reachability.ts';
import type { LivenessTiming } from './terms.ts';
import { Timeliness } from './timeliness.ts';

/** Since when an obligation could have been met. Both are infinite while it cannot. */
export interface Since {
  /** Since when the servers that it needs have been alive and connected. */
  readonly connectedMicros: Micros;
  /** Since when none of those servers has been paused either. */
  readonly runningMicros: Micros;
}

/** A missed deadline. */
export interface Miss {
  readonly boundMicros: Micros;
  /** The broken assumption that explains it, as a clause; null if progress was guaranteed. */
  readonly excuse: string | null;
}

/** What a liveness verdict says about the state of the cluster. */
export interface LivenessCircumstances {
  /** The stopped servers and cut links, as a clause; null if there are none. */
  readonly faults: string | null;
  /** Whether no progress is possible at all. */
  readonly isBlocked: boolean;
  /** The timing assumption that is broken now, as a clause; null if none is. */
  readonly assumption: string | null;
}

/**
 * The deadline of a liveness property, and its guarantee. The deadline runs on any network and grows with
 * the round trip. A miss is excused unless the timing assumptions held for a whole deadline.
 */
export class Deadline {
  readonly reach: Reachability;
  readonly timeliness: Timeliness;
  readonly #writes: DiskWrites;
  readonly #withinMicros: Micros;
  readonly #patienceMicros: Micros;
  readonly #isAsynchronous: boolean;
  readonly #isLocal: boolean;
  readonly #breach = new LastBrokenAssumption();
  readonly #pause = new LastBrokenAssumption();
  /** The factor by which the current round trip exceeds the patience, and its largest value so far. */
  #slowdown = 1;
  #worstSlowdown = 1;
  /** When the last message sent before the network became faster has arrived. */
  #drainedMicros = 0;

  /** `isLocal` is set if a server makes progress without the network. */
  constructor(
    setup: MonitorSetup,
    { isAsynchronous, patience, within }: LivenessTiming,
    isLocal = false,
  ) {
    this.reach = new Reachability(setup.nodes);
    this.timeliness = new Timeliness(setup, this.reach);
    this.#writes = new DiskWrites(setup);
    this.#withinMicros = within(setup);
    this.#patienceMicros = patience(setup);
    this.#isAsynchronous = isAsynchronous ?? false;
    this.#isLocal = isLocal;
  }

  /** Processes an event. Returns whether a server, a link or a setting changed. */
  observe(record: EventRecord): boolean {
    const { reach, timeliness } = this;
    const write = this.#writes.observe(record);
    const hasNewSettings = timeliness.observe(record);
    if (!reach.observe(record) && !hasNewSettings) return false;
    const running = reach.cluster.servers.filter((node) => reach.runs(node));
    const { brokenAssumption, roundTripMicros } = this.#isLocal
      ? timeliness.localPace(running)
      : timeliness.pace(running);
    const patienceMicros = this.#patienceMicros;
    const slowdown = patienceMicros > 0 ? Math.max(1, roundTripMicros / patienceMicros) : 1;
    if (slowdown < this.#slowdown) {
      const drainedMicros = record.atMicros + Math.ceil((this.#slowdown * patienceMicros) / 2);
      this.#drainedMicros = Math.max(this.#drainedMicros, drainedMicros);
    }
    this.#slowdown = slowdown;
    this.#worstSlowdown = Math.max(this.#worstSlowdown, slowdown);
    const delays = this.#isLocal ? 'local delays' : 'round trips';
    const slowness =
      slowdown > 1 && !this.#isAsynchronous
        ? brokenAssumptions.slow(delays, roundTripMicros, patienceMicros)
        : null;
    this.#breach.update(
      record.atMicros,
      patienceMicros > 0 ? (brokenAssumption ?? slowness) : brokenAssumptions.noTime,
    );
    if (write !== null && write.endMicros - write.startMicros > patienceMicros) {
      this.#breach.linger(write.endMicros, brokenAssumptions.slowWrite(write));
      // One stalled write is no slow network, so it does not stretch the deadline.
      this.#worstSlowdown = slowdown;
    }
    const paused = reach.serversThatAre('paused');
    this.#pause.update(record.atMicros, paused.length > 0 ? brokenAssumptions.pause(paused) : null);
    return true;
  }

  /** Returns the start of a deadline for progress that needs every server that is alive. */
  needingAll(connectedMicros: Micros): Since {
    return { connectedMicros, runningMicros: Math.max(connectedMicros, this.#pause.untilMicros) };
  }

  /** Returns when an obligation is missed. After one excused miss, only the guaranteed deadline is left. */
  dueMicros(since: Since, hasExcused: boolean): Micros {
    const owedMicros = this.#owedMicros(since);
    return hasExcused || this.#excuseFor(since) === null
      ? owedMicros
      : Math.min(owedMicros, since.connectedMicros + this.#fairBoundMicros);
  }

  /** Judges an obligation that is past `dueMicros`. */
  miss(nowMicros: Micros, since: Since): Miss {
    if (this.#owedMicros(since) < nowMicros)
      return { boundMicros: this.#owedBoundMicros, excuse: null };
    return { boundMicros: this.#fairBoundMicros, excuse: this.#excuseFor(since)?.clause ?? null };
  }

  /** Describes the cluster. `needsPaused` says that a paused server would hold up all progress. */
  circumstances(isBlocked: boolean, needsPaused: boolean): LivenessCircumstances {
    const broken = needsPaused ? [this.#breach, this.#pause] : [this.#breach];
    const assumption = broken.find(({ isInForce }) => isInForce)?.clause ?? null;
    return { faults: this.reach.describeFaults(), isBlocked, assumption };
  }

  get #owedBoundMicros(): Micros {
    const slowdown = this.#isAsynchronous ? this.#slowdown : 1;
    return Math.ceil(this.#withinMicros * this.timeliness.drift * slowdown);
  }

  get #fairBoundMicros(): Micros {
    return Math.ceil(this.#withinMicros * this.timeliness.worstDrift * this.#worstSlowdown);
  }

  #owedMicros({ connectedMicros, runningMicros }: Since): Micros {
    const timelyMicros = Math.max(this.#breach.untilMicros, this.#drainedMicros);
    return Math.max(connectedMicros, runningMicros, timelyMicros) + this.#owedBoundMicros;
  }

  /** Returns the breach that fell within an obligation's time, if there is one. */
  #excuseFor({ connectedMicros, runningMicros }: Since): LastBrokenAssumption | null {
    if (runningMicros > connectedMicros && this.#pause.untilMicros > connectedMicros)
      return this.#pause;
    return this.#breach.untilMicros > connectedMicros ? this.#breach : null;
  }
}

/** Returns the start of a deadline for progress that does not wait for paused servers. */
export const ignoringPauses = (connectedMicros: Micros): Since => ({
  connectedMicros,
  runningMicros: connectedMicros,
});
