import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { MonitorSetup } from '../../sim/protocol/monitor.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { degradationAfter, degradeLink } from '../../sim/scenario/degradation.ts';
import type { Degradation, DiskSettings, LinkSettings } from '../../sim/scenario/intervention.ts';
import {
  defaultDiskMicros,
  defaultLinkSettings,
  latencyByRegion,
} from '../../sim/scenario/scenario.ts';
import {
  type BrokenAssumption,
  brokenAssumptions,
  clockErrorOf,
  MAX_CLOCK_ERROR,
  MAX_LOST,
} from './broken-assumptions.ts';
import type { Reachability } from './reachability.ts';

/** An unbounded latency almost never exceeds this multiple of its mean. */
const TAIL = 10;

const slowest = ({ latencyMicros: [least, most], spread }: LinkSettings): Micros =>
  spread === undefined || spread === 'even' ? most : least + TAIL * (most - least);

const linkName = (from: NodeId, to: NodeId): string => `${from}>${to}`;

/** How slow and unreliable some servers and the links between them are. */
interface Pace {
  /** The longest round trip, including disk writes at both ends. */
  readonly roundTripMicros: Micros;
  /** The first condition other than slowness that voids a guarantee of progress. */
  readonly brokenAssumption: BrokenAssumption | null;
}

/** Tracks the settings of a run's links, disks and clocks. */
export class Timeliness {
  readonly #reach: Reachability;
  readonly #jitterMicros: Micros;
  readonly #initialLinks = new Map<string, LinkSettings>();
  readonly #changedLinks = new Map<string, LinkSettings>();
  #degradation: Degradation | undefined;
  readonly #disks = new Map<NodeId, DiskSettings>();
  readonly #clockRates = new Map<NodeId, number>();
  /** The largest tolerated clock error so far, as a factor. */
  drift = 1;
  /** The largest clock error so far, as a factor. */
  worstDrift = 1;
  #isHeld = false;

  constructor({ conditions = {}, nodes }: MonitorSetup, reach: Reachability) {
    const { diskMicros, diskSettings, jitterMicros, network, regions } = conditions;
    this.#reach = reach;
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
        this.#initialLinks.set(
          linkName(node, other),
          latencyMicros ? { ...all, latencyMicros } : all,
        );
      }
    }
  }

  #ownSettings(name: string): LinkSettings | undefined {
    return this.#changedLinks.get(name) ?? this.#initialLinks.get(name);
  }

  #settings(name: string): LinkSettings | undefined {
    const own = this.#ownSettings(name);
    return own && degradeLink(own, this.#degradation);
  }

  /** Whether a link loses every message in one direction or both. */
  losesEverything(a: NodeId, b: NodeId): boolean {
    return [linkName(a, b), linkName(b, a)].some((name) => this.#settings(name)?.loss === 1);
  }

  /** Measures the local steps of these servers, for progress that needs no other server. */
  localPace(nodes: readonly NodeId[]): Pace {
    const queuing = nodes.find((node) => this.#disks.get(node)?.queue);
    return {
      roundTripMicros: Math.max(0, ...nodes.map((node) => this.#stepMicros(node))),
      brokenAssumption: this.#isHeld
        ? brokenAssumptions.hold
        : queuing === undefined
          ? null
          : brokenAssumptions.queue(queuing),
    };
  }

  /** Measures these servers and the uncut links between them. */
  pace(nodes: readonly NodeId[]): Pace {
    let { brokenAssumption, roundTripMicros } = this.localPace(nodes);
    for (const from of nodes) {
      const rate = this.#clockRates.get(from) ?? 1;
      if (clockErrorOf(rate) > MAX_CLOCK_ERROR)
        brokenAssumption ??= brokenAssumptions.clock(from, rate);
      for (const to of nodes) {
        const link = this.#settings(linkName(from, to));
        if (link === undefined || from === to || this.#reach.cluster.isCut(from, to)) continue;
        if (link.loss + link.reordering > MAX_LOST)
          brokenAssumption ??= brokenAssumptions.lossyLinks(link);
        const takes = 2 * slowest(link) + this.#stepMicros(from) + this.#stepMicros(to);
        roundTripMicros = Math.max(roundTripMicros, takes);
      }
    }
    return { brokenAssumption, roundTripMicros };
  }

  #stepMicros(node: NodeId): Micros {
    return (this.#disks.get(node)?.latencyMicros[1] ?? 0) + this.#jitterMicros;
  }

  /** Processes an event. Returns whether it changed a setting. */
  observe(record: EventRecord): boolean {
    if (record.kind !== 'intervention') return false;
    const action = record.entry.intervention;
    this.#degradation = degradationAfter(this.#degradation, action);
    switch (action.kind) {
      case 'heal':
        if (action.resetsLinks) this.#changedLinks.clear();
        return action.resetsLinks === true;
      case 'hold':
      case 'release':
        this.#isHeld = action.kind === 'hold';
        return true;
      case 'setClock': {
        const error = clockErrorOf(action.rate);
        this.#clockRates.set(action.node, action.rate);
        this.worstDrift = Math.max(this.worstDrift, error);
        if (error <= MAX_CLOCK_ERROR) this.drift = Math.max(this.drift, error);
        return true;
      }
      case 'setDisk': {
        const disk = this.#disks.get(action.node);
        if (disk !== undefined) this.#disks.set(action.node, { ...disk, ...action.settings });
        return true;
      }
      case 'setLink': {
        const { servers } = this.#reach.cluster;
        for (const from of action.from === undefined ? servers : [action.from]) {
          for (const to of action.to === undefined ? servers : [action.to]) {
            const link = this.#ownSettings(linkName(from, to));
            if (link) this.#changedLinks.set(linkName(from, to), { ...link, ...action.settings });
          }
        }
        return true;
      }
      default:
        return false;
    }
  }
}
