/** The pseudocode of a group member. */
export const algorithm = `
durable
  view := view 1  // its members, oldest first: n1, n2, …, up to founders (0 means all)
  promised := 0; accepted := none  // a ballot and a proposal for the next view
  wantsMembership := whether it is in view 1

volatile
  state := empty; outbox := empty  // the application's data, and own undelivered updates
  VT := 0 for each member  // the messages delivered in this view
  held := ∅; unstable := ∅  // not yet delivered, and not known to have reached all

define
  trusted := self, and members silent for at most missedHeartbeats ticks  // only a HEARTBEAT or ACK ends a silence
  received := for each sender, the number received without a gap
  quorum := a majority of view  @rule virtual-synchrony/majority-of-last-view
  flushing := promised > 0, or it has restarted in this view
  sequencer := the oldest member  @if order=total  @rule virtual-synchrony/one-sequencer
  wantsChange := it is flushing or leaving, or does not trust some member

on read or write(u) from a client  @on request:put request:get
  if not in view, or restarted, or |trusted| < quorum then fail  // also with 200 messages buffered  @note refuse
  if it is a read then reply from state; return  @note read
  add u to outbox; submit()

procedure submit()
  if flushing then return  @note wait-for-view  @rule virtual-synchrony/stop-sending-in-flush
  for each u in outbox that is unsent in this view do  @note submitted
    multicast(u)  @if order!=total
    if self = sequencer then multicast(u) else send SUBMIT(u) to it  @if order=total

on SUBMIT(u) from p in this view, unless flushing  @on submit  @if order=total  @section §5.2  @fields u=update
  if u is p's next update then multicast(u)  @note sequence

procedure multicast(u)  @section §5.1
  m := u, with VT(m) := VT and its own entry := its next number
  send m to every member; add m to held and unstable
  deliverReady()

on multicast m in this view, unless flushing or a duplicate  @on data  @section §5.1
  add m to held and unstable
  send ACK to every member  @if uniform
  deliverReady()  @note held-back

procedure deliverReady()  @section §5.1
  while held has a message m from some member i such that
    VT(m)[i] = VT[i] + 1  @rule virtual-synchrony/fifo-delay
    and VT(m)[k] ≤ VT[k] for each k ≠ i  @if order!=fifo  @rule virtual-synchrony/causal-delay
    and every member has received m  @if uniform
  do
    apply m to state; VT[i] := VT[i] + 1  @note delivered
    if m is about a topic t then deliverToTopic(m, t)
    if m is in outbox then remove it; reply to its client
  remove from unstable what every member has received  @section §5.3

on tick  // at a start, then every heartbeatInterval  @on tick start
  if not in view then broadcast JOIN if wantsMembership; return
  update trusted  @note suspect
  send HEARTBEAT(received, promised, wantsChange) to the members
  if |trusted| < quorum then send it to every server too  @note lose-majority
  if not flushing then resend outbox, and own m after two ticks
  if self is the oldest of trusted and |trusted| ≥ quorum then
    if there is a joiner or a member wantsChange then coordinate()  // it suspects, leaves or is flushing

on HEARTBEAT or ACK from p  @on heartbeat ack
  if p is in an earlier view then send INSTALL(view) to p
  else if p is in a later view then send HEARTBEAT to p
  else record p's status; if not flushing then deliverReady()  // only uniform delivery sends ACK

procedure coordinate()  @section §5.5
  if it has no view change with the highest known ballot then
    b := a higher ballot of its own; promised := b; count its own FLUSH-OK  @note start-view-change
  send FLUSH(b), or PROPOSE, to trusted that have not replied

on FLUSH(b) in this view, with b ≥ promised  @on flush  @section §5.5  @fields b=ballot
  promised := b; abandon any view change that it coordinates  @note flush
  reply FLUSH-OK(unstable, state, accepted, wantsMembership)

on FLUSH-OK for its ballot b  @on flushOk  @section §5.5
  if fewer than a quorum have replied then return  @note await-members
  wait for all of trusted, or for missedHeartbeats ticks  // the timeout needs one survivor's reply
  survivors := those that replied and have not restarted
  next.members := those that replied and stay, then the joiners  // restarted ones after survivors
  next.flushed := the survivors' unstable messages  @rule virtual-synchrony/flush-before-view
  next.state := the oldest survivor's state after next.flushed  // without one, the state at the start of view
  if a reply has accepted a view then next := the latest such  @rule virtual-synchrony/adopt-proposed-view
  accepted := (b, next); send PROPOSE(b, next) to trusted  @note propose

on PROPOSE(b, next) in this view, with b ≥ promised  @on propose  @fields b=ballot
  abandon any view change that it coordinates
  promised := b; accepted := (b, next); reply ACCEPT(b)  @note accept

on ACCEPT for its ballot b  @on accept
  if fewer than a quorum have accepted then return  @note await-members
  send INSTALL(next) to trusted and next.members; install(next)

procedure install(next)  // also on INSTALL(next), if next is a later view  @on install  @section §5.5
  if self is a survivor and has not restarted since then
    deliver what the order allows of held and next.flushed  @note flushed
  else outbox := empty
  view := next; reset VT, held, unstable, promised and accepted
  if not in view then outbox := empty; return  @note left excluded
  if self is no survivor then state := next.state  @note joined  @rule virtual-synchrony/state-transfer
  hand the view to the application  @note installed
  for each topic t do setSubscribers(t, those that survived and stay)
  submit()

on join or leave from a client  @on request:join request:leave
  wantsMembership := whether it joins; reply  // the last member cannot leave  @note request-membership
  if it joins and is not in view then broadcast JOIN

on JOIN from p  @on join
  if p is not in view then add p to the joiners
  else if p is in an earlier view then send INSTALL(view) to p

on subscribe, unsubscribe or publish from a client  @on request:subscribe request:unsubscribe request:publish
  fail, unless topics are allowed without total order  @if order!=total
  treat it as write(u), where u names the topic and self or the value

procedure deliverToTopic(m, t)  // each topic's subscribers are part of state
  if m adds or removes p then setSubscribers(t, t's subscribers ± p)
  else if self subscribes to t then hand m to the application  @note topic-message

procedure setSubscribers(t, S)  // only if S differs
  t's next view := S
  if self is in t's old or new view then hand it to the application  @note topic-view
`;
