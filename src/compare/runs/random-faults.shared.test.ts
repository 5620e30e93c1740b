import { expect, it } from 'vitest';
import { RunObserver } from '../../check/run/run-observer.ts';
import { guaranteedIn } from '../../protocols/testing/every-folder/folders.ts';
import { isCompared } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { randomFaultScript } from '../../scenario/random-faults.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { milliseconds, seconds } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { ClientSpecification, Scenario } from '../../sim/scenario/scenario.ts';
import { defaultWorkloadKinds } from '../../sim/scenario/workload-kinds.ts';
import { serverIds } from '../../sim/world/nodes.ts';
import { World } from '../../sim/world/world.ts';
import { writeKindOf } from '../table/compared-protocol.ts';

const MAX_SERVERS = 5;
const RANDOM_RUNS = 20;
const FAULTS = [
  'crashes',
  'restarts',
  'pauses',
  'cuts',
  'loss',
  'duplication',
  'reordering',
] as const;

/** Returns the playground without faults and with two clients that only write. */
const normalCase = (protocol: Protocol): Scenario => {
  const opened = protocol.scenarios[0]?.scenario;
  if (opened === undefined) throw new Error(`${protocol.title} has no scenario to measure.`);
  const operations = [writeKindOf(protocol)];
  const [first, second] = opened.clients;
  const nodes = Math.min(opened.nodes, MAX_SERVERS);
  const servers = serverIds({ nodes });
  /** Substitutes the last server for one that the smaller cluster lacks. */
  const nearest = (server: NodeId): NodeId => (servers.includes(server) ? server : `n${nodes}`);
  const writing = (client: ClientSpecification | undefined): ClientSpecification => ({
    ...client,
    ...(client?.prefers === undefined ? {} : { prefers: nearest(client.prefers) }),
    workload: {
      everyMicros: [milliseconds(350), milliseconds(650)],
      keys: ['x', 'y'],
      ...client?.workload,
      operations,
    },
  });
  return {
    ...opened,
    nodes,
    clients: [writing(first), writing(second)],
    script: [],
    untilMicros: seconds(10),
  };
};

const withRandomFaults = (protocol: Protocol, scenario: Scenario, seed: number): Scenario => {
  const healedAtMicros = seconds(6);
  const clients = scenario.clients.map((client): ClientSpecification => {
    if (client.workload === undefined) return client;
    const [kind = 'put'] = client.workload.operations;
    const operations = defaultWorkloadKinds(protocol).includes('get')
      ? [kind, 'get' as const]
      : [kind];
    const everyMicros = [milliseconds(60), milliseconds(160)] as const;
    return { ...client, workload: { ...client.workload, operations, everyMicros } };
  });
  return {
    ...scenario,
    seed,
    clients,
    script: randomFaultScript(seed, scenario.nodes, healedAtMicros),
    untilMicros: healedAtMicros + seconds(4),
  };
};

const observe = (protocol: Protocol, scenario: Scenario): RunObserver => {
  const properties = protocol.monitors.flatMap(({ id, kind }) => (kind === 'always' ? [id] : []));
  const observer = new RunObserver(protocol, scenario, { properties });
  const world = new World(protocol, scenario, { onRecord: observer.observe });
  world.advanceTo(scenario.untilMicros);
  observer.judge(world);
  return observer;
};

export const appliesTo = isCompared;

export const tests: SharedTests = (protocol) => {
  it('violates none of its guarantees under random faults that they tolerate', () => {
    const scenario = normalCase(protocol);
    const promised = guaranteedIn(protocol, scenario.parameters ?? {}, FAULTS);
    for (let seed = 0; seed < RANDOM_RUNS; seed += 1) {
      const { findings } = observe(protocol, withRandomFaults(protocol, scenario, seed));
      const broken = findings.map(({ monitor }) => monitor.id);
      expect(
        promised.filter((verdict) => broken.includes(verdict)),
        `seed ${seed}`,
      ).toEqual([]);
    }
  });

  it('completes writes when there are no faults', () => {
    const { operations } = observe(protocol, normalCase(protocol));
    expect(operations.map(({ outcome }) => outcome)).toContain('ok');
  });
};
