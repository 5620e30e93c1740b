import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { ReplicaData } from '../../sim/protocol/replica-data.ts';
import type { NodeView } from '../../sim/protocol/world-view.ts';
import { compareDecisions } from './compare-decisions.ts';
import { compareLogs } from './compare-logs.ts';
import { compareVersions, replicasOf, sideOf } from './compare-versions.ts';
import {
  groupBy,
  type Held,
  idsOf,
  type Lag,
  type ReplicaConflict,
  type ReplicaDifference,
} from './difference.ts';

/** What a comparison needs to know about a server. */
export type ComparedServer = Pick<NodeView, 'id' | 'status' | 'state' | 'behaviour'>;

/** A replica is `current` if it is neither behind another nor in conflict with one. */
export type ReplicaStatus = 'current' | 'behind' | 'conflict';

/** Replicas that are all equal. */
export interface Agreement {
  readonly kind: 'equal';
  readonly nodes: readonly NodeId[];
  readonly data: ReplicaData['kind'];
  /** What the decisions or the named logs are about, or the key whose replicas `nodes` are. Empty for all the data. */
  readonly subject: string;
  /** The versions of that key, or the only decision. */
  readonly labels: readonly string[];
}

/** The gravest difference between the replicas. A conflict also lists the servers that are only behind. */
export type ReplicaClaim =
  | Agreement
  | Lag
  | (ReplicaConflict & { readonly behind: readonly NodeId[] });

/** How the running replicas relate to each other. */
export interface ReplicaComparison {
  readonly statuses: ReadonlyMap<NodeId, ReplicaStatus>;
  readonly claim: ReplicaClaim;
  /** Every conflict, one for each log, key or decision. */
  readonly conflicts: readonly ReplicaConflict[];
  /** The replicas that are behind only in knowing what is committed. */
  readonly uninformed: readonly NodeId[];
}

type ComparingProtocol = Pick<Protocol, 'replicaData' | 'replicaMembers'>;

/** Returns the servers whose replicas should be equal: the members that are neither down nor Byzantine. */
export const comparedServers = <Server extends ComparedServer>(
  { replicaMembers }: ComparingProtocol,
  servers: readonly Server[],
): readonly Server[] => {
  const running = servers.filter(
    ({ behaviour, status }) => status !== 'down' && status !== 'removed' && !behaviour,
  );
  const members = replicaMembers?.(running);
  return running.filter(({ id }) => members?.includes(id) ?? true);
};

/** Returns each server's data. */
export const readReplicas = (
  { replicaData }: ComparingProtocol,
  servers: readonly ComparedServer[],
): readonly Held<ReplicaData>[] =>
  servers.flatMap(({ id, state }) => (replicaData?.(state) ?? []).map((data) => ({ id, data })));

/** Returns the data of some kinds. */
export const ofKind = <Kind extends ReplicaData['kind']>(
  all: readonly Held<ReplicaData>[],
  ...kinds: readonly Kind[]
) =>
  all.filter((each): each is Held<ReplicaData & { readonly kind: Kind }> =>
    kinds.some((kind) => kind === each.data.kind),
  );

const agreementOf = (all: readonly Held<ReplicaData>[], key: string | null): Agreement => {
  const { data } = all[0] as Held<ReplicaData>; // the caller has two replicas
  const nodes = [...new Set(idsOf(all))];
  const equal = { kind: 'equal', nodes, data: data.kind, subject: '', labels: [] } as const;
  if (data.kind === 'decisions') {
    const values = data.isPartial || data.decisions.size > 1 ? [] : [...data.decisions.values()];
    return { ...equal, subject: data.subject, labels: values.flatMap((value) => value ?? []) };
  }
  if (data.kind !== 'versions')
    return data.name ? { ...equal, subject: 'each group that they share' } : equal;
  if (key === null) return equal;
  const side = sideOf(replicasOf(ofKind(all, 'versions'), key), key);
  return side.labels.length > 0 && side.nodes.length > 1
    ? { ...equal, subject: key, nodes: side.nodes, labels: side.labels }
    : equal;
};

/**
 * Says which replicas are behind or in conflict, from the protocol's `replicaData`. The claim is about `key` if that
 * differs as gravely as any. Returns null if there are not two replicas to compare.
 */
export const compareReplicas = (
  protocol: ComparingProtocol,
  servers: readonly ComparedServer[],
  key: string | null = null,
): ReplicaComparison | null => {
  if (protocol.replicaData === undefined) return null;
  const all = readReplicas(protocol, comparedServers(protocol, servers));
  const nodes = [...new Set(idsOf(all))];
  if (nodes.length < 2) return null;
  const stores = ofKind(all, 'versions');
  const keys = new Set([key ?? [], ...stores.map(({ data }) => [...data.versions.keys()])].flat());
  const differences: readonly ReplicaDifference[] = [
    ...groupBy(ofKind(all, 'log', 'chain'), ({ data }) => data.name ?? '').map(compareLogs),
    ...[...keys].map((each) => compareVersions(stores, each)),
    ...compareDecisions(ofKind(all, 'decisions')),
  ];
  const conflicting = new Set(differences.flatMap((each) => each.conflicting));
  const lagging = new Set(differences.flatMap((each) => each.behind));
  const statuses = new Map(
    nodes.map((id): [NodeId, ReplicaStatus] => [
      id,
      conflicting.has(id) ? 'conflict' : lagging.has(id) ? 'behind' : 'current',
    ]),
  );
  const conflicts = differences.flatMap(({ conflict }) => conflict ?? []);
  const behind = nodes.filter((id) => statuses.get(id) === 'behind');
  const claim = conflicts[0]
    ? { ...conflicts[0], behind }
    : (differences.find(({ lag }) => lag)?.lag ?? agreementOf(all, key));
  const uninformed = behind.filter((id) =>
    differences.every((each) => !each.behind.includes(id) || each.uninformed?.includes(id)),
  );
  return { statuses, claim, conflicts, uninformed };
};
