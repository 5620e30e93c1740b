import { formatDuration, formatList, type NodeId } from '../../kit/internal.ts';
import { lastTermOf } from './compacted-log.ts';
import { hasQuorum, isVoter } from './configuration.ts';
import { isUpToDate } from './log.ts';
import type { Candidacy } from './messages.ts';
import type { RuleId } from './paper.ts';
import { becomeLeader } from './replication.ts';
import {
  adoptTerm,
  isPreCandidate,
  observeTerm,
  resetElectionTimer,
  setVoteRetry,
  stepDown,
  stepsDownFor,
} from './server.ts';
import type { Node, On, Server } from './state.ts';

// ---- RequestVote RPC (§5.2, §5.4) --------------------------------------------------------------

interface Refusal {
  readonly rule: RuleId;
  readonly because: string;
}

/** Returns why the server would deny this vote, or null to grant it (Figure 2, RequestVote). */
export const voteRefusal = (
  { currentTerm, hasForgotten, log, self, votedFor }: Server,
  { candidateId, lastLogIndex, lastLogTerm, term }: Candidacy & { readonly term: number },
): Refusal | null => {
  const hasVoted = term <= currentTerm && votedFor !== null && votedFor !== candidateId;
  const choice = votedFor === self.id ? 'itself' : votedFor;
  const isBehind = !isUpToDate(lastLogIndex, lastLogTerm, log);
  const reasons: { readonly [Rule in RuleId]?: string | false } = {
    'raft/fresh-identity': hasForgotten && 'it lost its disk and has not rejoined the cluster',
    'raft/reject-stale-terms':
      term < currentTerm && `term ${term} is older than its current term ${currentTerm}`,
    'raft/one-vote-a-term': hasVoted && `it already voted for ${choice} in term ${currentTerm}`,
    'raft/up-to-date-check':
      isBehind &&
      `the candidate’s log (last term ${lastLogTerm}, index ${lastLogIndex}) is behind its own (last term ${lastTermOf(log)}, index ${log.length})`,
  };
  for (const [rule, because] of Object.entries(reasons))
    if (because && self.rules[rule] !== false) return { rule: rule as RuleId, because }; // a key of the above
  return null;
};

/**
 * Leader stickiness (D §4.2.3): returns a refusal if the server is the leader, or has heard from one
 * within the minimum election timeout.
 */
const stickinessRefusal = (node: Node): Refusal | null => {
  const { heardAt } = node.state;
  const { electionTimeoutMinimum } = node.parameters;
  const rule = 'raft/ignore-votes-while-led';
  if (heardAt === null || !node.ruleEnabled(rule)) return null;
  if (node.role === 'leader') return { rule, because: 'it is the leader' };
  if (node.now - heardAt >= electionTimeoutMinimum) return null;
  if (heardAt === Number.POSITIVE_INFINITY)
    return { rule, because: 'it has just restarted and a lease may still be valid' };
  return {
    rule,
    because: `it heard from the leader in the last ${formatDuration(electionTimeoutMinimum)}`,
  };
};

/** Grants or denies a vote. The vote is persisted before the reply is sent. */
export const onRequestVote = (node: Node, { from, message }: On<'requestVote'>): void => {
  const sticky = message.transfer === true ? null : stickinessRefusal(node);
  const { currentTerm: before } = node.state;
  const stepsDown = sticky === null && stepsDownFor(node, message.term);
  if (sticky === null) adoptTerm(node, message.term);
  const refusal = sticky ?? voteRefusal(node.state, message);
  if (refusal === null) {
    const { state } = node;
    state.votedFor = message.candidateId;
    if (node.role === 'follower') state.votesGranted = [];
    if (state.leaderId !== node.id) resetElectionTimer(node);
  }
  const { currentTerm: term } = node.state;
  node.send(from, { type: 'requestVoteResponse', term, voteGranted: refusal === null });
  if (refusal !== null) {
    const refuses = sticky === null ? 'denies its vote to' : 'disregards RequestVote from';
    node.note(`${refuses} ${from}: ${refusal.because}`, { rule: refusal.rule });
  } else {
    const rule = 'raft/up-to-date-check';
    const reason = node.ruleEnabled(rule)
      ? ': the candidate’s log is at least as up to date'
      : ' without comparing logs';
    node.note(`votes for ${from} in term ${term}${reason}`, { rule });
  }
  if (stepsDown) stepDown(node, before);
};

// ---- Candidates (§5.2) -------------------------------------------------------------------------

/**
 * Returns whether the server may start an election. Voters may, and so may a server whose removal is
 * not yet committed, because the cluster may still need it (D §4.2.2).
 */
const mayCampaign = (node: Node): boolean => {
  const { commitIndex, configuration, hasForgotten } = node.state;
  if (hasForgotten && node.ruleEnabled('raft/fresh-identity')) return false;
  if (isVoter(configuration, node.id)) return true;
  const isNeeded = configuration.members.voters.length > 0 && configuration.index > commitIndex;
  return isNeeded && node.ruleEnabled('raft/stay-until-new-committed');
};

