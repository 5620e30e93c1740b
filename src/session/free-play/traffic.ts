import { isFreePlay } from '../../protocols/free-play.ts';
import { isRead } from '../../sim/clients/operation.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Run } from '../../sim/run/run.ts';
import { isWorkloadActive, type Scenario, type Workload } from '../../sim/scenario/scenario.ts';
import { defaultWorkloadKinds } from '../../sim/scenario/workload-kinds.ts';

/** The interval and keys of background traffic for a protocol whose first story has no workload. */
const USUAL_WORKLOAD = { everyMicros: [350_000, 650_000], keys: ['x'] } as const;

/**
 * Returns the workload for a protocol's background traffic: that of its first story, without the reads if it has
 * writes. Null if the protocol has no suitable operations.
 */
export const backgroundWorkloadOf = (protocol: Protocol): Workload | null => {
  const { everyMicros, keys, operations } = protocol.scenarios[0]?.scenario.clients.find(
    ({ workload }) => workload,
  )?.workload ?? { ...USUAL_WORKLOAD, operations: defaultWorkloadKinds(protocol) };
  const writes = operations.filter((kind) => !isRead(kind));
  return operations.length === 0
    ? null
    : { everyMicros, keys, operations: writes.length > 0 ? writes : operations };
};

/** Returns "reading" or "writing", for the label of the background traffic's switch, as in “Keep writing”. */
export const backgroundTrafficVerbOf = (protocol: Protocol): string =>
  backgroundWorkloadOf(protocol)?.operations.every(isRead) ? 'reading' : 'writing';

/** Returns whether any client issues requests by itself just after a time. */
export const hasBackgroundTraffic = ({ clients }: Scenario, atMicros: Micros): boolean =>
  clients.some(({ workload }) => workload && isWorkloadActive(workload, atMicros + 1));

/** Returns true if the user can turn background traffic on in this run. */
export const supportsBackgroundTraffic = ({ protocol, scenario }: Run): boolean =>
  isFreePlay(scenario) && scenario.clients.length > 0 && backgroundWorkloadOf(protocol) !== null;

/** Returns when a client is next due to issue a request by itself, or infinity. */
export const nextBackgroundRequestMicros = ({ nowMicros, scenario, world }: Run): Micros =>
  Math.min(
    ...(hasBackgroundTraffic(scenario, nowMicros) ? world.nodeIds : [])
      .filter((id) => !isServerId(id))
      .flatMap((id) => world.node(id).timers)
      .flatMap(({ firesAtMicros, name }) => (name === 'workloadDue' ? firesAtMicros : [])),
  );
