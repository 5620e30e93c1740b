import type { NodeId } from '../../sim/data/identifiers.ts';
import type { ClusterUnderTest } from './cluster.ts';

/** A healthy cluster that has replicated the value `first`. */
interface Start {
  readonly leader: NodeId;
  readonly epoch: number;
  readonly follower: NodeId;
  readonly followers: readonly NodeId[];
}

/** A fault, and a procedure that puts the cluster's reaction into words. */
export interface Experiment {
  readonly id: string;
  readonly nodes?: number;
  readonly observe: (cluster: ClusterUnderTest, start: Start) => Promise<string>;
}

/** How many timeouts pass before we conclude that a fault has caused no reaction. */
const QUIET_TIMEOUTS = 6;
const FAILOVER_TIMEOUTS = 15;
const START_TIMEOUTS = 60;
const POLL_TIMEOUTS = 0.5;

/** Polls until the result is not null, or the time is up. */
const waitFor = async <Value>(
  cluster: ClusterUnderTest,
  timeouts: number,
  poll: () => Promise<Value | null>,
): Promise<Value | null> => {
  for (let waited = 0; waited < timeouts; waited += POLL_TIMEOUTS) {
    const value = await poll();
    if (value !== null) return value;
    await cluster.sleep(POLL_TIMEOUTS);
  }
  return null;
};

/** Waits until exactly one of the servers leads, and answers a read. */
const waitForLeader = (
  cluster: ClusterUnderTest,
  among = cluster.servers,
  timeouts = FAILOVER_TIMEOUTS,
) =>
  waitFor(cluster, timeouts, async () => {
    const statuses = await Promise.all(among.map(cluster.status));
    const [leader, rival] = among.filter((_, index) => statuses[index]?.leads);
    if (leader === undefined || rival !== undefined || statuses.includes(null)) return null;
    const value = await cluster.read(leader);
    const epoch = statuses[among.indexOf(leader)]?.epoch ?? 0;
    return value === null ? null : { leader, epoch, value };
  });

const without = (servers: readonly NodeId[], server: NodeId): readonly NodeId[] =>
  servers.filter((each) => each !== server);

const isolate = (
  cluster: ClusterUnderTest,
  server: NodeId,
  from = without(cluster.servers, server),
) => cluster.cut(from.flatMap((other) => [[server, other] as const, [other, server] as const]));

const observeRequests = async (cluster: ClusterUnderTest, server: NodeId): Promise<string> => {
  const reads = (await cluster.read(server)) !== null;
  const writes = await cluster.write(server, 'second');
  return `read ${reads ? 'succeeds' : 'fails'}, write ${writes ? 'succeeds' : 'fails'}`;
};

const observeLeader = async (cluster: ClusterUnderTest, leader: NodeId): Promise<string> => {
  const stepsDown = await waitFor(cluster, QUIET_TIMEOUTS, async () =>
    (await cluster.status(leader))?.leads === false ? true : null,
  );
  return `${stepsDown ? 'steps down' : 'still leads'}, ${await observeRequests(cluster, leader)}`;
};

const observeElection = async (
  cluster: ClusterUnderTest,
  { epoch, leader }: Start,
  timeouts = QUIET_TIMEOUTS,
): Promise<string> => {
  await cluster.sleep(timeouts);
  const now = await waitForLeader(cluster);
  if (now === null) return 'no single leader';
  return now.leader === leader && now.epoch === epoch ? 'no election' : 'election';
};

const observeFailover = async (
  cluster: ClusterUnderTest,
  among: readonly NodeId[],
): Promise<string> => {
  const next = await waitForLeader(cluster, among);
  if (next === null) return 'no failover';
  return `failover, value ${next.value === 'first' ? 'kept' : 'lost'}`;
};

const observeValue = async (cluster: ClusterUnderTest): Promise<string> => {
  await cluster.sleep(QUIET_TIMEOUTS);
  const now = await waitForLeader(cluster);
  if (now === null) return 'no single leader';
  return now.value === '' ? 'value lost' : `${now.value} value survives`;
};

