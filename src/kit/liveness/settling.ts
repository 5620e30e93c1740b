import { Cluster } from '../../sim/cluster.ts';
import type { NodeId } from '../../sim/identifiers.ts';
import type { Monitor } from '../../sim/protocol.ts';
import type { EventRecord, NodeState } from '../../sim/record.ts';
import type { Micros } from '../../sim/time.ts';
import { type Property, violation } from '../monitors/fact-monitors.ts';
import { formatDuration } from '../words.ts';
import { Connectivity } from './connectivity.ts';
import { livenessMonitor, Obligations, type OpenObligation } from './obligations.ts';
import type { Terms } from './terms.ts';

interface Settling<Server> extends Pick<Terms, 'within' | 'patience'> {
  readonly read: (state: NodeState | null) => Server | null;
  /** Names what a server is still owed, or returns null. `running` is in server order. */
  readonly waitsFor: (server: Server, running: ReadonlyMap<NodeId, Server>) => string | null;
}

interface Wait extends OpenObligation {
  readonly id: NodeId;
  readonly name: string;
  readonly sinceMicros: Micros;
}

/**
 * Creates a liveness monitor for protocols whose goal depends on which servers are running. It is violated if
 * one wait outlasts the bound while the same servers run and all of them reach each other.
 */
export const settlingLiveness = <Server>(
  property: Property,
  { patience, read, waitsFor, within }: Settling<Server>,
): Monitor =>
  livenessMonitor(property, within, (setup) => {
    const withinMicros = within(setup);
    const cluster = new Cluster(setup.nodes);
    const connectivity = new Connectivity(setup, patience(setup));
    const boundMicros = (): Micros => Math.ceil(withinMicros * connectivity.stretch);
    const states = new Map<NodeId, Server>();
    /** Empty unless the running servers are fully connected. */
    const running = new Map<NodeId, Server>();
    const waits = new Obligations<Wait>(
      { noun: 'wait', result: 'each ended' },
      ({ sinceMicros }) => sinceMicros + boundMicros(),
    );

    const update = (record: EventRecord, id: NodeId, server: Server): void => {
      const name = waitsFor(server, running.set(id, server));
      if (name === waits.open.get(id)?.name) return;
      waits.meet(record, id);
      if (name === null) return;
      const pending = `${id} has waited for ${name}`;
      waits.add(record, id, { id, name, pending, sinceMicros: record.atMicros });
    };
    const reset = (record: EventRecord): void => {
      for (const id of waits.open.keys()) waits.cancel(record, id);
      running.clear();
      const up = [...states].filter(([id]) => cluster.statusOf(id) === 'up');
      const isConnected =
        up.length > 0 &&
        states.size >= setup.nodes.length &&
        up.every(([id]) => connectivity.reachedBy(id).length >= up.length);
      waits.setObstacle(
        record,
        isConnected ? null : 'the servers are down or not all connected by timely links',
      );
      if (!isConnected) return;
      for (const [id, server] of up) running.set(id, server);
      for (const [id, server] of up) update(record, id, server);
    };
    return waits.attachTo((record) => {
      const { after, atMicros, before, node } = record;
      const missed = waits.missedAt(atMicros);
      if (missed !== null)
        return violation(
          [missed.id],
          `${missed.id} has waited ${formatDuration(boundMicros())} for ${missed.name}, although all running servers are connected.`,
        );
      const server = before === after ? null : read(after);
      if (node !== null && server !== null) {
        states.set(node, server);
        if (running.has(node)) update(record, node, server);
      }
      cluster.observe(record);
      if (connectivity.observe(record)) reset(record);
      return null;
    });
  });
