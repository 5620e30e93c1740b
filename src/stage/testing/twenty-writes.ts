import { namedOperationsOf, operationForButton } from '../../narration/cluster/named-operations.ts';
import { startFreePlayRun } from '../../narration/experiments/set-up.ts';
import { changeSetup, isSetupChangeValid } from '../../narration/setup/setup.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { routeRequest } from '../../session/actions/request-routing.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Run } from '../../sim/run/run.ts';

const WRITES = 20;
const GAP_MICROS = 100_000;

/** Opens free play with this many servers. Returns null if the protocol cannot have that size. */
export const openWithServers = (protocol: Protocol, nodes: number): Run | null => {
  const { scenario } = freePlayOf(protocol);
  return isSetupChangeValid(protocol, scenario, { nodes })
    ? startFreePlayRun(protocol, changeSetup(protocol, scenario, { nodes }))
    : null;
};

/** Presses the toolbar's first button twenty times, and stops while the last request spreads. */
export const writeTwentyTimes = (run: Run): void => {
  const [named] = namedOperationsOf(run.protocol);
  for (let count = 0; named && count < WRITES; count++) {
    run.advanceTo(run.nowMicros + GAP_MICROS);
    const route = routeRequest(run, { client: null, server: null }, named.kind);
    if (route.kind !== 'asks') continue;
    const { client, to } = route;
    run.intervene({
      kind: 'operation',
      client,
      operation: operationForButton(run, named, to),
      ...(to && { to }),
    });
  }
  run.advanceTo(run.nowMicros + 15_000);
};