/** The experiments that run on both the real programs and their models. */
export const EXPERIMENTS: readonly Experiment[] = [
  {
    id: 'kill-leader',
    observe: async (cluster, { followers, leader }) => {
      await cluster.apply('kill', leader);
      return observeFailover(cluster, followers);
    },
  },
  {
    id: 'isolate-leader',
    observe: async (cluster, { leader }) => {
      await isolate(cluster, leader);
      return observeLeader(cluster, leader);
    },
  },
  {
    id: 'heal',
    observe: async (cluster, { followers, leader }) => {
      await isolate(cluster, leader);
      const isAcknowledged = await cluster.write(leader, 'minority');
      const next = await waitForLeader(cluster, followers);
      if (next !== null) await cluster.write(next.leader, 'majority');
      await cluster.heal();
      return `minority write ${isAcknowledged ? 'succeeds' : 'fails'}, ${await observeValue(cluster)}`;
    },
  },
  {
    id: 'rejoin-follower',
    observe: async (cluster, start) => {
      await isolate(cluster, start.follower);
      await cluster.sleep(QUIET_TIMEOUTS);
      await cluster.heal();
      return observeElection(cluster, start);
    },
  },
  {
    id: 'lose-majority',
    observe: async (cluster, { followers, leader }) => {
      for (const follower of followers) await cluster.apply('kill', follower);
      return observeLeader(cluster, leader);
    },
  },
  {
    id: 'cut-one-link',
    observe: async (cluster, start) => {
      await isolate(cluster, start.leader, [start.follower]);
      return observeElection(cluster, start);
    },
  },
  { id: 'ask-follower', observe: (cluster, { follower }) => observeRequests(cluster, follower) },
  {
    id: 'restart-leader',
    observe: async (cluster, { leader }) => {
      await cluster.apply('kill', leader);
      await cluster.apply('restart', leader);
      return observeValue(cluster);
    },
  },
  {
    id: 'pause-leader',
    observe: async (cluster, { followers, leader }) => {
      await cluster.apply('pause', leader);
      const next = await waitForLeader(cluster, followers);
      if (next !== null) await cluster.write(next.leader, 'majority');
      await cluster.apply('resume', leader);
      return observeValue(cluster);
    },
  },
  {
    id: 'ask-isolated-follower',
    observe: async (cluster, { follower }) => {
      await isolate(cluster, follower);
      await cluster.sleep(QUIET_TIMEOUTS);
      return observeRequests(cluster, follower);
    },
  },
  {
    id: 'cut-towards-leader',
    observe: async (cluster, { followers, leader }) => {
      await cluster.cut(followers.map((follower) => [follower, leader]));
      return observeFailover(cluster, followers);
    },
  },
  {
    id: 'cut-one-link-and-write',
    observe: async (cluster, start) => {
      await isolate(cluster, start.leader, [start.follower]);
      for (let waited = 0; waited < QUIET_TIMEOUTS; waited += POLL_TIMEOUTS) {
        await cluster.write(start.leader, `${waited}`);
        await cluster.sleep(POLL_TIMEOUTS);
      }
      return observeElection(cluster, start, 0);
    },
  },
  {
    id: 'kill-two-of-five',
    nodes: 5,
    observe: async (cluster, { followers, leader }) => {
      await cluster.apply('kill', leader);
      const next = await waitForLeader(cluster, followers);
      if (next === null) return 'no failover';
      await cluster.sleep(QUIET_TIMEOUTS);
      await cluster.apply('kill', next.leader);
      return `failover, then ${await observeFailover(cluster, without(followers, next.leader))}`;
    },
  },
];

/** Returns the number of servers that an experiment needs. */
export const sizeOf = ({ nodes = 3 }: Experiment): number => nodes;

/** Writes a value to a new cluster, and returns an experiment's outcome. Trials take turns among the followers. */
export const runExperiment = async (
  cluster: ClusterUnderTest,
  { observe }: Experiment,
  trial: number,
): Promise<string> => {
  const first = await waitForLeader(cluster, cluster.servers, START_TIMEOUTS);
  if (first !== null)
    await waitFor(cluster, 2, async () => (await cluster.write(first.leader, 'first')) || null);
  await cluster.sleep(2);
  const start = await waitForLeader(cluster);
  if (start?.value !== 'first') throw new Error('The cluster did not accept its first write.');
  const followers = without(cluster.servers, start.leader);
  const follower = followers[trial % followers.length] ?? start.leader;
  return observe(cluster, { ...start, follower, followers });
};
