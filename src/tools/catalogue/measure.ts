import { findLostWrites } from '../../check/durability/lost-writes.ts';
import { operationCosts } from '../../check/messages-per-operation.ts';
import { distributionOf } from '../../check/metrics/distribution.ts';
import { historyOperationOf } from '../../check/run-history.ts';
import type { Measured, PartitionAvailability } from '../../protocols/catalogue-entry.ts';
import { randomFaultScript } from '../../scenario/random-faults.ts';
import type { Evaluation } from '../../sim/evaluation.ts';
import type { NodeId } from '../../sim/identifiers.ts';
import type { Intervention } from '../../sim/intervention.ts';
import type { OperationKind } from '../../sim/operation.ts';
import type { Protocol } from '../../sim/protocol.ts';
import { Run } from '../../sim/run.ts';
import type { ClientSpecification, Scenario } from '../../sim/scenario.ts';
import { type Micros, milliseconds, seconds } from '../../sim/time.ts';

/** Caps the cluster size to keep the build fast. */
const MAX_SERVERS = 5;

/** Faults are injected both at start-up and in steady state. */
const strikesAtMicros: readonly Micros[] = [milliseconds(1), seconds(3)];

/** The recovery time allowed after a fault, and the observation time that follows. */
const GRACE_MICROS: Micros = seconds(4);
const WATCHED_MICROS: Micros = seconds(6);

const RANDOM_RUNS = 20;

const serverNames = (count: number): readonly NodeId[] =>
  Array.from({ length: count }, (_, place) => `n${place + 1}`);

/** The read-only operations. */
const reads: readonly OperationKind[] = ['get'];

/**
 * Picks the workload's operations: the playground's writes, preferring plain ones, or reads if the
 * protocol has no writes.
 */
const writesOf = (protocol: Protocol, clients: readonly ClientSpecification[]) => {
  const drawn = clients.flatMap(({ workload }) => workload?.operations ?? []);
  const kinds = [drawn, protocol.operations].map((each) =>
    each.filter((kind) => !reads.includes(kind)),
  );
  const written = kinds.find((each) => each.length > 0) ?? protocol.operations;
  return written.includes('put') ? (['put'] as const) : written.slice(0, 1);
};

