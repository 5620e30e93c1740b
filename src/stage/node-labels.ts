import { formatList } from '../kit/presentation/words.ts';
import type { ClusterSummary } from '../session/view/cluster-summary.ts';
import {
  MAX_SLOTS_PER_ROW,
  type StorageCell,
  type StorageColumn,
} from '../session/view/columns.ts';
import type { NodeId } from '../sim/data/identifiers.ts';
import type { Copy } from '../sim/protocol/copies.ts';
import type { Topology } from '../sim/protocol/topology.ts';
import { cssColour, type ValueHues } from '../ui/epoch.ts';
import type { NodeAppearance } from './appearance.ts';
import { describeStoredCopy } from './chips/chip-text.ts';

/** The words around a server, which depend on the rest of the cluster. */
export interface NodeLabels {
  /** The server's role. Empty unless the role distinguishes it from the other servers. */
  readonly role: string;
  /** The server's most important stored values, in words: `x=1, x=2 (not committed)`. */
  readonly data: string;
  /**
   * The CSS colour of the server's most important value or, if the cluster has no values, of a warning such as a list
   * of suspects. Null if only other servers have such data, and undefined if no server has.
   */
  readonly tint: string | null | undefined;
  /** What other servers think of this one: `suspected by n1`. Empty if they trust it. */
  readonly suspicion: string;
  readonly isDeclaredFailed: boolean;
}

const MAX_NAMED_ACCUSERS = 2;
const MAX_SERVERS_WITH_ALL_ROLES = 12;

const accusersOf = (
  { servers }: ClusterSummary,
  list: 'suspects' | 'declaredFailed',
): ReadonlyMap<NodeId, readonly NodeId[]> => {
  const accusers = new Map<NodeId, NodeId[]>();
  for (const { id, status, description } of servers) {
    if (status === 'down') continue;
    for (const suspect of description[list] ?? []) {
      const known = accusers.get(suspect);
      if (known === undefined) accusers.set(suspect, [id]);
      else known.push(id);
    }
  }
  return accusers;
};

const accusation = (verb: string, accusers: readonly NodeId[] = []): string => {
  if (accusers.length === 0) return '';
  return `${verb} by ${accusers.length > MAX_NAMED_ACCUSERS ? `${accusers.length} nodes` : formatList(accusers)}`;
};

/**
 * Returns whether every server has the same role, which is then not worth showing. It is false if any server is waiting
 * for a quorum, leads or is not up.
 */
const isRoleUniversal = (looks: readonly NodeAppearance[]): boolean =>
  looks.every(
    ({ leads, quorums, specialRole, status }) =>
      specialRole === looks[0]?.specialRole && status === 'up' && !leads && quorums.length === 0,
  );

/**
 * In a large cluster, returns the role that most servers have. That role is not drawn, since it would only clutter the
 * stage.
 */
const crowdRoleOf = (looks: readonly NodeAppearance[]): string | undefined => {
  if (looks.length <= MAX_SERVERS_WITH_ALL_ROLES) return undefined;
  const counts = new Map<string, number>();
  for (const { specialRole, status, traitor } of looks)
    if (status === 'up' && !traitor) counts.set(specialRole, (counts.get(specialRole) ?? 0) + 1);
  return [...counts].find(([, count]) => count > looks.length / 2)?.[0];
};

const describeData = (id: NodeId, columns: readonly StorageColumn[]): string =>
  columns
    .filter(({ cells }) => cells.has(id))
    .slice(0, MAX_SLOTS_PER_ROW)
    .sort((a, b) => a.order - b.order)
    .flatMap(
      ({ cells }) => cells.get(id)?.copies.slice(-MAX_SLOTS_PER_ROW).map(describeStoredCopy) ?? [],
    )
    .join(', ');

const findColumn = (
  { columns }: ClusterSummary,
  matches: (cell: StorageCell) => boolean,
): StorageColumn | undefined => columns.find(({ cells }) => [...cells.values()].some(matches));

const isWarning = ({ colour }: Copy): boolean => colour === 'caution' || colour === 'bad';

/**
 * Returns the roles that a topology gives to servers. They are the only part of the topology on which the labels
 * depend.
 */
export const topologyRolesOf = (
  topology: Topology | null,
): Readonly<Record<NodeId, string>> | undefined =>
  topology?.kind === 'graph' ? topology.roles : undefined;

/** Returns the labels of all servers. */
export const labelNodes = (
  looks: readonly NodeAppearance[],
  summary: ClusterSummary,
  topology: Topology | null,
  palette: ValueHues,
): readonly (readonly [NodeId, NodeLabels])[] => {
  const isUniversal = isRoleUniversal(looks) && !summary.servers[0]?.description.stateLabel;
  const crowdRole = crowdRoleOf(looks);
  const suspecting = accusersOf(summary, 'suspects');
  const declaring = accusersOf(summary, 'declaredFailed');
  const graphRoles = topologyRolesOf(topology);
  const tinting =
    findColumn(summary, ({ content }) => content !== '') ??
    findColumn(summary, ({ copies }) => copies.some(isWarning));
  return looks.map(({ id, specialRole, status, role, traitor }, index) => {
    const cell = tinting?.cells.get(id);
    const copy = cell?.content ? cell.copies.at(-1) : cell?.copies.findLast(isWarning);
    const isStanding =
      summary.servers[index]?.holdings.role !== undefined && status === 'up' && !traitor;
    return [
      id,
      {
        role: isStanding
          ? role
          : (isUniversal || specialRole === crowdRole ? '' : specialRole) ||
            (graphRoles?.[id] ?? ''),
        data: describeData(id, summary.columns),
        tint: tinting && (copy ? cssColour(copy.colour, palette) : null),
        isDeclaredFailed: declaring.has(id),
        suspicion:
          accusation('declared failed', declaring.get(id)) ||
          accusation('suspected', suspecting.get(id)),
      },
    ];
  });
};
