import { seconds } from '../../../sim/data/time.ts';
import { runStory } from '../compile-story.ts';

/** Enough to keep a server busy while a reply is in transit. */
const CLIENTS_PER_SERVER = 2;
const CLUSTER_SIZES = [3, 5, 7] as const;

/** The requests that clients send, and whether they spread them over all servers. */
export const workloads = [
  { label: 'Reads at any replica', operation: 'get', isSpread: true },
  { label: 'Reads at the leader', operation: 'get', isSpread: false },
  { label: 'Writes', operation: 'put', isSpread: false },
] as const;

export type ReadScalingWorkload = (typeof workloads)[number];

/** The throughput of one cluster size. */
export interface Throughput {
  readonly servers: number;
  readonly story: string;
  readonly requestsPerSecond: number;
}

/** Saturates Zab clusters of several sizes, and counts the requests completed in one second after a warm-up. */
export const measureScaling = ({
  label,
  operation,
  isSpread,
}: ReadScalingWorkload): Promise<readonly Throughput[]> =>
  Promise.all(
    CLUSTER_SIZES.map(async (servers) => {
      const clients = Array.from(
        { length: CLIENTS_PER_SERVER * servers },
        (_, index) => `c${index + 1}`,
      );
      // The server with the highest ID wins Zab's first election.
      const preferences = clients.map(
        (client, index) => `${client} prefers n${isSpread ? (index % servers) + 1 : servers}`,
      );
      const story = `# ${label}, cluster of ${servers} (ends 2 s)
on zab
with nodes ${servers}, latency 1 ms, disks 0 ms, timeout 1 s, syncLimit 5 s, costs read 10 ms write 10 ms
with ${clients.join(' ')} ${operation} on x y z every 1 ms from 300 ms, ${preferences.join(', ')}
500 ms "Each client sends one request after another. A request costs the server that receives it 10 ms of CPU time."`;
      const { operations } = await runStory(story);
      const completed = operations.filter(
        ({ outcome, completedAtMicros }) =>
          outcome === 'ok' && (completedAtMicros ?? 0) > seconds(1),
      );
      return { servers, story, requestsPerSecond: completed.length };
    }),
  );
