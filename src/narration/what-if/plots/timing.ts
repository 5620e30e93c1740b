import { declarationsFor } from '../../../check/run/guarantees.ts';
import { clientSlownessOf, slownessOf } from '../../../scenario/timeout-notices.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import { type Micros, milliseconds } from '../../../sim/data/time.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import type { Run } from '../../../sim/run/run.ts';
import { isPlaced } from '../../../sim/scenario/regions.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { parametersOf } from '../../../sim/world/nodes.ts';
import { timeoutScaleOf } from '../../setup/timeouts.ts';

/** The links that are slower than usual. Without `to`, all links from a server are. */
export type Timing = readonly {
  readonly from: NodeId;
  readonly to?: NodeId;
  /** The delay in free play's own network. It grows with the distances of a placement. */
  readonly byMicros: Micros;
}[];

/** Long enough to lose any race against a usual message, but shorter than the usual timeouts. */
export const SLOW_MICROS: Micros = milliseconds(66);

/** Actions this far apart have separate stops. */
export const APART_MICROS: Micros = 10;

/** Slows everything that some servers send. */
export const slowServers = (servers: readonly NodeId[]): Timing =>
  servers.map((from) => ({ from, byMicros: SLOW_MICROS }));

/** Slows the links from some servers to others. */
export const slowLinks = (
  senders: readonly NodeId[],
  receivers: readonly NodeId[],
  byMicros = SLOW_MICROS,
): Timing =>
  senders.flatMap((from) => receivers.flatMap((to) => (to === from ? [] : { from, to, byMicros })));

/** Returns how many times longer than in free play's own network a request or an election can take. */
export const waitScaleOf = ({ protocol, scenario }: Run): number =>
  Math.max(
    timeoutScaleOf(protocol, scenario),
    isPlaced(scenario) ? Math.ceil(clientSlownessOf(protocol, scenario)) : 1,
  );

/** Scales a delay like the servers' timeouts. It must also outlast a reply and a read from the furthest client. */
const scaleDelay = ({ protocol, scenario }: Run, micros: Micros): Micros => {
  if (!isPlaced(scenario)) return micros;
  const latencies = (scenario.regions?.latencyMicros ?? []).flat(2);
  return Math.max(
    micros * Math.ceil(slownessOf(protocol, scenario)),
    micros + 2 * Math.max(...latencies),
  );
};

/** Slows a run's links, at an instant of their own. */
export const applyTiming = (run: Run, timing: Timing): void => {
  if (timing.length === 0) return;
  run.advanceTo(run.nowMicros + APART_MICROS);
  for (const { byMicros, ...link } of timing) {
    const to = link.to ?? (link.from === 'n1' ? 'n2' : 'n1');
    const maxMicros =
      run.world.linkSettings(link.from, to).latencyMicros[1] + scaleDelay(run, byMicros);
    run.intervene({
      kind: 'setLink',
      ...link,
      settings: { latencyMicros: [maxMicros, maxMicros] },
    });
  }
  run.advanceTo(run.nowMicros + APART_MICROS);
};

/** Whether a protocol's safety assumes a bound on delays. A slow link would then be a second fault. */
export const isSynchronous = (protocol: Protocol, scenario: Scenario): boolean =>
  protocol.monitors
    .filter(({ isAboutTime, isTimedSafety }) => isTimedSafety || !isAboutTime)
    .flatMap(({ id }) => declarationsFor(protocol, id, parametersOf(protocol, scenario)))
    .some(({ delayBound, roundTripBound }) => (delayBound ?? roundTripBound) !== undefined);
