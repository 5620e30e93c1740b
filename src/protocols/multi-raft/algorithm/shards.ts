import {
  applyToStore,
  emptyStore,
  inKeyOrder,
  isSameValue,
  type NodeId,
  type OperationResult,
  SharedMap,
  withEntry,
} from '../../../kit/internal.ts';
import type { RaftServer } from '../../raft/algorithm/embedded.ts';
import { note } from '../teaching/notes.ts';
import { sendEach, startReplica, stepGroup } from './groups.ts';
import { contains, type KeyRange, nextMember, positionOf } from './ranges.ts';
import {
  createShard,
  type Entry,
  type Node,
  type Proposal,
  type Response,
  routeFor,
  type Shard,
} from './state.ts';

const setShard = ({ state }: Node, shard: Shard): void => {
  state.shards = withEntry(state.shards, shard.range.group, shard);
};

const isOutOfRange = (node: Node, { range }: Shard, { operation }: Proposal): boolean =>
  node.ruleEnabled('multi-raft/check-range') &&
  !contains(range, positionOf(node.parameters, operation.key));

const succeed = (
  group: string,
  { gateway, request }: Proposal,
  result: OperationResult,
): readonly Response[] =>
  request === null ? [] : [{ type: 'result', group, gateway, request, result }];

const rejectKey = (node: Node, { range }: Shard, proposal: Proposal): readonly Response[] => {
  const { gateway, operation, request } = proposal;
  const { group } = range;
  note(node, 'wrong-range', { proposal, range });
  return request === null
    ? []
    : [
        {
          type: 'rejected',
          reason: 'wrong range',
          group,
          gateway,
          request,
          route: routeFor(node.state, operation.key),
        },
      ];
};

/** Moves the keys from `key` upwards to a new group on the same servers. The member after `proposer` campaigns first. */
export const splitShard = (node: Node, group: string, key: string, proposer: NodeId): void => {
  const { parameters, state } = node;
  const shard = state.shards.get(group);
  const start = positionOf(parameters, key);
  if (shard === undefined || start === shard.range.start || !contains(shard.range, start)) return;
  const { range, store } = shard;
  const splits = shard.splits + 1;
  const lower = { ...range, end: start };
  const upper = { ...range, start, group: `${group}.${splits}` };
  const valuesIn = (half: KeyRange) =>
    SharedMap.from(
      [...store.values].filter(([each]) => contains(half, positionOf(parameters, each))),
    );
  const { sessions } = node.ruleEnabled('multi-raft/split-copies-sessions') ? store : emptyStore;
  setShard(node, {
    ...shard,
    range: lower,
    splits,
    load: 0,
    store: { ...store, values: valuesIn(lower) },
  });
  setShard(node, createShard(upper, { values: valuesIn(upper), sessions }));
  state.disks = withEntry(state.disks, upper.group, null);
  startReplica(node, upper, nextMember(range, proposer));
  note(node, 'split', { group, upper });
};

const applyEntry = (node: Node, shard: Shard, { proposal }: Entry): readonly Response[] => {
  setShard(node, shard);
  if (proposal === undefined) return [];
  if (isOutOfRange(node, shard, proposal) && node.ruleEnabled('multi-raft/recheck-on-apply'))
    return rejectKey(node, shard, proposal);
  const { operation, proposer, request } = proposal;
  const { group } = shard.range;
  if (operation.kind === 'split') {
    splitShard(node, group, operation.key, proposer);
    return succeed(group, proposal, { kind: 'done' });
  }
  const { answer, store } = applyToStore(shard.store, { operation, request }, true);
  setShard(node, { ...shard, store, load: shard.load + 1 });
  const isLeader = node.state.rafts.get(group)?.role === 'leader';
  note(node, isLeader && operation.kind !== 'get' ? 'commit' : 'apply', { group, proposal });
  return answer === null ? [] : succeed(group, proposal, answer.result);
};

/** Applies a group's newly committed entries. On its leader, returns the responses for the gateways. */
export const applyCommitted = (node: Node, group: string): readonly Response[] => {
  const { state } = node;
  const raft = state.rafts.get(group);
  const applied = state.shards.get(group)?.applied ?? 0;
  if (raft === undefined || raft.commitIndex <= applied) return [];
  const responses = raft.log.slice(applied, raft.commitIndex).flatMap((entry) => {
    const shard = state.shards.get(group);
    return shard === undefined
      ? []
      : applyEntry(node, { ...shard, applied: shard.applied + 1 }, entry);
  });
  return raft.role === 'leader' ? responses : [];
};

const pendingProposals = ({ log }: RaftServer, { applied }: Shard): readonly Proposal[] =>
  log.slice(applied).flatMap(({ proposal }: Entry) => proposal ?? []);

/** Appends a proposal to a group's log, or returns a rejection if its route was stale. */
export const propose = (node: Node, group: string, proposal: Proposal): readonly Response[] => {
  const { id, state } = node;
  const { gateway, operation, request } = proposal;
  const raft = state.rafts.get(group);
  const shard = state.shards.get(group);
  if (shard !== undefined && isOutOfRange(node, shard, proposal))
    return rejectKey(node, shard, proposal);
  if (shard === undefined || raft?.role !== 'leader') {
    const route = shard && raft?.leaderId ? { range: shard.range, leader: raft.leaderId } : null;
    note(node, 'not-leader');
    return request === null
      ? []
      : [{ type: 'rejected', reason: 'not leader', group, gateway, request, route }];
  }
  if (operation.kind === 'split' && !node.ruleEnabled('multi-raft/split-through-log')) {
    node.sendAll(shard.range.members, { type: 'split', group, key: operation.key });
    splitShard(node, group, operation.key, id);
    return succeed(group, proposal, { kind: 'done' });
  }
  if (
    pendingProposals(raft, shard).some(
      (each) => each.gateway === gateway && isSameValue(each.request, request),
    )
  )
    return [];
  const entry: Entry = {
    term: raft.currentTerm,
    command: null,
    proposal: { ...proposal, proposer: id },
  };
  sendEach(node, stepGroup(node, group, { type: 'propose', entry }));
  note(node, 'append', { group, proposal });
  return [];
};

/** Proposes a split at the median key of each range that this server leads and that has reached the threshold. */
export const splitBusyShards = (node: Node): void => {
  const { id, parameters, state } = node;
  if (parameters.splitAfter === 0) return;
  for (const [group, { load, store }] of state.shards) {
    if (load < parameters.splitAfter || state.rafts.get(group)?.role !== 'leader') continue;
    const keys = inKeyOrder(
      new Map([...store.values.keys()].map((key) => [positionOf(parameters, key), key])),
    );
    const key = keys[Math.floor(keys.length / 2)]?.[1];
    if (key !== undefined && keys.length > 1)
      propose(node, group, { operation: { kind: 'split', key }, request: null, gateway: id });
  }
};
