import { Monitoring } from '../../sim/monitoring.ts';
import type { Protocol } from '../../sim/protocol.ts';
import { Run } from '../../sim/run.ts';
import type { Scenario } from '../../sim/scenario.ts';
import { World } from '../../sim/world/world.ts';
import { type BenchLoad, benchScenario, clusterSizes } from './scenario.ts';

/** Messages delivered or lost per second of wall time, for one cluster. */
export interface EngineRate {
  readonly nodes: number;
  readonly load: BenchLoad;
  readonly messages: number;
  readonly events: number;
  /** The bare world, including its fingerprint. */
  readonly messagesPerSecond: number;
  /** With event records and all monitors. */
  readonly monitoredPerSecond: number;
  /** As in the page: with monitors, operations and the full history. */
  readonly keptPerSecond: number;
  /** Virtual seconds per wall-clock second, for the bare world. */
  readonly speed: number;
}

const REPETITIONS = 5;

/**
 * Returns the fastest of several runs in milliseconds, which filters out other load on the machine.
 */
const bestMilliseconds = (go: () => void): number => {
  let best = Number.POSITIVE_INFINITY;
  for (let round = 0; round < REPETITIONS; round++) {
    const start = performance.now();
    go();
    best = Math.min(best, performance.now() - start);
  }
  return best;
};

const runWorld = (protocol: Protocol, scenario: Scenario): World => {
  const world = new World(protocol, scenario);
  world.advanceTo(scenario.untilMicros);
  return world;
};

const runMonitored = (protocol: Protocol, scenario: Scenario): number => {
  const monitoring = new Monitoring(protocol, scenario);
  let messages = 0;
  const world = new World(protocol, scenario, {
    onRecord: (record) => {
      monitoring.observe(record);
      if (record.kind === 'deliver' || record.kind === 'lost') messages += 1;
    },
  });
  world.advanceTo(scenario.untilMicros);
  return messages;
};

/**
 * Chooses a duration that gives every cluster about as many messages: 40 per follower per second.
 */
const virtualSecondsFor = (nodes: number): number => Math.ceil(2_800 / (nodes - 1));

const measureOne = (protocol: Protocol, nodes: number, load: BenchLoad): EngineRate => {
  const virtualSeconds = virtualSecondsFor(nodes);
  const scenario = benchScenario(nodes, load, virtualSeconds);
  const messages = runMonitored(protocol, scenario);
  const events = runWorld(protocol, scenario).eventCount;
  const alone = bestMilliseconds(() => runWorld(protocol, scenario));
  const monitored = bestMilliseconds(() => runMonitored(protocol, scenario));
  const kept = bestMilliseconds(() => {
    Run.start(protocol, scenario).advanceTo(scenario.untilMicros);
  });
  const perSecond = (tookMilliseconds: number): number => (messages * 1_000) / tookMilliseconds;
  return {
    nodes,
    load,
    messages,
    events,
    messagesPerSecond: perSecond(alone),
    monitoredPerSecond: perSecond(monitored),
    keptPerSecond: perSecond(kept),
    speed: (virtualSeconds * 1_000) / alone,
  };
};

/** Measures the engine's throughput by cluster size and load. */
export const measureEngine = (protocol: Protocol): readonly EngineRate[] =>
  clusterSizes.flatMap((nodes) =>
    (['idle', 'writes'] as const).map((load) => measureOne(protocol, nodes, load)),
  );
