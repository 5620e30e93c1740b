import { formatTruncatedList } from '../../kit/presentation/words.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { SideStatus } from '../stage-view.ts';

const MAX_LISTED = 5;

/**
 * Describes each node's side of a partition in a sentence. `hidesConclusions` omits what the side can still do, which
 * could give away the answer to a question.
 */
export const describePartitionSides = (
  sideStatuses: readonly SideStatus[],
  hidesConclusions: boolean,
): ReadonlyMap<NodeId, string> =>
  new Map(
    (sideStatuses.length > 1 ? sideStatuses : []).flatMap(
      ({ part: { clients, servers }, sentence }) => {
        const status = hidesConclusions ? '' : ` (${sentence})`;
        const text =
          servers.length > 0
            ? `On the side of ${formatTruncatedList(servers, MAX_LISTED)}${status}.`
            : 'Cut off from every server.';
        return [...servers, ...clients].map((id) => [id, text] as const);
      },
    ),
  );
