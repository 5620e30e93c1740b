import {
  type ClusterView,
  type Condition,
  type Fate,
  formatFailureReason,
  type NodeId,
  type OperationRecord,
  type Sentence,
  say,
} from '../../../kit/internal.ts';
import { serversWhere } from '../stores/reach.ts';
import type { About } from './note-parts.ts';
import {
  type Decision,
  operationOf,
  type TransactionId,
  writesOf,
  writesText,
} from './transactions.ts';

/** How to find a transaction at the servers. */
interface TransactionLookup<Server> {
  /** The notes with which a transaction starts. */
  readonly notes: readonly string[];
  /** Returns `commit` or `abort` once the server has decided. */
  readonly decisionAt: (server: Server, transaction: TransactionId) => string | null | undefined;
  readonly isOpenAt: (server: Server, transaction: TransactionId) => boolean;
}

/** Says whether a transaction has committed. A client that retries can start several, of which at most one commits. */
export const describeTransaction = <Server>(
  { id, operation, outcome, reason }: OperationRecord,
  cluster: ClusterView<Server>,
  { decisionAt, isOpenAt, notes }: TransactionLookup<Server>,
): Fate | null => {
  const writes = writesOf(operation);
  const attempts = cluster
    .notes<About>(...notes)
    .map(({ data }) => data.transaction)
    .filter((each) => operationOf(each) === id);
  if (writes === null || attempts.length === 0) return null;
  const subject = say`Your transaction ${{ writes: writesText(writes) }}`;
  const deciders = (transaction: TransactionId, decision: Decision): readonly NodeId[] =>
    cluster.servers
      .filter(({ state }) => decisionAt(state, transaction) === decision)
      .map((each) => each.id);
  for (const value of attempts) {
    const [nodes, aborters] = [deciders(value, 'commit'), deciders(value, 'abort')];
    if (nodes.length === 0) continue;
    const committed = say`${subject} is committed at ${{ nodes }}`;
    const voters = cluster
      .notes<About>('vote-yes')
      .flatMap(({ data, node }) => (data.transaction === value ? node : []));
    const forgetful = cluster
      .where((server) => !decisionAt(server, value) && !isOpenAt(server, value))
      .filter((each) => voters.includes(each));
    if (forgetful.length > 0 && aborters.length === 0)
      return {
        kind: 'lost',
        effect: 'lost',
        keepsCopies: true,
        label: 'Partly lost',
        holders: nodes,
        nodes: forgetful,
        value,
        ...say`${committed} but lost at ${{ forgetful }}, where a crash erased the vote and the writes.`,
      };
    return aborters.length > 0
      ? {
          kind: 'split',
          effect: 'inconsistent',
          label: 'Split decision',
          holders: nodes,
          nodes,
          value,
          ...say`${committed} but aborted at ${{ aborters }}, which violates atomicity.`,
        }
      : {
          kind: 'committed',
          effect: 'done',
          label: 'Committed',
          holders: serversWhere(
            cluster,
            (server) => decisionAt(server, value) === 'commit' || isOpenAt(server, value),
          ),
          nodes,
          value,
          ...say`${committed}.`,
        };
  }
  const value = attempts.find(
    (each) =>
      deciders(each, 'abort').length === 0 &&
      cluster.servers.some(({ state }) => isOpenAt(state, each)),
  );
  return value === undefined
    ? {
        kind: 'aborted',
        effect: 'refused',
        label: 'Aborted',
        holders: [],
        value: id,
        ...say`${subject} is aborted${outcome === 'fail' && reason ? say` (${{ reason: formatFailureReason(reason) }})` : ''}, so none of its writes takes effect.`,
      }
    : {
        kind: 'in-doubt',
        effect: 'pending',
        label: 'Undecided',
        holders: serversWhere(cluster, (server) => isOpenAt(server, value)),
        value,
        ...say`${subject} is undecided.`,
      };
};

/** Names a transaction after a preposition, unless it is the user's latest request: ` for the earlier transaction b=1`. */
export const nameIfEarlier = (
  { requests }: ClusterView,
  preposition: string,
  transaction: TransactionId,
): Sentence | string => {
  const request = requests.find(({ id }) => id === operationOf(transaction));
  if (request === requests.at(-1)) return '';
  const writes = request && writesOf(request.operation);
  return writes
    ? say` ${preposition} the earlier transaction ${{ earlier: writesText(writes) }}`
    : ` ${preposition} another transaction`;
};

/** Describes a cluster in which no running server waits for a decision. `shards` are the servers that store keys. */
export const describeIdle = ({ world }: ClusterView, shards: readonly NodeId[]): Condition => {
  const nodes = shards.filter((id) => world.node(id).status !== 'up');
  if (nodes.length > 0)
    return {
      kind: 'shard-down',
      label: 'Shard down',
      harm: null,
      nodes,
      isImplied: true,
      ...say`No new transaction that writes a key of ${{ shards: nodes.join(' or ') }} can commit, because each key is on one server only.`,
    };
  const advice =
    world.cutLinks().length > 0
      ? ' A transaction can commit only if its coordinator reaches every participant.'
      : '';
  return {
    kind: 'idle',
    label: 'Idle',
    harm: null,
    isImplied: true,
    text: `No transaction is in doubt, and no key is locked.${advice}`,
  };
};
