import {
  awaitQuorum,
  defineWhyNot,
  describeMissing,
  describeObstacles,
  explainClientWait,
  explainWait,
  formatCount,
  formatList,
  inNodeOrder,
  type NodeId,
  type NodeState,
  type Surroundings,
  spellNumber,
  type Wait,
} from '../../../kit/internal.ts';
import { isVoter } from '../algorithm/configuration.ts';
import { candidacyOf } from '../algorithm/elections.ts';
import { formatEntry } from '../algorithm/log.ts';
import { raftNode } from '../algorithm/raft.ts';
import { matchIndexOf } from '../algorithm/server.ts';
import type { Server } from '../algorithm/state.ts';
import { quorumsOf } from './explain.ts';
import { voteRefusal } from './vote-refusal.ts';

/** Describes the first incomplete majority: the servers that it lacks, and why. */
const describeMissingQuorum = (
  what: string,
  { configuration: { quorums } }: Server,
  agreed: readonly NodeId[],
  around: Surroundings,
): string => {
  for (const [place, { atLeast: needed, of }] of quorums.entries()) {
    const have = of.filter((id) => agreed.includes(id));
    const whose =
      quorums.length === 1 ? '' : `in the ${place === 0 ? 'old' : 'new'} configuration, `;
    if (have.length < needed)
      return describeMissing(`${whose}${what}`, { have, needed, of }, around);
  }
  return '';
};

/** Explains a leader's pending reads, membership change and transfer. */
const pendingWaits = (server: Server, around: Surroundings): readonly Wait[] => {
  const { change, ackedRounds, log, reads, transfer } = server;
  const { id, others, reach } = around;
  const wayTo = (some: readonly NodeId[]): string =>
    describeObstacles(
      some.filter((each) => reach(each) !== 'open'),
      around,
    );
  const entries = formatCount(log.length, 'entry', 'entries');
  const progressOf = (some: readonly NodeId[]): string =>
    formatList(some.map((each) => `${each} has ${matchIndexOf(server, each)} of ${entries}`));
  const waits: Wait[] = [];
  for (const { index, request, round } of reads.slice(0, 1)) {
    const answered = others.filter((other) => (ackedRounds.get(other) ?? 0) >= round);
    waits.push({
      ...explainClientWait(
        request.client,
        `Why has ${id} not served ${request.client}’s read?`,
        index === null
          ? 'its commit index may be out of date until it commits an entry in its own term'
          : 'it must confirm that it is still the leader',
        describeMissingQuorum('that', server, [id, ...answered], around),
      ),
      statement: `to confirm its leadership for ${request.client}’s read`,
      peers: others.filter((other) => !answered.includes(other)),
    });
  }
  if (change !== null && !change.isLogged && change.joining.length > 0) {
    const { joining } = change;
    const question = `Why can ${formatList(joining)} not vote yet?`;
    waits.push({
      ...explainWait(
        question,
        `a learner must catch up first: ${progressOf(joining)}`,
        wayTo(joining),
      ),
      statement: `for ${formatList(joining)} to catch up`,
      peers: joining,
    });
  }
  if (transfer !== null) {
    const { isTimeoutNowSent, to } = transfer;
    const why = isTimeoutNowSent
      ? 'TimeoutNow has been sent, but the election is not complete'
      : `it needs the whole log first: ${progressOf([to])}`;
    waits.push({
      ...explainWait(`Why is ${to} not the leader yet?`, why, wayTo([to])),
      statement: `for ${to} to take over`,
      peers: [to],
    });
  }
  return waits;
};

