/** The pseudocode of primary/backup replication, with every mode of failover. */
export const algorithm = `
durable
  epoch := 1  // the highest epoch seen
  log := empty  // entries of (epoch, request)  @rule primary-backup/store-before-acknowledging  @if !inMemory
  metadata := (epoch 1, primary n1, ISR of all replicas, version 1)  // the controller's record of the primary and the in-sync replicas  @if failover=controller
  hasLed := whether it has led this epoch  @if inMemory

volatile
  role := backup  // whether it follows a primary, seeks to become one, or is one
  store := the result of executing the whole log
  commitIndex := 0  // the highest index known to be committed
  matched := 0  // a backup's log equals the primary's up to here
  acked[b] := 0  // on the primary: the length of the log that backup b has confirmed
  log := empty  // entries of (epoch, request)  @if inMemory
  replicationId := 0  // names log's history; the primary's messages carry it  @if inMemory
  preVotes := ∅  // the servers that would vote for it; emptied by follow() and by any REQUEST-VOTE for a higher epoch  @if preVote failover=election

define
  epoch e belongs to server (e − 1) mod n + 1  // so n1 leads epoch 1  @if failover!=controller
  controller = the last server, which stores no data  @if failover=controller
  stored(i) = true  // asynchronous  @if acknowledge=none
  stored(i) = some backup has acked ≥ i  @if acknowledge=one failover!=controller
  stored(i) = a majority, with the primary, has acked ≥ i  @if acknowledge=majority failover!=controller
  stored(i) = every backup has acked ≥ i  @if acknowledge=all failover!=controller
  stored(i) = |ISR| ≥ minInSync, and all its members have acked ≥ i  // including any that the primary has proposed to add  @if acknowledge!=none failover=controller
  failure timeout = random, from 1 to 2 × failureTimeout  @if failover=election
  failure timeout = failureTimeout × places after the epoch's owner  @if failover=order

on request(op) from a client  @on request
  if op is "promote s" then  @if failover=manual
    if s is another server then redirect to s; return
    if not the primary then epoch := its next epoch; lead()  @note promoted
    reply; return
  if op is a read at a backup or candidate then reply from store; return  @note serve-backup-read  @id serve-backup-read  @if backupReads
  if not the primary then redirect to the primary; return  @note redirect read-at-backup  @rule primary-backup/only-primary-serves
  if the request is already waiting or outdated then return
  if op is a read then  @note read
    once the epoch's marker commits, reply from committed state  @rule primary-backup/reads-see-stored
  else if store has the request's result then  @note recognise-retry  @rule primary-backup/execute-once
    once its entry and the marker commit, reply with that result
  else if |ISR| < minInSync then ask the client to retry  @note reject-write  @if failover=controller acknowledge!=none
  else
    execute op on store; append it to log  @note execute execute-and-reply
    send REPLICATE(new entries) to the backups  @if transfer=push shipDelay=0
    start the shipping timer, unless it is running  // it lasts shipDelay  @if transfer=push shipDelay!=0
    send REPLICATE(it) to each b with acked[b] = |log| − 1  // its FETCH found nothing, and has been held open  @if transfer=pull fetchMode=longPoll  @id answer-long-poll  @section Kafka, Replication
    send REPLICATE(it) to each b that has acked the marker  // its FETCH has opened a stream  @if transfer=pull fetchMode=stream  @id stream-entry  @section MongoDB, Replica Set Data Synchronization
    commit()

on shipping timeout  @on shipDue  @if shipDelay!=0
  send REPLICATE(unsent entries) to the backups  // a reply to FETCH does not count as sending them

on REPLICATE(e, prevIndex, prevEpoch, entries, c)  @on replicate  @fields e=epoch prevIndex=previousIndex prevEpoch=previousEpoch c=stable
  if not follow(e) then return
  if prevIndex > |log| then reply FETCH(|log|); return  @note fetch-gap
  if log[prevIndex].epoch ≠ prevEpoch then  @note fetch-conflict
    reply FETCH(i), for the last i < prevIndex of epoch ≤ prevEpoch
    return
  if an entry conflicts with log then discard log from there  // or fetch a snapshot, if that part is compacted  @note discard  @rule primary-backup/discard-on-return
  append the new entries and execute their operations  @note store  @if ship=log
  append the new entries and apply the primary's results  @note store  @if ship=state
  matched := max(matched, prevIndex + |entries|)
  commitIndex := max(commitIndex, min(c, matched))
  reply ACK(matched)  @if transfer=push acknowledge!=none
  if log has changed then reply FETCH(|log|); restart the pull timer  @if transfer=pull fetchMode=poll
  if log has changed then reply FETCH(|log|)  // it also acknowledges the entries  @if transfer=pull fetchMode!=poll  @id fetch-again

on ACK(e, i) from b at the primary, if e = epoch  @on acknowledge heartbeatAck  @fields e=epoch i=index
  acked[b] := max(acked[b], i); commit()  // asynchronous backups send no ACK
  once a majority, with itself, has answered since the quorum timer began, restart it  @if checkQuorum failover=election

on quorum timeout at the primary  // it lasts heartbeatInterval + failureTimeout  @on quorumTimeout  @if checkQuorum failover=election  @section MongoDB, Replica Set Elections
  stepDown()  @note lose-quorum

procedure commit()
  i := the highest index with stored(i)  @rule primary-backup/wait-for-backups
  if i > commitIndex and i ≥ the index of the epoch's marker then
    commitIndex := i; reply to the clients that wait up to i  @note commit commit-marker commit-first-marker
    compact log to logKept entries once it has twice as many

on every heartbeatInterval at the primary  @on heartbeatDue
  send HEARTBEAT(epoch, last entry, commitIndex) to the backups
  isr := the ISR, plus backups that have caught up with commitIndex and the marker  @if failover=controller
  remove from isr those that have lagged for failureTimeout  @if failover=controller
  if isr ≠ ISR then send ALTER-ISR(isr) to the controller  // repeated until answered  @note propose-isr  @if failover=controller

on HEARTBEAT(e, last, c)  @on heartbeat  @fields e=epoch c=stable
  if not follow(e) then return
  if log ends with last then matched := |log|
  commitIndex := max(commitIndex, min(c, matched))
  reply HEARTBEAT-ACK(matched)  // handled as an ACK  @if checkQuorum failover=election  @id answer-heartbeat
  if matched < last.index then reply FETCH(|log|)  @if transfer=push
  else if c < last.index then reply ACK(matched)  @if transfer=push failover!=controller acknowledge!=none
  else reply HEARTBEAT-ACK(matched)  @if transfer=push failover=controller
  if matched < last.index then reply FETCH(|log|)  // the epoch's first fetch, or one after a loss  @if transfer=pull fetchMode!=poll  @id open-fetch
  else if c < last.index then reply FETCH(|log|)  @if transfer=pull fetchMode!=poll failover!=controller  @id repeat-fetch
  else reply HEARTBEAT-ACK(matched)  @if transfer=pull fetchMode!=poll failover=controller  @id confirm-fetch

procedure follow(e)  @section PostgreSQL, Failover
  if e < epoch then reply REJECT(epoch); return false  @note old-primary-refused  @rule primary-backup/fencing
  if it is the primary then stepDown()
  if the sender's replicationId differs then  @if inMemory  @id compare-histories
    adopt it; empty log and store; matched, commitIndex := 0  @note resynchronise  @id resynchronise
  if this primary's epoch is new to it then matched := 0
  epoch := e; become a backup of the sender
  restart the failure timer  @if failover=order|election
  return true

on REJECT(e) at the primary  @on refuse  @section PostgreSQL, Failover  @fields e=epoch
  if e > epoch then epoch := e; stepDown()

procedure stepDown()
  become a backup; redirect the waiting clients  @note step-down

on failure timeout, and at the first start of n1  @on failureTimeout start
  if it restarts in an epoch that it has led then  @if inMemory failover!=controller  @id restart-empty
    replicationId := a new ID; lead(); return  @note resume-empty  @id resume-empty
  if it is n1 at its first start then lead()  @note start-as-primary  @if failover!=manual
  if it is n1 at its first start, or restarts in its own epoch, then lead()  @note start-as-primary  @if failover=manual
  else epoch := its next epoch; lead()  @note take-over  @if failover=order
  else  @if preVote failover=election  @id trial
    become a backup; preVotes := {self}  @note start-pre-vote  @id start-pre-vote
    broadcast PRE-VOTE(last entry); restart the timer  @id send-pre-vote
  else  @if !preVote failover=election
    epoch := its next epoch; become a candidate; votes := {self}  @note start-election
    broadcast REQUEST-VOTE(epoch, last entry); restart the timer

on PRE-VOTE(last)  @on preVote  @if preVote failover=election  @section MongoDB, Replica Set Elections
  led := it is the primary, or has heard one within failureTimeout  // and not timed out since
  if led, or (last.epoch, last.index) < its own last entry, then  @note refuse-pre-vote
    reply PRE-VOTE-REPLY(epoch, no)
  else reply PRE-VOTE-REPLY(epoch, yes)  // no epoch or timer changes  @note grant-pre-vote

on PRE-VOTE-REPLY(e, yes) at a backup, if preVotes ≠ ∅  @on preVoteReply  @if preVote failover=election
  epoch := max(epoch, e); add the sender to preVotes
  if preVotes is a majority then
    epoch := its next epoch; become a candidate; votes := {self}; preVotes := ∅  @note start-election  @id win-pre-vote
    broadcast REQUEST-VOTE(epoch, last entry); restart the timer

on REQUEST-VOTE(e, last)  @on stand  @if failover=election  @fields e=epoch
  if e ≤ epoch then reply VOTE(epoch, no); return  @note refuse-old-epoch
  epoch := e; if it is the primary then stepDown()
  become a backup
  if (last.epoch, last.index) < its own last entry then  @note refuse-vote  @rule primary-backup/most-complete-backup
    reply VOTE(epoch, no)
  else reply VOTE(epoch, yes); restart the failure timer  @note grant-vote

on VOTE(e, granted) at a candidate  @on vote  @if failover=election  @fields e=epoch
  if e > epoch then epoch := e; become a backup
  else if e = epoch and granted then add the sender to votes  @note await-votes
  if votes is a majority then lead()  @note win-election

procedure lead()
  become the primary; append the epoch's marker to log  // a no-op
  acked[b] := 0 for each backup b; commit()
  send REPLICATE(marker) to the backups  @if transfer=push
  send HEARTBEAT to the backups  @if transfer=pull
  start the quorum timer  @if checkQuorum failover=election

on every pullInterval at a backup that follows a primary  @on pullDue  @if transfer=pull fetchMode=poll
  send FETCH(|log|) to the primary

on FETCH(e, i, log[i].epoch) from b at the primary, if e = epoch  @on fetch  @fields e=epoch i=index
  if its own log[i] has that epoch then acked[b] := max(acked[b], i); commit()
  j := the last index ≤ i whose epoch is at most that one
  if log[j + 1] is compacted then reply SNAPSHOT(store)  @note send-snapshot
  else if j < |log| then reply REPLICATE(entries after j)

on SNAPSHOT(e, state)  @on wholeState  @fields e=epoch
  if not follow(e) or log already covers it then return
  replace log and store; matched := |log|  @note install-snapshot discard
  reply ACK(matched)  @if transfer=push acknowledge!=none
  reply FETCH(|log|); restart the pull timer  @if transfer=pull fetchMode=poll
  reply FETCH(|log|)  @if transfer=pull fetchMode!=poll  @id fetch-after-snapshot

on every heartbeatInterval at a replica  @on backup/sessionDue primary/sessionDue  @if failover=controller  @section Kafka, Replication
  send SESSION(epoch, version, role) to the controller

on SESSION from r at the controller  @on session  @if failover=controller  @section Kafka, Replication
  r is live for another failureTimeout
  if r is the recorded primary but has restarted, or is ahead, then
    publish the next epoch  @note renew-epoch
  else if r's version is old then reply METADATA

on ALTER-ISR(isr), if its epoch and version are current  @on alterIsr  @if failover=controller  @section Kafka, Replication
  publish isr  // stores the next version and broadcasts METADATA  @note shrink-isr change-isr

on every heartbeatInterval at the controller  @on controller/sessionDue  @if failover=controller  @section Kafka, Replication
  if the primary is live then return
  if the ISR has live members then
    publish the next epoch, led by the first, with them as ISR  @note elect-clean
  else if a replica is live then  @if uncleanElection
    publish the next epoch, with the first as primary and ISR  @note elect-unclean
  else if there was a primary then publish an epoch with none  @note elect-none

on METADATA(m), if it is newer  @on metadata  @if failover=controller  @section Kafka, Replication
  metadata := m
  if m.epoch = epoch then commit() at the primary; return
  epoch := m.epoch
  if it is m.primary then lead()  @note appointed
  else if it is the primary then stepDown()
`;