/** Returns the playground without faults and with two clients that only write. */
const normalCase = (protocol: Protocol): Scenario => {
  const opened = protocol.scenarios[0]?.scenario;
  if (opened === undefined) throw new Error(`${protocol.title} has no scenario to measure.`);
  const operations = writesOf(protocol, opened.clients);
  const [first, second] = opened.clients;
  const nodes = Math.min(opened.nodes, MAX_SERVERS);
  const servers = serverNames(nodes);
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

const runOf = (protocol: Protocol, scenario: Scenario, monitors = false): Run => {
  const run = Run.start(protocol, scenario, { monitors });
  run.advanceTo(scenario.untilMicros);
  return run;
};

const costOf = (protocol: Protocol, scenario: Scenario): Measured['cost'] => {
  const { records, operations } = runOf(protocol, scenario);
  const clients = new Set(operations.map(({ client }) => client));
  const ofClients = new Map<string, number>();
  for (const { sent } of records) {
    for (const { operation, from, to } of sent) {
      if (operation === null || !(clients.has(from) || clients.has(to))) continue;
      ofClients.set(operation, (ofClients.get(operation) ?? 0) + 1);
    }
  }
  const onlyReads = protocol.operations.every((kind) => reads.includes(kind));
  const answered = operationCosts(records, operations).filter(
    (_, place) =>
      operations[place]?.outcome === 'ok' &&
      (onlyReads || operations[place].operation.kind !== 'get'),
  );
  const messages = distributionOf(
    answered.map((cost) => cost.messages - (ofClients.get(cost.id) ?? 0)),
  );
  const delays = distributionOf(
    answered.flatMap(({ messageDelays }) => (messageDelays === null ? [] : [messageDelays])),
  );
  if (messages === null || delays === null) return null;
  return { servers: scenario.nodes, messages: messages.p50, messageDelays: delays.p50 };
};

/** Lists all combinations of a given size. */
const choicesOf = (servers: readonly NodeId[], count: number): readonly (readonly NodeId[])[] => {
  if (count === 0) return [[]];
  return servers.flatMap((server, place) =>
    choicesOf(servers.slice(place + 1), count - 1).map((others) => [server, ...others]),
  );
};

/** Returns the clients that can still complete a write after these interventions. */
const servedAfter = (
  protocol: Protocol,
  scenario: Scenario,
  interventions: readonly Intervention[],
  atMicros: Micros,
): ReadonlySet<NodeId> => {
  const from = atMicros + GRACE_MICROS;
  const { operations } = runOf(protocol, {
    ...scenario,
    script: interventions.map((intervention) => ({ atMicros, intervention })),
    untilMicros: from + WATCHED_MICROS,
  });
  return new Set(
    operations
      .filter(({ outcome, invokedAtMicros }) => outcome === 'ok' && invokedAtMicros >= from)
      .map(({ client }) => client),
  );
};

const clientNames = (scenario: Scenario): readonly NodeId[] =>
  scenario.clients.map((_, place) => `c${place + 1}`);

const crashesTolerated = (protocol: Protocol, scenario: Scenario): number => {
  const servers = serverNames(scenario.nodes);
  const clients = clientNames(scenario);
  const survives = (killed: readonly NodeId[]): boolean => {
    const kills = killed.map((node): Intervention => ({ kind: 'kill', node }));
    return strikesAtMicros.every((atMicros) => {
      const served = servedAfter(protocol, scenario, kills, atMicros);
      return clients.every((client) => served.has(client));
    });
  };
  let tolerated = 0;
  while (
    tolerated < servers.length - 1 &&
    choicesOf(servers, tolerated + 1).every((killed) => survives(killed))
  ) {
    tolerated += 1;
  }
  return tolerated;
};

/** Tests partitions with c1 on the majority side and c2 on the minority side. */
const cutAvailability = (protocol: Protocol, scenario: Scenario): PartitionAvailability => {
  const servers = serverNames(scenario.nodes);
  const cuts = choicesOf(servers, Math.max(1, Math.floor((servers.length - 1) / 2)));
  const served = cuts.flatMap((smaller) => {
    const larger = servers.filter((server) => !smaller.includes(server));
    const parting: Intervention = {
      kind: 'partition',
      groups: [
        [...larger, 'c1'],
        [...smaller, 'c2'],
      ],
    };
    return strikesAtMicros.map((atMicros) => servedAfter(protocol, scenario, [parting], atMicros));
  });
  if (!served.every((clients) => clients.has('c1'))) return 'neither';
  return served.every((clients) => clients.has('c2')) ? 'both' : 'larger';
};

const randomFaultRuns = (protocol: Protocol, scenario: Scenario): readonly Run[] =>
  Array.from({ length: RANDOM_RUNS }, (_, seed) => {
    const healedAtMicros = seconds(6);
    const clients = scenario.clients.map((client): ClientSpecification => {
      if (client.workload === undefined) return client;
      const [kind = 'put'] = client.workload.operations;
      const operations = protocol.operations.includes('get') ? [kind, 'get' as const] : [kind];
      const everyMicros = [milliseconds(60), milliseconds(160)] as const;
      return { ...client, workload: { ...client.workload, operations, everyMicros } };
    });
    return runOf(
      protocol,
      {
        ...scenario,
        seed,
        clients,
        script: randomFaultScript(seed, scenario.nodes, healedAtMicros),
        untilMicros: healedAtMicros + seconds(4),
      },
      true,
    );
  });

const losesWrites = ({ operations }: Run): boolean =>
  findLostWrites(
    operations.flatMap((operation) => {
      const judged = historyOperationOf(operation);
      return judged === null ? [] : [judged];
    }),
  ).length > 0;

/** Measures a protocol's cost and availability, with and without faults. Deterministic. */
export const measure = (protocol: Protocol, { costStory }: Evaluation): Measured => {
  const scenario = normalCase(protocol);
  const toCount = protocol.scenarios.find(({ id }) => id === costStory)?.scenario;
  const faulty = randomFaultRuns(protocol, scenario);
  const isReadable = protocol.operations.includes('get') && protocol.operations.includes('put');
  return {
    servers: scenario.nodes,
    cost: costOf(protocol, toCount ?? scenario),
    crashesTolerated: crashesTolerated(protocol, scenario),
    cut: cutAvailability(protocol, scenario),
    lostWrites: isReadable
      ? { runs: faulty.length, losing: faulty.filter(losesWrites).length }
      : null,
    broken: [...new Set(faulty.flatMap(({ broken }) => broken.map(({ monitor }) => monitor.id)))],
  };
};
