/* Tells the stage how to draw the `quorum` guards of a user's machine. No run depends on this. */
import type { AnyStateNode } from 'xstate';
import type { PartitionAvailability, QuorumMeter } from '../../sim/protocol/descriptions.ts';
import type { Election } from '../../sim/protocol/election.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Count, QuorumPair, QuorumProgress } from '../../sim/protocol/quorums.ts';
import type { NodeState } from '../../sim/run/record.ts';
import type { AnyState } from '../node/types.ts';
import { readServerState } from '../node/values.ts';
import { cannot } from '../presentation/words.ts';
import { countQuorum, neededFor, nounOf } from '../statechart/quorum.ts';
import { type QuorumWait, readQuorumNote } from '../statechart/quorum-waits.ts';
import { activePaths } from '../statechart/state-values.ts';
import { canCoexist } from '../statechart/structure.ts';
import { describeAnyPart, titleFromId } from './defaults.ts';
import { findPendingRequest } from './pending-request.ts';
import { labelOfEntry, type StateFields, termOf } from './state-fields.ts';

const isActive = (server: AnyState, { path }: AnyStateNode): boolean =>
  activePaths(server['stateValue'] as never).some((active) =>
    path.every((key, depth) => key === active[depth]),
  );

/** Lists the quorums that a server is gathering, one for each list. */
const listGathering = (waits: readonly QuorumWait[], server: AnyState | null) =>
  waits
    .filter(({ transition }) => server !== null && isActive(server, transition.source))
    .filter(({ list }, index, all) => all.findIndex((each) => each.list === list) === index)
    .flatMap((wait) => {
      const count = server && countQuorum(wait, server, server.self.peers.length + 1);
      // A transition without a target is a standing rule. With an empty list, it has nothing to decide.
      return count && (wait.transition.target || count.have.length > 0) ? { wait, count } : [];
    });

/** Returns the meters of the quorums that a server is gathering. */
export const listQuorumMeters = (
  waits: readonly QuorumWait[],
  server: AnyState,
): readonly QuorumMeter[] =>
  listGathering(waits, server).map(({ count, wait }) => ({ label: nounOf(wait.list), ...count }));

/** Says whether a side has enough running servers for every quorum. What else it can serve stays unknown. */
const describeSide = (
  waits: readonly QuorumWait[],
  size: number,
  total: number,
): PartitionAvailability => {
  const unmet = waits.find((wait) => size < neededFor(wait, total));
  return {
    ...describeAnyPart(size, total),
    ...(unmet
      ? { ...cannot(`get ${neededFor(unmet, total)} ${nounOf(unmet.list)}`), brief: 'no quorum' }
      : { text: 'has a quorum', brief: 'quorum' }),
  };
};

/** Returns whether one quorum leads to a state that waits for another, as Paxos's promises lead to its acceptances. */
const leadsTo = (earlier: QuorumWait, later: QuorumWait): boolean =>
  earlier.list !== later.list &&
  (earlier.transition.target ?? []).some((state) => canCoexist(state, later.transition.source));

/** Names the log entry that a leader has just committed, or else the next of its own term. Undefined without a log. */
const labelEntryAtStake = (
  server: AnyState,
  fields: StateFields,
  isComplete: boolean,
): string | undefined => {
  const [log, commitIndex, term] = [fields.log, fields.commitIndex, fields.term].map(
    (name) => server[name ?? ''],
  );
  if (!Array.isArray(log) || typeof commitIndex !== 'number') return undefined;
  const entry = isComplete
    ? log[commitIndex - 1]
    : log.slice(commitIndex).find((each) => (termOf(each, fields) ?? term) === term);
  return entry === undefined ? undefined : labelOfEntry(entry);
};

/**
 * Returns the members that draw a machine's quorums. With a term, a quorum is drawn against the deciding quorum of an
 * earlier term. Without one, a read's first quorum is drawn against the last of the write before it.
 */
