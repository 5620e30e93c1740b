/** The stories, followed by counterexamples for the remaining rules. */
export const stories = `
  # playground: Four detectors, side by side (opens 1 s, ends 1 h)
  Crash or pause a node, or make a link slow or lossy, and compare how the detectors react.
  with nodes 4, c1 suspects on x every 800 ms to 1200 ms
  expect safe

  # first-visit: Failure detectors in five minutes (ends 3.8 s)
  Four detectors face a crash, a flaky link and a long pause. Each is eventually fooled.
  with nodes 4, latency 10 ms
  27 ms    "A failure detector infers crashes from silence. Every node sends heartbeats every 100 ms. The table shows n1’s four detectors and how long each will wait."
  92 ms    "Two detectors start with a 250 ms timeout. Phi accrual learns its timeout from recent arrivals. The gossip-style detector relies on counters that nodes pass on."
           question "Heartbeats will be perfectly regular. What will phi accrual’s timeout do?" option 2
           - "Grow, because the peers have earned trust" -> "Not quite. The more regular a peer is, the more suspicious its silence becomes."
           - "Shrink, because any delay is now unusual" -> "Correct. After regular heartbeats, even a short extra silence is very unlikely."
           - "Stay, because no mistake has been made" -> "Not quite. Phi accrual learns from every heartbeat."
  600 ms   crash n4
  640 ms   "Phi accrual’s timeouts have shrunk. Now n4 has crashed, and the bars show each detector approaching its deadline."
  715 ms   "The suspicion level φ has passed 8: a live n4 would stay silent this long with an estimated probability below 10⁻⁸. Phi accrual suspects n4 first."
  1.45 s   "All four detectors now suspect n4. This is completeness: every crashed node is eventually suspected, and stays suspected."
  1.5 s    cut n1<>n2  "The link between n1 and n2 fails for 300 ms. Both nodes keep running, and both can reach n3."
           question "Which of n1’s detectors can still get signs of life from n2?" option 3
           - "None of the four detectors" -> "Not quite. One detector does not depend on the direct link."
           - "The phi accrual detector" -> "Not quite. It measures only direct heartbeats."
           - "The gossip-style detector" -> "Correct. n3 passes on n2’s counter."
  1.78 s   "Three detectors suspect n2, which is alive. Such a false positive violates accuracy. The gossip-style detector still receives n2’s counter through n3."
  1.8 s    heal
  2.1 s    cut n1<>n2
  2.38 s   "The link healed and has failed again. The increasing timeout and phi accrual have learned to wait longer, so only the fixed timeout repeats its mistake."
  2.4 s    heal
  2.6 s    pause n3  "The link works again. Now n3 pauses for 800 ms, as in a long garbage collection."
           question "Which detector can tell this pause from a crash?" option 1
           - "None of the four detectors" -> "Correct. A paused node and a crashed node are equally silent."
           - "The phi accrual detector" -> "Not quite. φ measures how unusual a silence is, but not what caused it."
           - "The gossip-style detector" -> "Not quite. No node hears from n3, so there is no new counter to pass on."
  3.3 s    "Every detector treats the paused n3 like the crashed n4. Without a bound on pauses and delays, no detector can be both complete and accurate."
  3.4 s    resume n3
  3.7 s    "n3 has resumed and is trusted again. A suspicion is only a hint, so protocols that use one must stay safe when it is wrong."
  afterwards "Open the sweep Detection time against false positives to measure the trade-off."
  expect safe, not failure-detectors/fixed-accuracy, not failure-detectors/increasing-accuracy, not failure-detectors/phi-accuracy, not failure-detectors/gossip-accuracy

  # rising-jitter: Phi accrual under rising jitter (opens 900 ms, ends 5.4 s)
  A timeout that suits a quiet network raises false alarms under congestion. Phi accrual avoids them by detecting crashes more slowly.
  with nodes 3, latency 10 ms, suspectAfter 170 ms
  1 s      link n2>n1 latency 10 ms to 50 ms  "The fixed timeout is a tight 170 ms, and phi accrual waits about as long. Now the delay from n2 to n1 gradually becomes more variable."
           question "What happens to phi accrual’s timeout for n2?" option 2
           - "It stays, because no mistake has been made" -> "Not quite. That describes the increasing timeout. Phi accrual learns from every heartbeat."
           - "It grows, because the intervals vary more" -> "Correct. At threshold 8, it is the mean interval plus 5.6 standard deviations."
           - "It shrinks, because n2 looks unhealthy" -> "Not quite. On an irregular link, a long silence is weaker evidence of a crash."
  2 s      link n2>n1 latency 10 ms to 100 ms
  3 s      link n2>n1 latency 10 ms to 180 ms
  3.52 s   "A late heartbeat fools both timeouts. Phi accrual has already adapted to the jitter on this link and still trusts n2."
  4.29 s   "The fixed timeout raises another false alarm. The increasing timeout grew after its first one."
  4.5 s    crash n2
  4.8 s    "Now n2 has really crashed, and only the fixed timeout has noticed so far. Fewer false positives come at the cost of a longer detection time."
  4.96 s   "Phi accrual detects the crash after about 450 ms. The fixed timeout needed about 240 ms."
  expect safe, failure-detectors/phi-accuracy, not failure-detectors/fixed-accuracy

  # bad-link: Gossip and a bad link (ends 2.5 s)
  One link fails permanently. Heartbeat counters still travel through the other nodes.
  with nodes 4, latency 10 ms
  300 ms   cut n1<>n2  "The link between n1 and n2 fails permanently. Every 100 ms, each node gossips the highest heartbeat counters that it knows to one peer."
           question "Will n1’s gossip-style detector keep trusting n2?" option 2
           - "No, because n2’s messages no longer arrive" -> "Not quite. The timeout restarts whenever n2’s counter increases, whoever reports it."
           - "Yes, because n2’s counter keeps rising" -> "Correct. n3 and n4 keep passing on higher counters from n2."
  2 s      "Only the gossip-style detector still trusts n2. It shows that n2 is alive, which does not mean that n1 can reach it."
  expect safe, failure-detectors/gossip-accuracy, not failure-detectors/fixed-accuracy

  # increasing-timeout: A detector that is eventually perfect (ends 3 s)
  Increasing the timeout after each mistake makes a detector accurate once the timeout exceeds the longest delay.
  with nodes 3, latency 10 ms, detector increasing
  300 ms   pause n2  "n2 will repeatedly pause for 500 ms, a bound that n1 does not know. n1’s increasing timeout starts at 250 ms and grows by 200 ms per mistake."
           question "How often will the increasing timeout wrongly suspect n2?" option 2
           - "In the first pause only" -> "Not quite. After one mistake it waits 450 ms, which is still shorter than a pause."
           - "In the first two pauses" -> "Correct. After two mistakes it waits 650 ms, which covers a pause plus a heartbeat interval."
           - "In each of the pauses" -> "Not quite. The pauses are bounded, but the timeout is not."
  790 ms   "The first pause exceeds 250 ms, so n1 suspects n2. The next heartbeat will reveal the mistake."
  800 ms   resume n2
  1.22 s   pause n2
  1.71 s   "The second pause also exceeds the new timeout of 450 ms."
  1.72 s   resume n2
  2.14 s   pause n2
  2.635 s  "At 650 ms, the timeout outlasts every pause. Under partial synchrony, this gives an eventually perfect failure detector, written ◇P."
  2.64 s   resume n2
  expect safe

  # eventually-perfect: An eventually perfect detector (ends 3 s)
  Increasing the timeout after each mistake makes a detector accurate once the timeout exceeds the longest delay.
  with nodes 3, latency 10 ms
  without failure-detectors/increase-timeout would violate failure-detectors/no-repeated-mistake
  300 ms   pause n2  "n2 will repeatedly pause for 500 ms, a bound that n1 does not know. n1’s increasing timeout starts at 250 ms and grows by 200 ms per mistake."
           question "How often will the increasing timeout wrongly suspect n2?" option 2
           - "In the first pause only" -> "Not quite. After one mistake it waits 450 ms, which is still shorter than a pause."
           - "In the first two pauses" -> "Correct. After two mistakes it waits 650 ms, which covers a pause plus a heartbeat interval."
           - "In each of the pauses" -> "Not quite. The pauses are bounded, but the timeout is not."
  790 ms   "The first pause exceeds 250 ms, so n1 suspects n2. The next heartbeat will reveal the mistake."
  800 ms   resume n2
  1.22 s   pause n2
  1.71 s   "The second pause also exceeds the new timeout of 450 ms."
  1.72 s   resume n2
  2.14 s   pause n2
  2.635 s  "At 650 ms, the timeout outlasts every pause. Under partial synchrony, this gives an eventually perfect failure detector, written ◇P."
  2.64 s   resume n2
  expect safe

  # resurrection: Forgetting a crashed node too early (ends 2.2 s)
  Nodes that forget a suspect’s counter mistake old gossip for a new heartbeat.
  with seed 4, nodes 4, latency 10 ms, detector gossip
  without failure-detectors/keep-failed-entries violates failure-detectors/no-resurrection
  500 ms   crash n4  "n4 crashes with its heartbeat counter at 5. In this run, a node deletes a counter as soon as its gossip timeout expires."
  1.12 s   "n1 suspects n4 and deletes its counter. n3 learned that counter later, so it has not timed out yet."
           question "What will n1 do when n3 gossips n4’s counter 5?" option 1
           - "Take it as new and trust n4 again" -> "Correct. With nothing to compare it with, n1 takes the counter as new."
           - "Ignore it and keep suspecting n4" -> "Not quite. n1 has deleted the entry that would show that the counter is old."
  1.16 s   "n1’s gossip-style detector trusts the crashed n4 again, and will pass the old counter on."
  2 s      "The nodes keep reviving n4 for each other. A failed entry must be kept as a tombstone until nobody gossips it as alive."

  # A restarted node is ignored (ends 4.5 s)
  with nodes 3
  without failure-detectors/generations violates failure-detectors/increasing-eventual-accuracy
  2 s      crash n3
  2.5 s    restart n3
`;
