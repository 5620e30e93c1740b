import {
  type ClusterView,
  type Condition,
  type Fate,
  formatList,
  type OperationRecord,
  operationIdOf,
} from '../../../kit/internal.ts';
import { type DataCentre, quorumOf } from '../algorithm/state.ts';

type Cluster = ClusterView<DataCentre>;

/** Says where a deposit or withdrawal has taken effect, or why a request waits. */
export const fate = ({ id, operation }: OperationRecord, cluster: Cluster): Fate | null => {
  const { servers, where } = cluster;
  const behind = where(({ attaching }) =>
    attaching.some(({ request }) => operationIdOf(request) === id),
  );
  if (behind.length > 0)
    return {
      kind: 'attaching',
      effect: 'pending',
      label: 'Held back',
      holders: null,
      nodes: behind,
      value: id,
      text: `Your request waits at ${formatList(behind)} for an update that its client has already seen.`,
    };
  if (!('value' in operation)) return null;
  const name = `Your ${operation.kind === 'deposit(value)' ? 'deposit' : 'withdrawal'} of ${operation.value}`;
  const nodes = servers.filter(({ state }) => state.results.get(id)).map((each) => each.id);
  const missing = servers.filter(({ state }) => !state.results.has(id)).map((each) => each.id);
  const isUp = (server: string): boolean => cluster.world.node(server).status !== 'down';
  const extent = nodes.some(isUp) ? 'Partly replicated' : 'Not replicated';
  if (nodes.length > 0)
    return {
      kind: 'applied',
      effect: 'done',
      label: missing.some(isUp) ? extent : nodes.length > 1 ? 'Replicated' : 'Stored',
      holders: nodes,
      missing,
      nodes,
      value: id,
      text: `${name} was applied at ${formatList(nodes)}.`,
    };
  return servers.some(({ state }) => state.results.has(id))
    ? {
        kind: 'insufficient',
        effect: 'refused',
        label: 'Refused',
        holders: [],
        value: id,
        text: `${name} was refused, because its data centre saw too little money.`,
      }
    : null;
};

/** Reports an overdraft, a withdrawal that cannot finish, or the balances. */
export const condition = (cluster: Cluster): Condition | null => {
  const { running } = cluster;
  const overdrawn = cluster.where(({ balance }) => balance < 0);
  if (overdrawn.length > 0)
    return {
      kind: 'overdrawn',
      label: 'Overdrawn',
      harm: 'damage',
      nodes: overdrawn,
      text: `The account is overdrawn at ${formatList(overdrawn)}.`,
    };
  const blocked = cluster.where(({ role }) => role === 'blocked');
  if (blocked.length > 0)
    return {
      kind: 'blocked',
      overridesFate: true,
      label: 'Blocked',
      harm: 'blocked',
      nodes: blocked,
      text: `${formatList(blocked)} cannot order withdrawals, because a committed one depends on a missing deposit.`,
    };
  const nodes = cluster.where(
    ({ queue, self }) => queue.length > 0 && cluster.reachableFrom(self.id).length < quorumOf(self),
  );
  if (nodes.length > 0)
    return {
      kind: 'no-quorum',
      label: 'No quorum',
      harm: 'blocked',
      nodes,
      text: `${formatList(nodes)} cannot reach a majority, so withdrawals wait there. Deposits still work.`,
    };
  const value = running[0]?.state.balance;
  if (value === undefined) return null;
  return running.every(({ state }) => state.balance === value)
    ? {
        kind: 'same-balance',
        label: 'Converged',
        harm: null,
        value,
        text: `Every running data centre has a balance of ${value}.`,
      }
    : {
        kind: 'different-balances',
        label: 'Balances differ',
        harm: 'divergence',
        text: `The balance is ${formatList(running.map(({ id, state }) => `${state.balance} at ${id}`))}, until the data centres can exchange updates.`,
      };
};
