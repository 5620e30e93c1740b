import { formatList } from '../../kit/presentation/words.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { usualMessageDelayOf } from '../cluster/delay.ts';

/**
 * A peer counts as silent after this many message delays, and at least `MIN_SILENT_MICROS`. That minimum keeps a
 * silence from being shown as `0.0 s ago`.
 */
const SILENT_DELAYS = 7;
const MIN_SILENT_MICROS = 100_000;
const MAX_NAMED_PEERS = 4;

/**
 * Elapsed time by a node's own clock, which may run fast or slow. It read `readMicros` at `sinceMicros`, when its
 * rate last changed. At a rate of 2, a silence of 1 s is 2 s to that node.
 */
interface Stopwatch {
  readonly sinceMicros: Micros;
  readonly readMicros: number;
  readonly rate: number;
}

/** Records when each node last heard from each of its peers, by its own clock. A restart clears the node's record. */
export class LastHeardLog {
  readonly #heard = new Map<NodeId, Map<NodeId, number>>();
  readonly #stopwatches = new Map<NodeId, Stopwatch>();

  observe(record: EventRecord): void {
    const { atMicros, node } = record;
    if (node === null) return;
    const readMicros = this.#read(node, atMicros);
    if (record.kind === 'start') this.#heard.set(node, new Map());
    if (record.kind === 'deliver') this.#heard.get(node)?.set(record.message.from, readMicros);
    if (record.kind === 'intervention' && record.entry.intervention.kind === 'setClock')
      this.#stopwatches.set(node, {
        sinceMicros: atMicros,
        readMicros,
        rate: record.entry.intervention.rate,
      });
  }

  /** Returns how long ago a node received a peer's last message, or null if it has received none. */
  ageMicros(node: NodeId, peer: NodeId, nowMicros: Micros): number | null {
    const heardMicros = this.#heard.get(node)?.get(peer);
    return heardMicros === undefined ? null : this.#read(node, nowMicros) - heardMicros;
  }

  #read(node: NodeId, atMicros: Micros): number {
    const watch = this.#stopwatches.get(node);
    return watch ? watch.readMicros + (atMicros - watch.sinceMicros) * watch.rate : atMicros;
  }
}

/** How long some peers have been silent. */
export interface PeerSilence {
  /** The time since each peer was last heard from: `0.9 s ago`. */
  readonly ages: ReadonlyMap<NodeId, string>;
  /** The same times in one line: `0.9 s ago from n1; just now from n2 and n4`. */
  readonly summary: string;
}

/** Describes when a running node last heard from some peers. Returns null until one of them has fallen silent. */
export const describeLastHeard = (
  { nowMicros, scenario, world }: Run,
  log: LastHeardLog,
  id: NodeId,
  peers: readonly NodeId[],
): PeerSilence | null => {
  const silentMicros = Math.max(MIN_SILENT_MICROS, SILENT_DELAYS * usualMessageDelayOf(scenario));
  const ageOf = (peer: NodeId): number | null => log.ageMicros(id, peer, nowMicros);
  if (world.node(id).status !== 'up' || peers.every((peer) => (ageOf(peer) ?? 0) < silentMicros))
    return null;
  const formatAge = (peer: NodeId): string => {
    const ageMicros = ageOf(peer);
    if (ageMicros === null) return 'not yet';
    return ageMicros < silentMicros ? 'just now' : `${(ageMicros / 1_000_000).toFixed(1)} s ago`;
  };
  const others = peers.filter((peer) => peer !== id);
  const longestSilent = others.toSorted((one, other) => (ageOf(other) ?? 0) - (ageOf(one) ?? 0));
  const groups = [...new Set(longestSilent.slice(0, MAX_NAMED_PEERS).map(formatAge))].map((age) => {
    const names = others.filter((peer) => formatAge(peer) === age);
    return `${age} from ${names.length > MAX_NAMED_PEERS ? `${names.length} servers` : formatList(names)}`;
  });
  return {
    ages: new Map(others.map((peer) => [peer, formatAge(peer)])),
    summary: groups.join('; '),
  };
};
