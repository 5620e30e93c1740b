/** Challenges on lost messages, clocks and message order. */
export const foundationPuzzles = `
# attack-alone: One general attacks alone (ends 1 s)
on two-generals
with by-hand, chain 4, firstNeeds 2, secondNeeds 2
0 ms c1 put order=attack to n1 "The generals exchange four messages: the order and three acknowledgements. Each attacks only after receiving both messages meant for him."
goal "Make one general attack alone by dropping one message."
win not both-or-none
allow 1 drop
hint "Use Next to follow the exchange. If you drop an early message, neither general attacks."
hint "The sender of the last message never learns whether it arrived."
par 1
explanation "The sender of the last message acts the same whether it arrives or not, but its receiver depends on it. Another acknowledgement would only create a new last message. No finite protocol guarantees agreement over a link that can lose messages."
solution step, step, step, step, drop n2>n1#2, finish

# executed-twice: One request, executed twice (ends 4 s)
on raft
with by-hand, nodes 3, c1 prefers n1, timeout 200 ms, attempts 6
without duplicate-detection
0 ms campaign n1
100 ms c1 append x=a to n1 "Treat this cluster as one server, n1. c1 asks it to append a to x, and retries if it gets no reply. The servers do not remember which requests they have executed."
goal "Make the leader append a twice by dropping one message." from 100 ms
win n1 value is "x=a,a"
allow 1 drop
hint "A client cannot distinguish a lost request from a lost reply."
hint "Let the append commit, then drop the reply to c1."
par 1
explanation "Retries give at-least-once semantics, and appending is not idempotent. To execute a request exactly once, the servers record each client’s latest request number and answer a duplicate with the stored result."
restore duplicate-detection
solution step, step, step, drop reply, wait 1 s

# expired-lease: Lose an update under a lock (ends 6 s)
on leases
with two-workers, timeout 10 s
without fencing
100 ms c1 add x 1
110 ms c2 add x 10 "The workers n3 and n4 each read x from storage (n2), add to it and write it back. They take turns using a 400 ms lease from n1."
goal "Pause one worker so that an update to x is lost." from 110 ms
win not no-lost-update
allow 1 pause n3 n4, resume
hint "A paused worker does not notice that its lease has expired."
hint "Pause n3 after it receives the value of x and before it writes. Resume it once n4 has finished."
par 2
explanation "The lock service cannot distinguish a paused holder from a crashed one, so it must let the lease expire. With fencing, every grant carries a higher token, and storage rejects a write whose token is out of date."
restore fencing
solution step, step, step, step, step, pause n3, wait 1 s, resume n3, wait 100 ms

# later-write-loses: The later write loses (ends 8 s)
on multi-master
with by-hand
without stamp-after-seen
2 s c1 put x=old to n1
2.2 s "Both masters store x=old. Each write gets a timestamp from its master’s physical clock, and the highest timestamp wins."
goal "Have x=new acknowledged, yet leave both masters with x=old." from 2.2 s until 6 s
win finally c2 result is ok, n1 value is x=old, n2 value is x=old
allow 1 jump n1 n2 by 1 s or jump n1 n2 back by 1 s, 1 c2 put x=new to n2
hint "The timestamp of x=old is already fixed. Which clock will timestamp x=new?"
hint "Set n2’s clock back before the write arrives."
par 2
explanation "With clock skew, physical timestamps can contradict the happens-before order, so last-writer-wins discards the later write. A Lamport or hybrid logical clock gives each write a timestamp above every timestamp that its server has seen."
restore stamp-after-seen
solution jump n2 back by 1 s, c2 put x=new to n2, finish

# inconsistent-snapshot: Count the same money twice (ends 3 s)
on snapshot
with textbook, nodes 2, latency 10 ms, resendAfter 60 s, timeout 60 s
0 ms hold "Two bank branches have $100 each, so every snapshot should contain $200. The Chandy–Lamport algorithm assumes FIFO channels, but you choose the order of delivery."
goal "Make a snapshot contain more money than the bank has."
win not consistent-cut, not conserves
allow 1 c1 snapshot, 1 c2 transfer n2=30 to n1, deliver
hint "The $30 is counted twice if n1 records its balance before sending it and n2 after receiving it."
hint "Start the snapshot at n1, then send the transfer and let it overtake the marker."
par 3
explanation "The snapshot contains the receipt of the transfer but not its sending, so the cut is inconsistent. On a FIFO channel, the marker separates the messages sent before the sender’s recording from those sent after it."
restore reliableChannels on
solution c1 snapshot to n1, c2 transfer n2=30 to n1, deliver n1>n2#2, finish

# effect-before-cause: The answer before the question (ends 3 s)
on causal-broadcast
with by-hand, delivery fifo, repairInterval 10 s
0 ms hold, c1 broadcast "lunch?" to n1 "n1 has asked “lunch?” in a group chat. FIFO broadcast delivers each sender’s messages in the order in which they were sent."
goal "Make a process deliver the answer before the question that caused it."
win not causal-order
allow 1 c2 broadcast yes, deliver
hint "The answer depends on the question only if its sender has delivered the question first."
hint "Deliver the question to n2, answer from n2, and deliver the answer to n3."
par 3
explanation "FIFO order does not relate messages from different senders. In causal broadcast, the answer’s vector timestamp shows that it depends on a message from n1, so the receiver holds it back until the question arrives."
restore delivery causal
solution deliver n1>n2#1, c2 broadcast yes to n2, deliver n2>n3#1

# diverging-replicas: Same writes, different results (ends 3 s)
on send-to-all
with by-hand, nodes 3, timeout 10 s
0 ms hold "A replica executes a client’s write at once and relays it to the others, which execute writes in the order of arrival. No message is lost."
goal "Leave the three replicas with three different values: x=1 on n1, x=2 on n2 and x=3 on n3."
win finally n1 value is x=1, n2 value is x=2, n3 value is x=3
allow 1 c1 put x=1, 1 c2 put x=2, 1 c3 put x=3, deliver
hint "Each replica keeps the write that it executes last. Run to end delivers the remaining messages, oldest first."
hint "A replica executes its own client’s write before any message that is still waiting, so send each write to a replica that must not keep it."
par 4
explanation "Every replica executed all three writes, but writes to one key do not commute. State machine replication therefore needs total order broadcast. Reliable, FIFO or causal delivery does not order concurrent writes."
solution c1 put x=1 to n3, c2 put x=2 to n1, c3 put x=3 to n1, deliver n1>n2#2, finish
`;
