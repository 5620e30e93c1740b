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

/** The links to slow down in a run. An entry without `to` slows all links from its node. */
export type SlowLinkPlan = readonly {
  readonly from: NodeId;
  readonly to?: NodeId;
  /** The extra delay, for the default network of free play. It is scaled up for the distances between regions. */
  readonly byMicros: Micros;
}[];

/**
 * The usual extra delay: long enough to lose any race against a normal message, but shorter than the usual timeouts.
 */
export const SLOW_LINK_MICROS: Micros = milliseconds(66);

/** The gap between actions that gives each its own caption. */
export const SEPARATE_ACTIONS_MICROS: Micros = 10;

/** Slows everything that some servers send. */
export const slowServersPlan = (servers: readonly NodeId[]): SlowLinkPlan =>
  servers.map((from) => ({ from, byMicros: SLOW_LINK_MICROS }));

/** Slows the links from some servers to others. */
export const slowLinksPlan = (
  senders: readonly NodeId[],
  receivers: readonly NodeId[],
  byMicros = SLOW_LINK_MICROS,
): SlowLinkPlan =>
  senders.flatMap((from) => receivers.flatMap((to) => (to === from ? [] : { from, to, byMicros })));

/** Returns how many times longer than in free play's own network a request or an election can take. */
export const latencyScaleVersusFreePlay = ({ protocol, scenario }: Run): number =>
  Math.max(
    timeoutScaleOf(protocol, scenario),
    isPlaced(scenario) ? Math.ceil(clientSlownessOf(protocol, scenario)) : 1,
  );

/**
 * Scales a delay for a cluster with regions, by the same factor as the servers' timeouts. The result must also be
 * longer than a reply to the furthest client plus that client's read.
 */
const scaleDelay = ({ protocol, scenario }: Run, micros: Micros): Micros => {
  if (!isPlaced(scenario)) return micros;
  const latencies = (scenario.regions?.latencyMicros ?? []).flat(2);
  return Math.max(
    micros * Math.ceil(slownessOf(protocol, scenario)),
    micros + 2 * Math.max(...latencies),
  );
};

/** Slows a run's links, at an instant that no other action shares. */
export const applySlowLinkPlan = (run: Run, timing: SlowLinkPlan): void => {
  if (timing.length === 0) return;
  run.advanceTo(run.nowMicros + SEPARATE_ACTIONS_MICROS);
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
  run.advanceTo(run.nowMicros + SEPARATE_ACTIONS_MICROS);
};

/** Whether a protocol's safety assumes a bound on delays. A slow link would then be a second fault. */
export const assumesSynchrony = (protocol: Protocol, scenario: Scenario): boolean =>
  protocol.monitors
    .filter(({ isAboutTime, isTimedSafety }) => isTimedSafety || !isAboutTime)
    .flatMap(({ id }) => declarationsFor(protocol, id, parametersOf(protocol, scenario)))
    .some(({ delayBound, roundTripBound }) => (delayBound ?? roundTripBound) !== undefined);
