import type { ReplicaVersion, ReplicaVersions } from '../../sim/protocol/replica-data.ts';
import {
  type AgreeingReplicas,
  groupBy,
  type Held,
  idsOf,
  type ReplicaDifference,
} from './difference.ts';

type Store = Held<ReplicaVersions>;

/** Describes the versions of a key that a server stores. */
export const describeVersions = (data: ReplicaVersions, key: string): readonly ReplicaVersion[] =>
  (data.versions.get(key) ?? []).map((version) => data.describe(version, key));

/** Returns the servers that should store a key. */
export const replicasOf = (stores: readonly Store[], key: string): readonly Store[] =>
  stores.filter(({ data }) => data.isReplicaOf?.(key) ?? true);

/** Returns the versions that a group of equal replicas stores. */
export const sideOf = (group: readonly Store[], key: string): AgreeingReplicas => {
  const versions =
    group.map(({ data }) => describeVersions(data, key)).find(({ length }) => length > 0) ?? [];
  return {
    nodes: idsOf(group),
    labels: versions.map(({ label }) => label),
    detail: versions[0]?.detail,
  };
};

/** Compares the replicas of one key. */
export const compareVersions = (stores: readonly Store[], key: string): ReplicaDifference => {
  const groups = groupBy(replicasOf(stores, key), ({ data }) =>
    describeVersions(data, key)
      .flatMap(({ id, isDeletion }) => (isDeletion ? [] : id))
      .sort()
      .join('\n'),
  );
  const hasSeen = (group: readonly Store[], other: readonly Store[]): boolean =>
    other.every(({ data }) =>
      (data.versions.get(key) ?? []).every((version) =>
        group.some((each) => each.data.hasSeen(version, key)),
      ),
    );
  const dominates = (group: readonly Store[], other: readonly Store[]): boolean =>
    group !== other && hasSeen(group, other) && !hasSeen(other, group);
  const behind = groups.filter((group) => groups.some((other) => dominates(other, group)));
  const latest = groups.filter((group) => !behind.includes(group));
  const position = { kind: 'versions', name: key } as const;
  const ahead = latest.find((group) => behind.some((other) => dominates(group, other)));
  const lacking = behind.filter((other) => ahead && dominates(ahead, other)).flat();
  const missing = (ahead ?? []).flatMap(({ data }) =>
    (data.versions.get(key) ?? [])
      .filter((version) => lacking.every((each) => !each.data.hasSeen(version, key)))
      .map((version) => data.describe(version, key).label),
  );
  return {
    conflicting: latest.length > 1 ? idsOf(latest.flat()) : [],
    behind: idsOf(behind.flat()),
    conflict:
      latest.length > 1
        ? { kind: 'conflict', position, sides: latest.map((group) => sideOf(group, key)) }
        : null,
    lag: ahead
      ? {
          kind: 'behind',
          position,
          nodes: idsOf(stores.filter((store) => lacking.includes(store))),
          lacks: 'item',
          labels: [...new Set(missing)],
        }
      : null,
  };
};
