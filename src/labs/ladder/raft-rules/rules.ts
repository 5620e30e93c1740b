import { formatCount, majorityOf, type ServerState } from '../../../kit/internal.ts';
import { lastTermOf, termAt } from '../../../protocols/raft/algorithm/compacted-log.ts';
import { isUpToDate } from '../../../protocols/raft/algorithm/log.ts';
import type { Message } from '../../../protocols/raft/algorithm/messages.ts';
import { matchIndexOf } from '../../../protocols/raft/algorithm/server.ts';
import type { Raft } from '../../../protocols/raft/algorithm/state.ts';
import type { EventRecord } from '../../../sim/run/record.ts';
import type { LabRequirement } from '../../lab.ts';

type State = ServerState<Raft>;
type VoteRequest = Extract<Message, { type: 'requestVote' }>;

const wrongVote = (voter: State, request: VoteRequest, isGranted: boolean): string | null => {
  const { candidateId, lastLogIndex, lastLogTerm, term } = request;
  const { currentTerm, log, self } = voter;
  const votedFor = term > currentTerm ? null : voter.votedFor;
  const logs = `${candidateId}’s log ends at index ${lastLogIndex} in term ${lastLogTerm}, and ${self.id}’s at index ${log.length} in term ${lastTermOf(log)}`;
  const although = `${self.id} ${isGranted ? 'voted for' : 'denied its vote to'} ${candidateId}, although`;
  if (term < currentTerm)
    return isGranted
      ? `${although} the request is from term ${term} and ${self.id} is in term ${currentTerm}.`
      : null;
  if (votedFor !== null && votedFor !== candidateId)
    return isGranted ? `${although} it had voted for ${votedFor} in term ${term}.` : null;
  if (isUpToDate(lastLogIndex, lastLogTerm, log))
    return isGranted
      ? null
      : `${although} it had voted for no other server in term ${term}. ${logs}.`;
  // Repeating a vote is safe even if the voter's log has grown since.
  return isGranted && votedFor === null ? `${although} ${logs}.` : null;
};

const wrongCommit = (before: State, leader: State): string | null => {
  const { commitIndex, currentTerm, log, self } = leader;
  const stored = [log.length, ...self.peers.map((peer) => matchIndexOf(leader, peer))];
  stored.sort((one, other) => other - one);
  const onMajority = stored[majorityOf(stored.length) - 1] ?? 0;
  const isCurrent = termAt(log, onMajority) === currentTerm;
  const least = Math.max(before.commitIndex, isCurrent ? onMajority : 0);
  // An old entry that every server stores is safe too (§5.4.2).
  const most = Math.max(least, stored.at(-1) ?? 0);
  const copies = (index: number): string =>
    `${stored.filter((each) => each >= index).length} of ${formatCount(stored.length, 'server')}`;
  if (commitIndex < least)
    return `${self.id} left its commit index at ${commitIndex}, although the entry at index ${least} is from its own term and is stored on ${copies(least)}.`;
  if (commitIndex <= most) return null;
  return commitIndex > onMajority
    ? `${self.id} committed index ${commitIndex}, although it is known to be stored on only ${copies(commitIndex)}.`
    : `${self.id} committed index ${commitIndex} by counting its replicas, although that entry is from term ${termAt(log, commitIndex)} and ${self.id} leads term ${currentTerm}.`;
};

const deviationIn = (record: EventRecord): string | null => {
  if (record.kind !== 'deliver') return null;
  // Raft's servers have this state, and send each other only these messages.
  const [before, after] = [record.before?.context as State, record.after?.context as State];
  const message = record.message.message as Message;
  if (message.type === 'requestVote') {
    const isGranted = record.effects.some((effect) => {
      const reply = effect.kind === 'send' ? (effect.message as Message) : null;
      return reply?.type === 'requestVoteResponse' && reply.voteGranted;
    });
    return wrongVote(before, message, isGranted);
  }
  const isAcknowledgement = message.type === 'appendEntriesResponse' && message.success;
  return isAcknowledgement && before.role === 'leader' && message.term === before.currentTerm
    ? wrongCommit(before, after)
    : null;
};

/** Requires that every vote and commit in a run is the one that Raft's rules give. */
export const followsRules: LabRequirement = ({ records }) => {
  for (const record of records) {
    const sentence = deviationIn(record);
    if (sentence !== null) return { sentence, atMicros: record.atMicros, atEvent: record.index };
  }
  return null;
};
