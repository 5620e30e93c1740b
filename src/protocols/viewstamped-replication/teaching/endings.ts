import {
  type ClusterView,
  type Condition,
  type Fate,
  formatServers,
  type OperationRecord,
  operationIdOf,
  say,
} from '../../../kit/internal.ts';
import { describeLeadership, describeWrite } from '../../families/agreement/endings.ts';
import { nameWrite } from '../../families/stores/fates.ts';
import {
  type Entry,
  isPrimary,
  quorumSize,
  type Replica,
  recoveryQuorumSize,
} from '../algorithm/state.ts';

/** Says whether a write is committed, merely logged, or gone. */
export const fate = (record: OperationRecord, cluster: ClusterView<Replica>): Fate | null => {
  const isOwn = ({ request }: Entry): boolean => operationIdOf(request) === record.id;
  const result = describeWrite(record, cluster, {
    label: 'Committed',
    notes: ['prepare', 'commit'],
    holds: ({ log }) => log.slice(0).some(isOwn),
    hasExecuted: ({ commitNumber, log }) => log.slice(0, commitNumber).some(isOwn),
  });
  if (!result?.holders) return result;
  // A crashed replica has lost a log that was only in memory.
  const holders = cluster.servers
    .filter(
      ({ id, state, status }) =>
        result.holders?.includes(id) && (status !== 'down' || state.stored !== null),
    )
    .map(({ id }) => id);
  if (holders.length === result.holders.length) return result;
  const write = `Your ${nameWrite(record.operation).text}`;
  const isCommitted = result.effect === 'done';
  if (holders.length === 0)
    return {
      kind: 'erased',
      ...(isCommitted
        ? { effect: 'lost', label: 'Lost' }
        : { effect: 'discarded', label: 'Discarded' }),
      holders,
      nodes: result.holders,
      value: record.id,
      text: `${write} was ${isCommitted ? 'committed, but is' : 'neither committed nor acknowledged, and is'} now in no log: a crash erased it from the memory of ${formatServers(result.holders)}, and no other replica has kept it.`,
    };
  return isCommitted
    ? { ...result, holders }
    : {
        ...result,
        holders,
        nodes: holders,
        ...say`${write} is stored on ${{ nodes: holders }}, but not executed.`,
      };
};

/** Says who is primary, or why a view change or a recovery cannot finish. */
export const condition = (cluster: ClusterView<Replica>): Condition | null => {
  const nodes = cluster.where(({ role }) => role === 'recovering');
  const first = cluster.running.find(({ id }) => id === nodes[0])?.state;
  if (first !== undefined) {
    const needed = recoveryQuorumSize(first);
    return first.configuration.members.length - nodes.length < needed
      ? {
          kind: 'recovering',
          label: 'Cannot recover',
          harm: 'blocked',
          nodes,
          text: `${formatServers(nodes, 'has', 'have')} lost the log, so the group is stuck for good. Recovery needs ${needed} replicas that still have it.`,
        }
      : {
          kind: 'recovering',
          label: 'Recovering',
          harm: 'blocked',
          nodes,
          text: `${formatServers(nodes, 'keeps', 'keep')} sending RECOVERY, which needs replies from ${needed} normal replicas, including the primary.`,
        };
  }
  return describeLeadership(cluster, {
    title: 'primary',
    epochName: 'view',
    leads: (replica) => (isPrimary(replica) ? replica.view : null),
    hasQuorum: (replica, reachable) =>
      cluster.where(
        ({ self, view }) =>
          view <= replica.view &&
          reachable.includes(self.id) &&
          replica.configuration.members.includes(self.id),
      ).length >= quorumSize(replica),
    unstable:
      'The view changes indefinitely: in every view, some backup cannot hear the primary, and the others join its view change.',
    leaderless:
      'No view can start, because its primary needs DOVIEWCHANGE from a quorum. Until then, no request is served.',
  });
};
