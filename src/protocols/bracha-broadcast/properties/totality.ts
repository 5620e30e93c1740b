import {
  Ability,
  Cluster,
  type Deadlines,
  type EventRecord,
  formatList,
  livenessMonitor,
  type Micros,
  type Monitor,
  type MonitorSetup,
  type NodeId,
  Obligations,
  type OpenObligation,
  taskDeadlines,
  type Violation,
  violation,
} from '../../../kit/internal.ts';
import { corruptedBy } from '../../families/agreement/byzantine.ts';
import { brachaNode } from '../algorithm/node.ts';
import {
  type BroadcastId,
  broadcastPlace,
  formatBroadcast,
  instanceOf,
  type Server,
} from '../algorithm/state.ts';
import { correctQuorum, facts, progressObligation, progressTerms, statements } from './claims.ts';

/** A broadcast that `server` must deliver because another correct server has. */
interface OwedDelivery extends OpenObligation {
  readonly server: NodeId;
  readonly name: string;
  readonly broadcast: BroadcastId;
  sinceMicros: Micros;
}

const keyOf = (server: NodeId, name: string): string => `${server} ${name}`;

/** The deliveries that correct servers owe. A crashed server owes none until it restarts. */
class OwedDeliveries extends Obligations<OwedDelivery> {
  readonly #factsOf: ReturnType<typeof facts>;
  /** By correct server, then by broadcast. */
  readonly #missing: Map<NodeId, Map<string, OwedDelivery>>;
  readonly #delivered = new Set<string>();
  readonly #crashed = new Set<NodeId>();

  constructor(setup: MonitorSetup, deadlines: Deadlines<OwedDelivery> | null) {
    super({ noun: 'owed delivery', plural: 'owed deliveries', result: 'each made' }, deadlines);
    this.#factsOf = facts(setup);
    this.#missing = new Map(setup.nodes.map((node) => [node, new Map()]));
  }

  observe(record: EventRecord): void {
    const corrupted = corruptedBy(record);
    if (corrupted !== null) {
      this.#suspend(record, corrupted);
      this.#missing.delete(corrupted);
    }
    if (record.kind === 'intervention' && record.entry.intervention.kind === 'kill')
      this.#suspend(record, record.entry.intervention.node);
    const started = record.kind === 'start' ? brachaNode.read(record.after) : null;
    if (started !== null) this.#resume(record, started);
    for (const fact of this.#factsOf(record))
      if (fact.kind === 'delivered') this.#deliver(record, fact.node, fact);
  }

  #suspend(record: EventRecord, server: NodeId): void {
    this.#crashed.add(server);
    for (const name of this.#missing.get(server)?.keys() ?? [])
      this.cancel(record, keyOf(server, name));
  }

  #resume(record: EventRecord, server: Server): void {
    const { id } = server.self;
    this.#crashed.delete(id);
    for (const [name, owed] of this.#missing.get(id) ?? [])
      if (instanceOf(server, owed.broadcast).delivered === null)
        this.add(record, keyOf(id, name), owed);
  }

  #deliver(record: EventRecord, node: NodeId, broadcast: BroadcastId): void {
    const name = formatBroadcast(broadcast);
    if (this.#delivered.has(name)) {
      this.#missing.get(node)?.delete(name);
      return this.meet(record, keyOf(node, name));
    }
    this.#delivered.add(name);
    for (const [server, missing] of this.#missing) {
      if (server === node) continue;
      const pending = `${node} has delivered ${name}, but ${server} has not`;
      const owed = { server, name, broadcast, pending, sinceMicros: record.atMicros };
      missing.set(name, owed);
      if (!this.#crashed.has(server)) this.add(record, keyOf(server, name), owed);
    }
  }
}

/** Whether every message of a broadcast between these servers has arrived. */
const isQuiescent = (servers: readonly Server[], broadcast: BroadcastId): boolean => {
  const views = servers.map((server) => ({
    id: server.self.id,
    instance: instanceOf(server, broadcast),
  }));
  const includesSender = views.some(({ id }) => id === broadcast.sender);
  return views.every(
    ({ id, instance: own }) =>
      (!includesSender || id in own.echoes) &&
      views.every(
        ({ instance }) =>
          instance.echoes[id] === own.echoes[id] && instance.readies[id] === own.readies[id],
      ),
  );
};

/** A faulty server may still help some of the stuck servers, so several are evidence. */
const MAX_FRAMED = 5;

/** Byzantine servers may stay silent forever, so a quiescent broadcast can be judged without a deadline. */
const watchQuiescence = (nodes: readonly NodeId[]): ((record: EventRecord) => Violation | null) => {
  const correct = new Set(nodes);
  const cluster = new Cluster(nodes);
  const states = new Map<NodeId, Server>();
  return (record) => {
    correct.delete(corruptedBy(record) ?? '');
    cluster.observe(record);
    const server = brachaNode.read(record.after);
    if (server === null || states.get(server.self.id)?.instances === server.instances) return null;
    states.set(server.self.id, server);
    const { latest } = server;
    if (latest === null) return null;
    const honest = [...states.values()].filter(({ self }) => correct.has(self.id));
    const running = honest.filter(({ self }) => cluster.statusOf(self.id) === 'up');
    // A stopped server may never return, so it counts as one of the f faults if there is room.
    const servers = running.length >= correctQuorum(nodes.length) ? running : honest;
    const stuck = servers
      .filter((each) => instanceOf(each, latest).delivered === null)
      .map(({ self }) => self.id);
    if (stuck.length === 0 || stuck.length === servers.length || !isQuiescent(servers, latest))
      return null;
    const others = servers.map(({ self }) => self.id).filter((id) => !stuck.includes(id));
    return violation(
      stuck,
      `${formatList(others)} delivered ${formatBroadcast(latest)}, but ${formatList(stuck)} could not follow without help from a faulty server.`,
      'Only some correct servers can deliver',
      [...others.slice(0, 1), ...stuck.slice(-MAX_FRAMED)].map((node) => ({
        node,
        place: broadcastPlace(latest),
      })),
    );
  };
};

/** Totality, which is pending while a delivery is owed, and violated once it has become impossible. */
export const totality: Monitor = {
  ...statements.totality,
  kind: 'always',
  watch: (setup) => {
    const owed = new OwedDeliveries(setup, null);
    const findStuck = watchQuiescence(setup.nodes);
    return owed.attachTo((record) => {
      owed.observe(record);
      return findStuck(record);
    });
  },
};

/** Totality with a deadline, which also detects messages that never arrive. */
export const timelyTotality: Monitor = livenessMonitor(
  statements['timely-totality'],
  progressTerms.within,
  (setup) => {
    // In a partial partition, a server's quorum may include one that lied to it earlier.
    const ability = new Ability(setup, { ...progressTerms, partitions: 'complete' });
    const obligation = progressObligation(setup);
    const owed = new OwedDeliveries(
      setup,
      taskDeadlines(
        ability,
        obligation,
        'the broadcast',
        ({ pending }, duration) => `${pending} after ${duration}`,
      ),
    );
    return owed.attachTo((record) => {
      const found = owed.check(record);
      if (found !== null) return found;
      obligation.observe(record);
      owed.observe(record);
      if (ability.observe(record)) {
        owed.setCircumstances(record, ability.circumstances);
        owed.reschedule();
      }
      return null;
    });
  },
);
