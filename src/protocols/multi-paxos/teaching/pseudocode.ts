/** The pseudocode of a Multi-Paxos server, which is an acceptor, a replica and a potential leader. */
export const algorithm = `
assume
  servers restart with their disks; messages can be lost, duplicated and reordered
  in the core, the servers are fixed and a request arrives once

durable
  ballot := 0  // the highest promised, for all slots  @rule multi-paxos/remember-on-disk
  accepted[slot] := none  // a vote (ballot, command); it can be dropped once the slot's decision is on disk  @rule multi-paxos/remember-on-disk
  decisions[slot] := none; slotOut := 1  // the chosen (ballot, command), and the next slot to execute; writing them can wait for the next vote

volatile
  role := follower; leader := none; queue := []  // whether it follows, campaigns or leads; the leader, if known; commands that await a slot
  store := the result of executing the slots before slotOut  @id 1a
  sessions := each client's last request among them, and its result  @part retries  @id 1b
  promises := ∅; reported[slot] := none; proposals[slot] := none; acks[slot] := ∅  // for the current ballot: the servers that promised; the highest vote that they reported; the command proposed; the servers that accepted it
  backoff := 1  // multiplies the width of the random range of the leader timeout  @part backoff
  lease := none  // the server that holds my lease  @if reads=lease

define
  server i of n owns ballots i, i + n, i + 2n, …
  every server is an acceptor and a replica, which executes commands  @if auxiliaries=0  @id 1a
  every server is an acceptor; replicas also execute commands  @if auxiliaries!=0
  a quorum of either phase = a majority of the acceptors  // a server counts its own vote  @if quorums=majority  @rule multi-paxos/majority
  phase 2 quorum = any q acceptors  @if quorums=counted
  phase 1 quorum = any n − q + 1 acceptors  @if quorums=counted  @rule multi-paxos/quorums-meet
  phase 2 quorum = a full row of the grid  @if quorums=grid
  phase 1 quorum = one acceptor from each row  @if quorums=grid  @rule multi-paxos/quorums-meet
  auxiliaries vote but never lead or execute  @if auxiliaries!=0

on leader timeout, unless leader  // random; it runs from the start  @on leaderTimeout  @section §3  @id on-leader-timeout
  if lease is another server’s then restart the timer; return  @note wait-for-lease  @if reads=lease  @rule multi-paxos/refuse-under-lease
  ballot := my next higher ballot; become candidate  @note start-phase-1 phase-1-stalls
  promises := {self}; reported := accepted; proposals, acks := empty  // nothing from an earlier ballot counts  @id 2a
  leader := none; restart the leader timer
  send PREPARE(ballot, slotOut) to the other acceptors

on PREPARE(b, first) from p  @on prepare  @section §3  @fields b=ballot first=fromSlot
  if b < ballot then reply PREEMPTED(ballot); return  @note reject-ballot
  if lease ∉ {none, p} then return  @note honour-lease  @if reads=lease  @rule multi-paxos/refuse-under-lease
  if b > ballot then leader := none
  ballot := b; reply PROMISE(b) with  @note promise
    accepted[s] for every s ≥ first  @rule multi-paxos/prepare-all-open-slots
    decisions[s] for every s ≥ first  @rule multi-paxos/tell-what-is-forgotten
    the checkpoint, if it covers first  @if checkpoints
  if not follower then backOff()  @part backoff
  stepDown()

on PROMISE(b, votes, decided) with b = ballot, unless follower  @on promise  @section §3  @fields b=ballot votes=accepted
  add the sender to promises; learn(decided)
  if learn() has stepped down then return  @part heartbeats and catch-up  @id 1a
  for each slot s in votes do reported[s] := the higher-ballot of it and votes[s]  @rule multi-paxos/highest-accepted-per-slot  @id 2 3
  if already leader then proposeNext(); return
  if promises is no phase 1 quorum then return  @note await-promises
  become leader; leader := self; stop the leader timer  @note become-leader  @id become-leader 7
  proposeNext()  @id 7a
  start the heartbeat timer; if no proposal is open then send HEARTBEAT  @part heartbeats and catch-up

on request(command) from a client  @on request
  if follower then redirect it to leader; return  @note redirect
  if it is a read and now < leaseUntil then  @if reads=lease  @section Paxos Made Live, §5.2
    if all reported slots are executed then reply; return  @note read-under-lease
  append command to queue; if leader then proposeNext()  // reads too; the client waits here  @note queue-command

procedure proposeNext()  @section §3
  for each slot s ≥ slotOut with no decision or proposal, in order, do
    if s ≥ slotOut + α then return  // α is a small constant, such as 4  @note window-full  @rule multi-paxos/window-alpha
    if promises has no phase 1 quorum of s’s acceptors then return  @part reconfiguration
    if reported[s] ≠ none then c := its command  @note propose-reported
    else if a vote or decision in this ballot's promises is for a later slot then c := no-op  @note fill-hole  @rule multi-paxos/fill-holes
    else if queue is empty and a new configuration starts after s then c := no-op  @part reconfiguration
    else c := the next command taken from queue, or return if none  @note propose
    accepted[s], proposals[s] := (ballot, c); acks[s] := {self}  @id 7
    send ACCEPT(ballot, s, c) to the other acceptors
      include decidedUpTo = slotOut − 1  @part heartbeats and catch-up  @id 8a
      omit the auxiliaries unless a member is suspected  @if auxiliaries!=0

on ACCEPT(b, s, c) from p  @on accept  @section §3  @fields b=ballot s=slot c=command
  if b < ballot then reply PREEMPTED(ballot); return  @note reject-ballot  @rule multi-paxos/one-ballot-for-all-slots
  follow(p, b); accepted[s] := (b, c); reply ACCEPTED(b, s)  @note accept  @id accept 3
  learn(the votes of ballot b in accepted, up to decidedUpTo)  @part heartbeats and catch-up  @id procedure-follow.3

on ACCEPTED(b, s) with b = ballot, as leader, while s is undecided  @on accepted  @section §3  @fields b=ballot s=slot
  add the sender to acks[s]; if that is no phase 2 quorum of s’s acceptors then return  @note await-acceptances
  learn({s: proposals[s]})  // it is chosen  @note choose choose-without-effect
  send DECISION({s: proposals[s]}) to the other replicas  @if decisions=messages
  proposeNext()

on DECISION(decided)  @on decision
  learn(decided)  // slots after a hole must wait  @note execute wait-at-hole
  if leader then proposeNext()

procedure learn(decided)  @section §3
  if a checkpoint came with it then install that  @note restored  @if checkpoints
  add decided to decisions  @note learn  @id 1a
  if any of them is new then backoff := max(1, backoff − 1)  @part backoff
  take a checkpoint if one is due  @if checkpoints
  while decisions[slotOut] ≠ none do  @rule multi-paxos/execute-in-order
    if sessions has this or a later request of its client then skip the next line  // a retry takes a new slot, and gets the saved result; an older request gets no reply  @rule multi-paxos/execute-once  @part retries
    apply its command to store  // a no-op changes nothing
      and record it in sessions  @part retries
    if it names new members then  @note reconfigure  @part reconfiguration
      they are the acceptors of the slots from slotOut + α  // a candidate or leader sends them PREPARE  @rule multi-paxos/configuration-after-alpha  @id 8
    reply to its client, if waiting here; slotOut := slotOut + 1
  if leader and one of decided has a ballot above its own then  // or decidedUpTo would vouch for a proposal that lost  @note superseded  @part heartbeats and catch-up
    ballot := that ballot; leader := none; stepDown()

on heartbeat timer, as leader  // periodic  @on pingDue  @part heartbeats and catch-up  @id on-heartbeat-timer
  send HEARTBEAT(ballot, slotOut − 1) to the other replicas
  for each undecided proposal made before the last tick do
    resend ACCEPT to the acceptors that have not replied  @note proposal-stalls
    if a member is among them then  @if auxiliaries!=0  @section Lamport and Massa, Abstract
      ask the auxiliaries; propose that member’s removal  @note wake-auxiliaries  @rule multi-paxos/wake-auxiliaries
  resend PREPARE if new acceptors have not promised  @part reconfiguration

on HEARTBEAT(b, decidedUpTo) from p  @on ping  @part heartbeats and catch-up  @fields b=ballot
  if b < ballot then reply PREEMPTED(ballot); return  @note reject-ballot
  follow(p, b); learn(the votes of ballot b in accepted, up to decidedUpTo)
  if lease ∈ {none, p} then  @if reads=lease  @rule multi-paxos/refuse-under-lease
    lease := p; restart the lease timer; reply LEASE
  if slotOut ≤ decidedUpTo then reply CATCH-UP(slotOut)  @note request-catch-up

procedure follow(p, b)
  ballot := b; leader := p; stepDown()  @id 1 2

on CATCH-UP(first)  @on catchUp  @part heartbeats and catch-up  @fields first=fromSlot
  reply DECISION(up to 100 executed slots from first)
    include the checkpoint, if it covers first  @if checkpoints

on LEASE for the latest heartbeat  @on pong  @if reads=lease  @section Paxos Made Live, §5.2
  if a phase 2 quorum has granted it then  // in every current or pending configuration
    leaseUntil := its send time + the leader’s shorter lease  @rule multi-paxos/shorter-lease

on lease timeout  @on leaseEnds  @if reads=lease
  lease := none

on PREEMPTED(b) with b > ballot, unless follower  @on preempted  @fields b=ballot
  backOff()  @part backoff  @id 0a
  ballot := b; leader := none; stepDown()

procedure backOff()  @section van Renesse, §3  @part backoff
  backoff := min(16, 2 × backoff)  @note retry-at-once  @rule multi-paxos/back-off

procedure stepDown()
  restart the leader timer
  if not follower then become follower; queue := []  @note step-down
    redirect the waiting clients  // their commands may still be chosen  @part retries  @id 2

on restart, as at the start  @on start  @part recovery  @id on-start
  rebuild store; start the leader timer
  if restarted then lease := unknown; start the lease timer  @if reads=lease
`;
