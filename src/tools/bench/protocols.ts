import { loadProtocol, protocols } from '../../protocols/index.ts';
import { Monitoring } from '../../sim/monitoring.ts';
import type { Protocol } from '../../sim/protocol.ts';
import type { Scenario } from '../../sim/scenario.ts';
import { milliseconds, seconds } from '../../sim/time.ts';
import { World } from '../../sim/world/world.ts';

/** A protocol's simulation speed with all monitors. */
export interface ProtocolRate {
  readonly what: string;
  readonly messages: number;
  readonly messagesPerSecond: number;
  readonly eventsPerSecond: number;
}

/** Playgrounds run until they fall idle, up to this limit. */
const LONGEST_MICROS = seconds(600);
const LEAST_MILLISECONDS = 1_000;

const measureOne = (protocol: Protocol, scenario: Scenario, what: string): ProtocolRate => {
  let messages = 0;
  let events = 0;
  let took = 0;
  for (let round = 0; took < LEAST_MILLISECONDS; round++) {
    const monitoring = new Monitoring(protocol, scenario);
    let arrived = 0;
    const start = performance.now();
    const world = new World(protocol, scenario, {
      onRecord: (record) => {
        monitoring.observe(record);
        if (record.kind === 'deliver' || record.kind === 'lost') arrived += 1;
      },
    });
    world.advanceTo(Math.min(scenario.untilMicros, LONGEST_MICROS));
    // The first round warms up the JIT compiler.
    if (round === 0) continue;
    took += performance.now() - start;
    messages += arrived;
    events += world.eventCount;
  }
  const perSecond = (count: number): number => (count * 1_000) / took;
  return {
    what,
    messages,
    messagesPerSecond: perSecond(messages),
    eventsPerSecond: perSecond(events),
  };
};

/** The clusters that the bench measures. */
const gossipBenchSizes = [100, 1_000] as const;

/**
 * Returns a push-pull gossip scenario of `virtualSeconds`, with ten cycles per second, a write
 * every 250 ms, and checksum-based anti-entropy in every fifth cycle.
 */
const gossipBenchScenario = (nodes: number, virtualSeconds: number): Scenario => ({
  protocol: 'gossip',
  seed: 1,
  nodes,
  clients: [
    {
      workload: {
        everyMicros: [milliseconds(250), milliseconds(250)],
        keys: ['x', 'y', 'z'],
        operations: ['put'],
      },
    },
  ],
  parameters: { rumours: 'pushPull', antiEntropy: 'pushPull', antiEntropyEvery: 5 },
  script: [],
  untilMicros: seconds(virtualSeconds),
});

/** Measures each protocol's playground, and gossip in large clusters. */
export const measureProtocols = async (): Promise<readonly ProtocolRate[]> => {
  const rates: ProtocolRate[] = [];
  for (const { id, title, load } of protocols) {
    const protocol = await load();
    const first = protocol.scenarios[0];
    if (first === undefined) throw new Error(`${id} has no scenario.`);
    rates.push(measureOne(protocol, first.scenario, `${title}, ${first.scenario.nodes} nodes`));
  }
  const gossip = await loadProtocol('gossip');
  if (gossip === null) throw new Error('There is no gossip to measure.');
  for (const nodes of gossipBenchSizes) {
    rates.push(measureOne(gossip, gossipBenchScenario(nodes, 10), `Gossip, ${nodes} nodes`));
  }
  return rates;
};
