import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import { effectsByKind } from '../../sim/machine/effects-by-kind.ts';
import type { MonitorSetup } from '../../sim/protocol/monitor.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { DiskSettings } from '../../sim/scenario/intervention.ts';
import { defaultDiskMicros } from '../../sim/scenario/scenario.ts';

/** A disk write in progress, and the latest time at which it can complete. */
export interface PendingDiskWrite {
  readonly node: NodeId;
  readonly startMicros: Micros;
  readonly endMicros: Micros;
}

/** Finds the writes that stay slow after their disk is repaired, because a write keeps the latency with which it began. */
export class DiskWrites {
  readonly #disks = new Map<NodeId, Partial<DiskSettings>>();
  readonly #latest = new Map<NodeId, PendingDiskWrite>();
  readonly #usualMicros: Micros;

  constructor({ conditions: { diskMicros, diskSettings = {} } = {}, nodes }: MonitorSetup) {
    this.#usualMicros = (diskMicros ?? defaultDiskMicros)[1];
    for (const node of diskMicros ? nodes : Object.keys(diskSettings))
      this.#disks.set(node, diskSettings[node] ?? {});
  }

  /** Processes an event. If it makes a disk faster than a write in progress, returns that write. */
  observe(record: EventRecord): PendingDiskWrite | null {
    const { atMicros, effects, kind, node } = record;
    if (node === null || (kind !== 'intervention' && !this.#disks.has(node))) return null;
    const action = kind === 'intervention' ? record.entry.intervention : null;
    if (action?.kind === 'kill') this.#latest.delete(node);
    if (action?.kind === 'setDisk')
      this.#disks.set(node, { ...this.#disks.get(node), ...action.settings });
    const disk = this.#disks.get(node);
    const latencyMicros = disk?.latencyMicros?.[1] ?? this.#usualMicros;
    const latest = this.#latest.get(node) ?? null;
    const idleMicros = Math.max(atMicros, latest?.endMicros ?? 0);
    if (action?.kind === 'setDisk') return idleMicros > atMicros + latencyMicros ? latest : null;
    const { stores } = effectsByKind(effects);
    const endMicros = disk?.queue ? idleMicros + stores * latencyMicros : atMicros + latencyMicros;
    if (stores > 0 && endMicros > idleMicros)
      this.#latest.set(node, { node, startMicros: atMicros, endMicros });
    return null;
  }
}
