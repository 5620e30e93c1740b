import { Cluster } from '../../sim/cluster.ts';
import type { NodeId } from '../../sim/identifiers.ts';
import type { Monitor, MonitorWatch } from '../../sim/protocol.ts';
import type { NodeState } from '../../sim/record.ts';
import type { Micros } from '../../sim/time.ts';
import { Connectivity } from '../connectivity.ts';
import type { Terms } from '../liveness.ts';
import { type Property, violation } from '../monitors/fact-monitors.ts';
import { formatDuration } from '../words.ts';

interface Settling<Server> extends Pick<Terms, 'within' | 'patience'> {
  readonly read: (state: NodeState | null) => Server | null;
  /** Names what a server is still owed, or returns null. `running` is in server order. */
  readonly waitsFor: (server: Server, running: ReadonlyMap<NodeId, Server>) => string | null;
}

/**
 * Creates a liveness monitor for protocols whose goal depends on which servers are running. It is violated if
 * one wait outlasts the bound while the same servers run and all of them reach each other.
 */
export const settlingLiveness = <Server>(
  property: Property,
  { patience, read, waitsFor, within }: Settling<Server>,
): Monitor => ({
  ...property,
  kind: 'always',
  isAboutTime: true,
  boundMicros: within,
  watch: (setup) => {
    const boundMicros = within(setup);
    const cluster = new Cluster(setup.nodes);
    const connectivity = new Connectivity(setup, patience(setup));
    const states = new Map<NodeId, Server>();
    /** Empty unless the running servers are fully connected. */
    const running = new Map<NodeId, Server>();
    /** Oldest first. */
    const waits = new Map<NodeId, { readonly name: string; readonly sinceMicros: Micros }>();
    let firstCheckedEvent = Number.POSITIVE_INFINITY;

    const update = (id: NodeId, server: Server, sinceMicros: Micros): void => {
      const name = waitsFor(server, running.set(id, server));
      if (name === waits.get(id)?.name) return;
      waits.delete(id);
      if (name !== null) waits.set(id, { name, sinceMicros });
    };
    const reset = (atMicros: Micros, event: number): void => {
      waits.clear();
      running.clear();
      const up = [...states].filter(([id]) => cluster.statusOf(id) === 'up');
      if (
        states.size < setup.nodes.length ||
        up.some(([id]) => connectivity.reachedBy(id).length < up.length)
      )
        return;
      firstCheckedEvent = Math.min(firstCheckedEvent, event);
      for (const [id, server] of up) running.set(id, server);
      for (const [id, server] of up) update(id, server, atMicros);
    };
    const watch: MonitorWatch = (record) => {
      const { after, atMicros, before, index, node } = record;
      const [oldest] = waits;
      if (oldest !== undefined && atMicros > oldest[1].sinceMicros + boundMicros)
        return violation(
          [oldest[0]],
          `${oldest[0]} has waited ${formatDuration(boundMicros)} for ${oldest[1].name}, although all running servers are connected.`,
        );
      const server = before === after ? null : read(after);
      if (node !== null && server !== null) {
        states.set(node, server);
        if (running.has(node)) update(node, server, atMicros);
      }
      cluster.observe(record);
      if (connectivity.observe(record)) reset(atMicros, index);
      return null;
    };
    const uncheckedReason = (eventCount: number): string | null =>
      firstCheckedEvent < eventCount
        ? null
        : 'the running servers have never all been connected by timely links';
    return Object.assign(watch, { uncheckedReason });
  },
});
