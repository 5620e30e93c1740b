import type { ClusterView, Condition, Fate, OperationRecord } from '../../../kit/internal.ts';
import { describeShortage, describeWrite } from '../../families/agreement/endings.ts';
import type { Entry } from '../algorithm/history.ts';
import { firstUnlearned, quorumsOf, type Server, type Vote } from '../algorithm/state.ts';

/** Says whether a write is chosen, and who has learned it. */
export const fate = (request: OperationRecord, cluster: ClusterView<Server>): Fate | null => {
  const isOwn = ({ command }: Entry): boolean => command.id === request.id;
  const vote = cluster.notes<Vote>('vote').find(({ data }) => data.history.some(isOwn))?.data;
  // A checkpoint does not list its commands, but it covers all that were learned in its instance.
  const learnedIn = cluster
    .notes<{ readonly command: string; readonly instance: number }>('learned')
    .find(({ data }) => data.command === request.id)?.data.instance;
  const isOpen = vote && cluster.servers.every(({ state }) => state.instance <= vote.instance);
  if (learnedIn === undefined && !isOpen) return null;
  return describeWrite(request, cluster, {
    label: 'Chosen',
    notes: ['vote', 'learned'],
    holds: (server) =>
      server.vote.history.some(isOwn) || server.proposed.some(({ id }) => id === request.id),
    hasExecuted: ({ instance, learned }) =>
      learned.some(isOwn) || instance > (learnedIn ?? instance),
  });
};

/** Says which kind of ballot the next command can use. */
export const condition = (cluster: ClusterView<Server>): Condition | null => {
  const [latest] = cluster.running.toSorted(
    ({ state: a }, { state: b }) => b.instance - a.instance || b.vote.ballot - a.vote.ballot,
  );
  if (latest === undefined) return null;
  const { classic, fast } = quorumsOf(latest.state);
  const most = Math.max(...cluster.running.map(({ id }) => cluster.reachableFrom(id).length));
  const { ballot, kind } = latest.state.vote;
  const fastPath =
    most >= fast
      ? `commands that commute need no leader, only ${fast} acceptors`
      : `it needs ${fast} acceptors and only ${most} are connected, so a command must wait for a classic ballot`;
  return (
    describeShortage(
      cluster,
      (server) => most < classic || firstUnlearned(server) !== undefined,
      classic,
      ', which even a classic ballot needs',
    ) ?? {
      kind,
      label: 'Available',
      harm: null,
      nodes: [latest.id],
      value: ballot,
      isImplied: true,
      text: `Ballot ${ballot} is ${kind}: ${kind === 'fast' ? fastPath : `until the next checkpoint, commands go through a leader and need ${classic} acceptors`}.`,
    }
  );
};