/** "If election timeout elapses without receiving AppendEntries RPC …: convert to candidate". */
export const onElectionTimeout = (node: Node): void => {
  if (!mayCampaign(node)) return resetElectionTimer(node);
  const usesPreVote = node.parameters.preVote && node.ruleEnabled('raft/pre-vote');
  if (usesPreVote && !isElected(node, [node.id])) startPreVote(node);
  else startElection(node);
};

/** Returns whether these votes form a quorum. A non-member's own vote does not count. */
const isElected = ({ state: { configuration } }: Node, votes: readonly NodeId[]): boolean =>
  hasQuorum(configuration, (id) => votes.includes(id));

/** "Increment currentTerm, vote for self". */
const beginTerm = (node: Node): void => {
  const { id, state } = node;
  state.currentTerm += 1;
  state.votedFor = id;
  state.leaderId = null;
  state.votesGranted = [id];
};

/** Returns the server's RequestVote arguments. */
export const candidacyOf = ({ log, self }: Server): Candidacy => ({
  candidateId: self.id,
  lastLogIndex: log.length,
  lastLogTerm: lastTermOf(log),
});

/** Requests the votes that are still missing. A pre-vote is for the next term. */
const requestVotes = (node: Node, type: 'preVote' | 'requestVote', why?: 'transfer'): void => {
  const { configuration, currentTerm, votesGranted } = node.state;
  const lacking = configuration.others.filter((other) => !votesGranted.includes(other));
  node.sendAll(lacking, {
    type,
    term: type === 'preVote' ? currentTerm + 1 : currentTerm,
    ...candidacyOf(node.state),
    ...(why === undefined ? {} : { transfer: true as const }),
  });
};

/** "… reset election timer, send RequestVote RPCs to all other servers". The timer is reset as the state is entered. */
const startElection = (node: Node, by?: 'transfer'): void => {
  const { role } = node;
  const willing = node.state.votesGranted.filter((voter) => voter !== node.id);
  beginTerm(node);
  if (isElected(node, [node.id])) return becomeLeader(node);
  const { currentTerm: term } = node.state;
  requestVotes(node, 'requestVote', by);
  node.become('candidate');
  const why =
    role === 'candidate'
      ? `wins no majority in term ${term - 1}`
      : by === 'transfer'
        ? 'receives TimeoutNow'
        : willing.length === 0
          ? 'times out'
          : `receives pre-votes from ${formatList(willing)}`;
  const text = `${why} and starts an election for term ${term}`;
  node.note(text, { rule: 'raft/randomised-timeouts', section: '§5.2', important: true });
};

/** Starts an election immediately, skipping PreVote (D §3.10). */
export const onTimeoutNow = (node: Node, { message }: On<'timeoutNow'>): void => {
  if (message.term !== node.state.currentTerm) return observeTerm(node, message.term);
  if (mayCampaign(node)) startElection(node, 'transfer');
};

/** Resends RequestVote or PreVote to servers that have not granted it (§5.1). */
export const retryVoteRequests = (node: Node): void => {
  if (node.role === 'follower' && !isPreCandidate(node.state)) return;
  setVoteRetry(node);
  requestVotes(node, node.role === 'follower' ? 'preVote' : 'requestVote');
};

/** Counts a vote. A majority of votes wins the election, and a majority of pre-votes starts one. */
export const countVote = (
  node: Node,
  { from, message }: On<'requestVoteResponse' | 'preVoteResponse'>,
): void => {
  const { state } = node;
  if (message.term > state.currentTerm) return observeTerm(node, message.term);
  const isForElection = message.type === 'requestVoteResponse';
  const isAwaited = isForElection ? message.term === state.currentTerm : isPreCandidate(node.state);
  if (!message.voteGranted || !isAwaited || state.votesGranted.includes(from)) return;
  state.votesGranted = [...state.votesGranted, from];
  if (!isElected(node, state.votesGranted)) return;
  if (isForElection) becomeLeader(node);
  else startElection(node);
};

// ---- PreVote (D §9.6) --------------------------------------------------------------------------

/** Asks for pre-votes without changing any server's term. */
const startPreVote = (node: Node): void => {
  const { id, state } = node;
  state.leaderId = null;
  state.votesGranted = [id];
  requestVotes(node, 'preVote');
  if (node.role === 'candidate') node.become('follower');
  else resetElectionTimer(node);
  setVoteRetry(node);
  const text = `times out and requests pre-votes for term ${state.currentTerm + 1}`;
  node.note(text, { rule: 'raft/pre-vote' });
};

/** Grants or denies a pre-vote. It is not binding, so nothing is persisted. */
export const onPreVote = (node: Node, { from, message }: On<'preVote'>): void => {
  const refusal = stickinessRefusal(node) ?? voteRefusal(node.state, message);
  const { currentTerm: term } = node.state;
  node.send(from, { type: 'preVoteResponse', term, voteGranted: refusal === null });
  if (refusal === null) {
    node.note(`grants ${from} a pre-vote for term ${message.term}`, { rule: 'raft/pre-vote' });
  } else {
    node.note(`denies ${from} a pre-vote: ${refusal.because}`, {
      id: 'pre-vote-refused',
      rule: refusal.rule,
    });
  }
};