/** Explains what a server is waiting for: votes, acknowledgements or a leader. */
export const whyNot = defineWhyNot(raftNode.read, (server, around) => {
  const { commitIndex, configuration, currentTerm, leaderId, log, role } = server;
  const { atLeast: needed, of } = configuration.quorum;
  const { id, reach } = around;
  const isOpen = (other: NodeId): boolean => reach(other) === 'open';
  const next = log.at(commitIndex);
  const meters = quorumsOf(server, commitIndex);
  const unmet = meters.find((meter) => meter.have.length < meter.needed);
  const agreed = inNodeOrder([...new Set(meters.flatMap(({ have }) => have))]);
  if (role === 'leader') {
    const begun = pendingWaits(server, around);
    if (next === undefined) return begun;
    const holds = (state: NodeState | null): boolean =>
      raftNode.read(state)?.log.at(commitIndex)?.term === next.term;
    const holders = inNodeOrder([id, ...around.others]).filter((each) => {
      const earlier = around.stateBeforeWrites?.(each);
      return earlier ? holds(earlier) : agreed.includes(each) || holds(around.stateOf(each));
    });
    const known = holders.some((each) => !agreed.includes(each))
      ? `, but ${id} knows only of the ${agreed.length > 1 ? 'copies' : 'copy'} on ${formatList(agreed)}`
      : '';
    const commit = {
      ...explainWait(
        `Why has ${id} not committed ${formatEntry(next)}?`,
        holders.length > 0
          ? `the entry is on ${formatList(holders)}${known}`
          : 'the entry is still being written',
        describeMissingQuorum(`index ${commitIndex + 1}`, server, agreed, around),
        meters[0]?.note === undefined
          ? ''
          : `the entry is from term ${next.term}, so it commits only with an entry from term ${currentTerm}`,
      ),
      ...awaitQuorum(
        meters[0]?.note === undefined
          ? `copies of ${formatEntry(next)}`
          : `an entry of term ${currentTerm} to commit`,
        meters[0]?.note === undefined ? unmet : undefined,
        around,
      ),
    };
    return [
      { ...commit, index: commitIndex + 1, listsHolders: true, towards: 'raft/entry-committed' },
      ...begun,
    ];
  }
  if (meters.length > 0) {
    const term = role === 'candidate' ? currentTerm : currentTerm + 1;
    const refusals = around.others.flatMap((other) => {
      const isAsked = isVoter(configuration, other) && isOpen(other) && !agreed.includes(other);
      const voter = isAsked ? around.stateOf(other) : null;
      const refusal = voter && voteRefusal(raftNode.of(voter), { term, ...candidacyOf(server) });
      return refusal === null ? [] : `${other} refuses: ${refusal.because}`;
    });
    const missing = describeMissingQuorum('it', server, agreed, around);
    const candidacy = {
      ...explainWait(`Why has ${id} not won term ${term}?`, missing, ...refusals),
      ...awaitQuorum(role === 'candidate' ? 'votes' : 'pre-votes', unmet, around),
    };
    return [{ ...candidacy, towards: 'raft/leader-elected' }];
  }
  const { parameters, rules } = server.self;
  const campaign =
    parameters.preVote && rules['raft/pre-vote'] !== false ? 'hold a pre-vote' : 'campaign';
  if (leaderId === null) {
    const unreached = of.filter((other) => other !== id && !isOpen(other));
    const votes = `${spellNumber(needed - 1)} ${needed === 2 ? 'vote' : 'votes'}`;
    const isHopeless = of.length - unreached.length < needed;
    const leader = {
      ...explainWait(
        `Why does ${id} have no leader?`,
        `no leader of term ${currentTerm} has reached it`,
        ...(isVoter(configuration, id)
          ? [
              `when its election timeout expires, it will ${campaign} for term ${currentTerm + 1} and need ${votes} besides its own`,
              isHopeless ? `it cannot win: ${describeObstacles(unreached, around)}` : '',
            ]
          : ['it cannot vote until it is added to the configuration']),
      ),
      statement: 'for a leader',
    };
    return [{ ...leader, towards: 'raft/leader-elected' }];
  }
  if (!isOpen(leaderId)) {
    const question =
      next === undefined
        ? `Why does ${id} receive no heartbeats?`
        : `Why is ${formatEntry(next)} not committed at ${id}?`;
    return [
      explainWait(
        question,
        `it follows ${leaderId}, and ${describeObstacles([leaderId], around)}`,
        isVoter(configuration, id)
          ? `when its election timeout expires, it will ${campaign} for term ${currentTerm + 1}`
          : '',
      ),
    ];
  }
  const leader = raftNode.read(around.stateOf(leaderId));
  if (next === undefined || leader === null) return [];
  const index = commitIndex + 1;
  const theirs = leader.log.at(commitIndex);
  const isSame = theirs?.term === next.term;
  return [
    {
      ...explainWait(
        `Why is ${formatEntry(next)} not committed at ${id}?`,
        isSame
          ? `${id} stores it at index ${index}, but the leader ${leaderId} has not ${leader.commitIndex < index ? 'committed it' : 'announced the commit'} yet`
          : `the leader ${leaderId} has ${theirs === undefined ? 'no entry' : formatEntry(theirs)} at index ${index}, and the leader’s log takes precedence`,
      ),
      statement: `to hear that ${formatEntry(next)} is committed`,
      peers: [leaderId],
    },
  ];
});
