import { pseudocode } from '../../../kit/internal.ts';
import { blanks } from '../algorithm/blanks.ts';

/** The pseudocode of a Raft server. Sections marked D are in Ongaro's dissertation. */
export const algorithm = pseudocode`
assume
  servers restart with their disks; messages can be lost, duplicated and reordered
  in the core, members are fixed and a request arrives once

durable  @section Figure 2
  currentTerm := 0; votedFor := none  // the latest term that this server has seen; the candidate that it voted for in that term  @rule raft/persist-vote-and-term
  log := empty  // entries (term, command), numbered from 1; log[0].term is 0  @rule raft/persist-log
  snapshot := none  // a restart begins from it  @if snapshots
  wiped := whether the server restarted with an empty disk  // until it has caught up as a non-member  @if newNames

volatile  @section Figure 2
  role := follower; leader := none; votes := ∅  // follower, candidate or leader; this term's leader, if known; a candidate's voters
  commitIndex := 0; lastApplied := 0; store := empty  // the highest index known to be committed; the highest index applied to store; the state machine
  sessions := empty  // each client's last applied id and its result  @part retries
  nextIndex[], matchIndex[]  // on the leader, for each follower: the next index to send, and the highest index known to be stored there

define  @section §5.2
  majority = more than half of the members  @rule raft/majority
  in a joint configuration, of both the old and the new  @if membershipChange=joint  @rule raft/both-majorities
  last = (term, index) of the last entry in log  // (0, 0) if empty; compared by term first
  election timeout = random, from the minimum to the maximum  // drawn at the start and at every reset  @rule raft/randomised-timeouts

on election timeout, unless leader  @on electionTimeout  @section §5.2
  if not a member then reset the election timer; return  // unless its removal is uncommitted  @part membership changes
  if wiped then reset the election timer; return  @if newNames
  startElection()  @if !preVote
  become follower; votes := {self}; reset the election timer  @if preVote
  broadcast PreVote(currentTerm + 1, last)  // instead of startElection()  @note start-pre-vote  @rule raft/pre-vote  @if preVote

procedure startElection()  @section §5.2
  currentTerm := ${blanks.nextTerm}; votedFor := ${blanks.ownVote}  @note start-election
  become candidate; votes := {self}; leader := none  // a lone member wins at once, and commits what it appends
  reset the election timer; broadcast RequestVote(currentTerm, last)  @id 4
  start the vote retry timer  @part retries  @id 3

on RequestVote(term, lastLogTerm, lastLogIndex) from c  @on requestVote  @section §5.2, §5.4.1
  if hasLiveLeader() then deny  // unless c received TimeoutNow  @note disregard-vote-request  @if preVote
  if hasLiveLeader() then deny  // unless c received TimeoutNow  @note disregard-vote-request  @if !preVote checkQuorum
  if hasLiveLeader() then deny  // unless c received TimeoutNow  @note disregard-vote-request  @if !preVote !checkQuorum reads=lease
  if a server has been removed, and a leader was heard within the minimum timeout, then deny  // a leader counts itself; TimeoutNow overrides this  @note disregard-vote-request  @rule raft/ignore-votes-while-led  @if !preVote !checkQuorum reads!=lease stickyAfterRemoval  @part membership changes
  if ${blanks.newerCandidate} then stepDown(term)  @note adopt-term
  if wiped then deny  // nor do its acknowledgements count  @note deny-after-disk-loss  @rule raft/fresh-identity  @if newNames
  if ${blanks.staleCandidate} then deny  @note deny-stale-term  @rule raft/reject-stale-terms
  if ${blanks.secondVote} then deny  @note deny-second-vote  @rule raft/one-vote-a-term
  if ${blanks.outdatedLog} then deny  @note deny-outdated-log  @rule raft/up-to-date-check
  votedFor := ${blanks.recordedVote}; reset the election timer; grant  // deny and grant reply Vote(currentTerm, …) and return  @note vote vote-unchecked

on Vote(term, voteGranted) from v  @on requestVoteResponse  @section §5.2
  if ${blanks.newerVoter} then stepDown(term)
  if not candidate or ${blanks.ignoredVote} then return
  votes := votes ∪ {v}  @note count-vote
  if ${blanks.enoughVotes} then  @note elected
    become leader; leader := self; swap the election timer for the heartbeat timer  @id 5 6
    nextIndex[] := ${blanks.firstNextIndex}; matchIndex[] := ${blanks.firstMatchIndex}
    append (currentTerm, no-op) to log  // it commits the entries of earlier terms  @note append-no-op  @if noOpOnElection  @part optimisations
    for each follower f do replicate(f)

procedure stepDown(term)  @section §5.1
  currentTerm := term; votedFor := ${blanks.voteAfterStepDown}; leader := none  @note adopt-term
  if not follower then become follower; reset the election timer  @note step-down abandon-election  @rule raft/step-down-on-higher-term  @id step-down 3
    redirect the waiting clients  // their entries may still commit  @part retries

on request(id, command) from a client  @on request  @section §5.3, §8
  if follower, leader ≠ none and command is a write then  @if forwardWrites  @id forwarding
    if it has applied id then repeat its reply; return  @id forwarding-retry
    send Forward(currentTerm, id, command) to leader; the client waits here; return  @note forward  @id forward
  if not leader then redirect the client to leader; return  // or to any server, if there is none  @note redirect
  if id ∈ sessions then reply with its result; return  @note recognise-retry  @rule raft/duplicate-detection  @part retries
  if sessions has a later id of this client then return  @part retries  @id 2a
  if id is already in log then the client waits here; return  @rule raft/duplicate-detection  @part retries
  append (currentTerm, command) to log; the client waits here  // with id; reads too, unless they use ReadIndex or a lease  @note append
  for each follower f do replicate(f)  // and restart the heartbeat timer

on Forward(id, command) of the current term, as leader  @on forward  @if forwardWrites  @section D §6.2
  if id is applied, outdated or in log, or a transfer is in progress, then return
  append (currentTerm, command) to log; for each follower f do replicate(f)  @note append  @id append-forwarded

on heartbeat timer, as leader  // periodic  @on heartbeatDue  @section §5.2
  for each follower f do replicate(f)

procedure replicate(f)  @section §5.3
  prevLogIndex := nextIndex[f] − 1; entries := log after prevLogIndex  // at most batchSize; a heartbeat resends unacknowledged entries
  if those are compacted then send InstallSnapshot to f; return  @if snapshots
  send AppendEntries(currentTerm, prevLogIndex, log[prevLogIndex].term, entries, ${blanks.announcedCommit}) to f

on AppendEntries(term, prevLogIndex, prevLogTerm, entries, leaderCommit) from l  @on appendEntries  @section §5.3
  if ${blanks.staleLeader} then reply Reject(prevLogIndex); return  // every reply carries currentTerm  @note reject-stale-leader  @rule raft/reject-stale-terms
  if ${blanks.newerLeader} then stepDown(term)  @note adopt-term
  become follower; leader := l; reset the election timer  // a server that is still leader returns instead  @note accept-leader
  if ${blanks.logMismatch} then  @note reject-mismatch  @rule raft/log-consistency-check
    reply Reject(prevLogIndex); return  @id 5 7
      that Reject includes hint, the first index with log[prevLogIndex]'s term, or last index + 1  @if conflictTermOptimisation  @part optimisations  @id 6
  if ${blanks.truncateLog} then  // log has another term at its index; entries[k] belongs at index prevLogIndex + k  @id 8
    delete the rest of log, after the entries that match  @note delete-conflicts
  append the entries that lie beyond the end of log  // without a conflict, log never gets shorter  @note store
  match := prevLogIndex + the number of entries; reply Ack(${blanks.acknowledgedIndex})  @id 11 14
  N := ${blanks.followerCommit}; if ${blanks.followerAdvances} then applyUpTo(N)  // N is at most last index  @note learn-commit  @id learn-commit 13

on Ack(match) from f  @on appendEntriesResponse  @section §5.3, §5.4.2  @fields match=matchIndex
  if ${blanks.newerAck} then stepDown(its term)
  if not leader or ${blanks.staleAck} then return
  matchIndex[f] := ${blanks.recordedMatch}; nextIndex[f] := ${blanks.nextAfterAck}  // an Ack that reports nothing new changes neither  @note record-match  @id record-match 4
  if that was a full batch and more entries remain then replicate(f)  @part optimisations  @id 4a
  N := the highest index with ${blanks.enoughCopies}  // copies: the leader, and each f with matchIndex[f] ≥ N
  if ${blanks.oldEntry} then return  @note withhold-commit  @rule raft/commit-only-own-term
  if N > commitIndex then applyUpTo(N)  @note commit commit-without-update  @id commit 8
  if commitIndex has advanced then for each follower f do replicate(f)  // so that none waits for a heartbeat to apply it  @if announceCommits  @id announce-commit

on Reject(prevLogIndex) from f  @on appendEntriesResponse  @section §5.3
  if ${blanks.newerReject} then stepDown(its term)  @note adopt-term
  if leader, prevLogIndex > 0, ${blanks.currentReject} and ${blanks.latestReject} then
    nextIndex[f] := ${blanks.nextAfterReject}; replicate(f)  @note backtrack  @id backtrack backtrack-2
      use the reply's hint, if it has one, in place of prevLogIndex  @if conflictTermOptimisation  @part optimisations

procedure applyUpTo(N)  @section §5.3, §8
  for each index i from lastApplied + 1 to N do
    if sessions has that entry's id, or a later one of its client, then go on to the next i  @rule raft/duplicate-detection  @part retries
    apply log[i].command to store; reply to its client, if that waits here  @id 2a
    record its id and result in sessions  // a no-op or a configuration changes neither  @part retries
  commitIndex := N; lastApplied := N
  if snapshotAfter entries follow the snapshot then  @note take-snapshot  @if snapshots  @section §7
    replace the log up to N with a snapshot of store
    add log[N].term to the snapshot  @rule raft/snapshot-last-term
    add sessions to the snapshot  @rule raft/snapshot-sessions
    add the configuration at N to the snapshot  @rule raft/snapshot-configuration

on vote retry timer, while collecting votes  // periodic, if its interval is below the election timeout  @on voteRetry  @section §5.1  @part retries  @id on-vote-retry-timer
  repeat the request to the servers that are not in votes

on PreVote(term, lastLogTerm, lastLogIndex) from c  @on preVote  @if preVote  @section D §9.6
  if RequestVote would be denied then deny  @note pre-vote-refused
  grant  // no term, vote or timer changes  @note pre-vote

on PreVoteReply(term, voteGranted) from v  @on preVoteResponse  @if preVote  @section D §9.6
  if term > currentTerm then stepDown(term); return
  if voteGranted and still collecting pre-votes then  // granting a vote or hearing from a leader ends that
    votes := votes ∪ {v}  @note count-vote
    if votes is a majority then startElection()

procedure hasLiveLeader()  @if preVote  @section D §4.2.3
  leader, or heard from one within the minimum timeout  @rule raft/ignore-votes-while-led

procedure hasLiveLeader()  @if !preVote checkQuorum  @section D §4.2.3
  leader, or heard from one within the minimum timeout  @rule raft/ignore-votes-while-led

procedure hasLiveLeader()  @if !preVote !checkQuorum reads=lease  @section D §4.2.3
  leader, or heard from one within the minimum timeout  @rule raft/ignore-votes-while-led

on quorum timer, as leader  // every maximum election timeout  @on quorumCheck  @if checkQuorum  @section D §6.2
  if no majority has replied since the last check then  @note lose-quorum  @rule raft/check-quorum
    become follower; leader := none

on a read from a client, or ReadIndex from a follower  @on request:get readIndex  @if reads!=log  @section D §6.4
  if follower and leader ≠ none then  @if followerReads
    send ReadIndex to leader; return  @note request-read-index
  if not leader then redirect the client to leader; return
  wait until ${blanks.readyToRead}  @rule raft/read-after-own-commit
  readIndex := ${blanks.readIndex}
  if now < leaseEnd then skip the heartbeats  @note read-under-lease  @if reads=lease
  send heartbeats; wait until a majority replies  @note confirm-leadership  @rule raft/confirm-leadership
  if a follower asked then reply with readIndex; return  @if followerReads
  serveRead(readIndex)

on ReadIndexReply(readIndex) of the current term  @on readIndexResponse  @if reads!=log followerReads  @section D §6.4
  serveRead(readIndex)

procedure confirmRound()  // after each Ack or Reject of the current term  @if reads!=log  @section D §6.4
  if a majority has replied to a read's heartbeats then that read goes on  // no other leader had been elected when it arrived  @note leadership-confirmed

procedure serveRead(readIndex)  @if reads!=log  @section D §6.4
  wait until commitIndex ≥ readIndex  @rule raft/wait-applied
  reply with the result in store  @note serve-read

define the lease  @if reads=lease  @section D §6.4.1
  leaseStart = when a majority last acknowledged a heartbeat
  move leaseStart back to when that heartbeat was sent  @rule raft/lease-from-sending
  leaseEnd = leaseStart + the minimum election timeout
  shorten the lease by the clock drift bound  @rule raft/lease-drift-bound
  after sending TimeoutNow, use no lease in this term  @rule raft/lease-ends-at-transfer

on restart  @on start silenceEnds  @if reads=lease  @section D §6.4.1
  hasLiveLeader() is true for the minimum election timeout  @rule raft/vote-silence-after-restart

on restart, as at the start  @on start  @section §5.2  @part recovery  @id on-start-or-restart
  become follower; reset the election timer  // the volatile state is rebuilt as commitIndex advances again
  currentTerm := ${blanks.restartTerm}; votedFor := ${blanks.restartVote}  // from the disk, after a restart
  keep log up to ${blanks.restartLog}; applyUpTo(${blanks.restartCommit})  // commitIndex starts at 0 or at the snapshot; both indices stay within log

on InstallSnapshot(term, snapshot, lastIncludedIndex, lastIncludedTerm) from l  @on installSnapshot  @if snapshots  @section §7, Figure 13  @fields lastIncludedIndex=snapshot.lastIncludedIndex lastIncludedTerm=snapshot.lastIncludedTerm
  if term < currentTerm then reply SnapshotAck(0); return
  if term > currentTerm then stepDown(term)
  become follower; leader := l; reset the election timer
  reply SnapshotAck(lastIncludedIndex)
  if ${blanks.oldSnapshot} then return  @note ignore-snapshot  @rule raft/snapshot-retains-suffix
  if ${blanks.keepSuffix} then keep the rest  @rule raft/snapshot-retains-suffix
  replace log, store, sessions and members with the snapshot's; commitIndex, lastApplied := lastIncludedIndex  @note snapshot-installed

on SnapshotAck(lastIncludedIndex) from f  @on installSnapshotResponse  @if snapshots  @section §7
  handle it as Ack(lastIncludedIndex)

define membership  @section §6, D §4.1  @part membership changes
  members = the voters in log's latest configuration entry  // at first, the founders; only members count in a majority
  a configuration counts as soon as it is in log  @rule raft/use-configuration-when-stored
  AppendEntries from a non-member is accepted  @rule raft/use-the-callers-configuration

on changeMembers(new), as leader  // stepping down abandons the change  @on leader/request:administer  @section §6, D §4  @part membership changes
  if another change or a transfer is in progress then reply failure; return  @id 0a
  if more than one server changes then reply failure; return  @if membershipChange=single
  replicate to the added servers until they catch up  // fail after catchUpRounds  @note catch-up  @rule raft/catch-up-first
  wait until the latest configuration is committed  @rule raft/one-change-at-a-time
  wait until log[commitIndex].term = currentTerm  @rule raft/commit-in-term-before-change
  append new to log and replicate it  @note append-configuration  @if membershipChange=single
  append (members, new) to log; once committed, append new  @note append-configuration  @if membershipChange=joint
  wait until new is committed; reply  @rule raft/stay-until-new-committed
  if self ∉ new then become follower  @note resign

on transferLeadership(t), as leader  @on leader/request:administer transferDue  @section D §3.10  @part leadership transfer
  if t is not a member, or a change is in progress, then reply failure; return
  redirect new commands during the transfer  // stepping down ends it  @note start-transfer  @rule raft/transfer-stops-writes
  once matchIndex[t] = last index, send TimeoutNow(currentTerm) to t  @note send-timeout-now
  after the maximum election timeout, abort the transfer  @note abort-transfer

on TimeoutNow of the current term, as follower  @on timeoutNow  @section D §3.10  @part leadership transfer
  if a member then startElection()
`;