export const presentQuorums = (
  waits: readonly QuorumWait[],
  fields: StateFields = {},
): Pick<Protocol, 'describePart' | 'loadElection' | 'quorumPairing'> => {
  const hasTerm = fields.term !== undefined;
  const isFirst = (wait: QuorumWait): boolean => !waits.some((other) => leadsTo(other, wait));
  const isLast = (wait: QuorumWait): boolean => !waits.some((other) => leadsTo(wait, other));
  const isCampaign = (wait: QuorumWait): boolean => wait.elects || (hasTerm && !isLast(wait));

  /** Says what a quorum decides. `served` is a state that still holds the client's request. */
  const describeDecision = (
    wait: QuorumWait,
    server: AnyState,
    served: AnyState,
    isComplete: boolean,
  ): Partial<QuorumProgress> => {
    if (isCampaign(wait)) return {};
    const entry = labelEntryAtStake(server, fields, isComplete);
    if (entry === 'no-op') return { subject: 'a no-op', isBookkeeping: true, hasNoWrite: true };
    if (entry !== undefined) return { subject: entry, copy: entry };
    const pending = hasTerm ? null : (findPendingRequest(served) ?? findPendingRequest(server));
    if (pending === null) return {};
    const { id: request, key, value } = pending;
    if (key === undefined) return { request };
    const shared = { request, scope: key };
    if (value !== undefined) {
      const copy = `${key}=${value}`;
      // An earlier phase's replies do not carry the new value.
      return isLast(wait)
        ? { ...shared, subject: copy, copy, phase: 'write' }
        : { ...shared, subject: `the write of ${copy}`, copy };
    }
    const phase = isFirst(wait) ? { phase: 'read' } : { isBookkeeping: isComplete };
    return { ...shared, subject: `the read of ${key}`, hasNoWrite: true, ...phase };
  };

  const progressOf = (
    { count, wait }: { readonly count: Count; readonly wait: QuorumWait },
    server: AnyState,
    before?: AnyState | null,
  ): QuorumProgress => {
    const { id } = server.self;
    const term = server[fields.term ?? ''];
    const epoch = typeof term === 'number' ? term : undefined;
    const decision = describeDecision(wait, server, before ?? server, before !== undefined);
    const noun = nounOf(wait.list);
    const purpose = decision.subject ?? (isCampaign(wait) ? id : null);
    return {
      phase: wait.list,
      subject: id,
      title: `${titleFromId(noun)} ${purpose === null ? `at ${id}` : `for ${purpose}`}`,
      noun,
      counts: [count],
      epoch,
      // Two leaders of one term are drawn against each other.
      ...(wait.elects && epoch !== undefined && { decides: { slot: epoch, value: id } }),
      ...(isCampaign(wait) && { hasNoWrite: true }),
      ...decision,
    };
  };

  const earlier = waits.findLast(isLast)?.list ?? '';
  const pairs: readonly QuorumPair[] = hasTerm
    ? waits.filter(isCampaign).map(({ list }) => ({ later: list, earlier, order: 'epoch' }))
    : [{ later: 'read', earlier: 'write', order: 'request' }];
  const gatheringIn = (state: NodeState) => listGathering(waits, readServerState(state));

  const election: Election = {
    supportWords: '',
    candidacy(state) {
      const [first] = gatheringIn(state);
      return first && isCampaign(first.wait)
        ? { role: titleFromId(state.value), noun: nounOf(first.wait.list).replace(/s$/, '') }
        : null;
    },
    // A guard shows whom a candidate has counted, but not what a voter has sent.
    supported: () => null,
    voteIn: () => null,
    refusalIn: () => null,
  };

  return {
    describePart: (size, total) => describeSide(waits, size, total),
    ...(waits.some(isCampaign) && { loadElection: async () => ({ election }) }),
    quorumPairing: {
      pairs,
      pending: (state) =>
        gatheringIn(state).map((each) => progressOf(each, state.context as AnyState)),
      completed(note, before, after) {
        const reached = readQuorumNote(note, waits);
        return reached && progressOf(reached, after.context as AnyState, readServerState(before));
      },
    },
  };
};
