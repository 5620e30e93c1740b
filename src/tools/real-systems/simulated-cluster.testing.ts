import { nodeDescriptionOf } from '../../narration/cluster.ts';
import type { Operation, OperationRecord } from '../../sim/clients/operation.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import { milliseconds } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { ClusterUnderTest } from './cluster.ts';

/** No preset's failure timeout is much longer. */
const TIMEOUT_MICROS = milliseconds(300);

/** Starts a scenario behind the same interface as a real cluster. */
export const simulateCluster = (protocol: Protocol, scenario: Scenario): ClusterUnderTest => {
  const clientSettings = { ...scenario.clientSettings, attempts: 1 };
  const run = Run.start(protocol, { ...scenario, clientSettings }, { monitors: false });
  const request = (to: NodeId, operation: Operation): OperationRecord | undefined => {
    run.intervene({ kind: 'operation', client: 'c1', operation, to });
    do run.advanceTo(run.nowMicros + milliseconds(10));
    while (run.operations.at(-1)?.outcome === 'open');
    return run.operations.at(-1);
  };
  return {
    servers: run.world.nodeIds.filter(isServerId),
    status: async (server) => {
      const { state, status } = run.world.node(server);
      const { epoch, leads } = nodeDescriptionOf(protocol, state);
      return status === 'up' ? { leads, epoch: epoch ?? 0 } : null;
    },
    write: async (server, value) =>
      request(server, { kind: 'put', key: 'x', value })?.outcome === 'ok',
    read: async (server) => {
      const result = request(server, { kind: 'get', key: 'x' })?.result;
      return result?.kind === 'value' ? (result.value ?? '') : null;
    },
    apply: async (kind, node) => void run.intervene({ kind, node }),
    cut: async (links) => {
      for (const [from, to] of links) run.intervene({ kind: 'cut', from, to });
    },
    heal: async () => void run.intervene({ kind: 'heal' }),
    sleep: async (timeouts) => void run.advanceTo(run.nowMicros + timeouts * TIMEOUT_MICROS),
  };
};
