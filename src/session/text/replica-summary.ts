import type { ReplicaComparison, ReplicaStatus } from '../../check/replicas/comparison.ts';
import { formatList, formatTruncatedList } from '../../kit/presentation/words.ts';
import { describeReplicas } from '../../narration/text.ts';

/** The maximum number of names in a spoken list. A longer list is tiresome to listen to. */
const MOST_NAMES = 9;

/** Lists names for a screen reader. A long list is cut short after its first names. */
export const formatNames = (names: readonly string[]): string =>
  names.length > MOST_NAMES ? formatTruncatedList(names, MOST_NAMES - 1) : formatList(names);

/** Says which running replicas are in conflict or behind, and then describes the most serious difference. */
export const summariseReplicas = ({ claim, statuses }: ReplicaComparison): string => {
  if (claim.kind === 'equal') return 'No running replica is behind or in conflict.';
  if (statuses.size > 0 && [...statuses.values()].every((each) => each === 'current'))
    return claim.kind === 'behind' && claim.lacks === 'uncommitted item'
      ? 'The running replicas differ only in updates that are uncommitted or have not arrived.'
      : 'The running replicas differ only in updates that have not arrived.';
  const having = (status: ReplicaStatus, label: string): readonly string[] => {
    const nodes = [...statuses.keys()].filter((id) => statuses.get(id) === status);
    return nodes.length === 0 ? [] : [`${label}: ${formatNames(nodes)}.`];
  };
  const isTagged = (id: string): boolean => statuses.get(id) !== 'current';
  const replicas =
    claim.kind === 'conflict'
      ? { ...claim, behind: [] }
      : { ...claim, nodes: claim.nodes.filter(isTagged) };
  const hasDetail = replicas.kind === 'conflict' || replicas.nodes.length > 0;
  return [
    ...having('conflict', 'In conflict'),
    ...having('behind', 'Behind'),
    ...(hasDetail
      ? [describeReplicas({ kind: 'replicas', replicas, key: null, value: null }).text]
      : []),
  ].join(' ');
};
