import type { NodeId } from '../../../sim/data/identifiers.ts';
import { runStory } from '../compile-story.ts';
import { formatRegions } from '../regions.ts';
import { latencyMillisOf } from '../replies.ts';

const REGIONS = ['Europe', 'America', 'Asia'] as const;

/** The number of replicas in each region. The first region has the leader. */
export type ReplicasPerRegion = readonly number[];

/** Placements of five replicas. */
export const placements = [[5], [3, 2], [2, 3], [3, 1, 1], [2, 2, 1]] as const;

/** A run in which a client writes before and after one region fails. */
export interface RegionOutage {
  readonly region: string;
  readonly servers: readonly NodeId[];
  readonly story: string;
  readonly healthyLatencyMillis: number | null;
  readonly survives: boolean;
}

/** Runs Raft once for the loss of each region that has replicas. */
export const runOutages = (placement: ReplicasPerRegion): Promise<readonly RegionOutage[]> => {
  const regionOfServer = placement.flatMap((count, index) =>
    Array.from({ length: count }, () => REGIONS[index]),
  );
  const groups = REGIONS.slice(0, placement.length).map((region) => ({
    region,
    servers: regionOfServer.flatMap((each, index) => (each === region ? `n${index + 1}` : [])),
  }));
  const members = Object.fromEntries(
    groups.map(({ region, servers }, index) => [
      region,
      index === 0 ? [...servers, 'c1'] : servers,
    ]),
  );
  return Promise.all(
    groups.map(async ({ region, servers }) => {
      const story = `# Replicas placed ${placement.join(' + ')}, and ${region} fails (ends 4 s)
on raft
with nodes ${regionOfServer.length}, disks 1 ms, timeout 300 ms, attempts 6, heartbeatInterval 150 ms, electionTimeoutMinimum 400 ms, electionTimeoutMaximum 800 ms
${formatRegions(members, 40)}
0 ms campaign n1 "n1, in Europe, starts the first election."
300 ms c1 put x=1 to n1 "c1 writes x=1. The leader replies once the nearest majority has stored it."
600 ms crash ${servers.join(' ')} "Every server in ${region} fails."
2 s c1 put x=2 "c1 tries to write x=2, which needs a majority of the original servers."`;
      const [before, after] = (await runStory(story)).operations;
      return {
        region,
        servers,
        story,
        healthyLatencyMillis: latencyMillisOf(before),
        survives: after?.outcome === 'ok',
      };
    }),
  );
};
