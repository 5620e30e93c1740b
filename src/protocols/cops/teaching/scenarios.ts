import { defineStories } from '../../../kit/internal.ts';
import { parameters, rules } from '../paper.ts';
import { monitors } from '../properties/properties.ts';

const TIMING = 'within 10 ms between 60 ms, disks 1 ms, resend 1 s';
const SERVERS = 'n1 at 0.27 0.15, n2 at 0.27 0.85, n3 at 0.73 0.15, n4 at 0.73 0.85';
const OPPOSITE = `${SERVERS}, c1 at 0.05 0.5, c2 at 0.95 0.5, c2 prefers n3`;
const TWO_CENTRES = `with nodes 4, clients 2, regions dc1 n1 n2 c1 | dc2 n3 n4 c2 ${TIMING}, ${OPPOSITE}`;
const SHARED_CENTRE = `with nodes 4, clients 2, regions dc1 n1 n2 c1 c2 | dc2 n3 n4 ${TIMING}
  with n1 at 0.45 0.15, n2 at 0.45 0.85, n3 at 0.88 0.15, n4 at 0.88 0.85, c1 at 0.08 0.7, c2 at 0.08 0.3`;

/** The stories, which include a counterexample for each rule. */
export const library = defineStories(
  `
  # playground: Two data centres (opens 1.5 s, ends 1 h)
  Each data centre stores x on one server and y on the other. Cut one link between them and watch writes wait for their dependencies.
  with seed 42, nodes 4, c1 c2 put put get getAll on x y every 250 ms to 500 ms, ${OPPOSITE}
  with regions dc1 n1 n2 c1 | dc2 n3 n4 c2 within 1 ms to 15 ms between 30 ms to 55 ms
  expect safe, causal-convergence, cops/waited

  # first-visit: COPS in five minutes (ends 800 ms)
  A photo and the album that lists it travel separately to another data centre, and the album arrives first.
  ${TWO_CENTRES}
  0 ms "COPS keeps each data centre available during a partition. Each has all keys: photos on n1 and n3, albums on n2 and n4. c1 is about to upload a photo to n1."
  question "When does n1 acknowledge the write?" option 1
  - "As soon as n1 has stored the photo" -> "Correct. COPS replicates in the background, so clients do not wait for another data centre."
  - "Once n3 has stored a copy in DC2" -> "Not quite. That would add a wide-area round trip, and writes would stop during a partition."
  - "Once a majority has stored it" -> "Not quite. Causal consistency needs no quorum."
  20 ms c1 put photo=cat to n1
  50 ms delay n1>n3#1 by 300 ms "c1 has its reply, while the copy for DC2 is delayed. c1’s context, the list of versions that it has seen, now holds photo@1 (version 1)."
  highlight c1, n1>n3#1
  70 ms c1 put album=cat to n2
  115 ms "c1 adds the photo to an album, and this write carries photo@1 as a dependency. The album travels to DC2 over a different link and overtakes the photo."
  highlight n2>n4#1
  question "c2 will read the album just after it reaches n4. What does c2 get?" outcome c2 1
  - "The new album, without its photo" is cat -> "Not quite. c2 would then find a link to a photo that DC2 does not have."
  - "No reply until the photo arrives" is "no answer" -> "Not quite. Reads never wait in COPS. It is the replicated write that waits."
  - "No album, although n4 has received it" is nothing -> "Correct. n4 hides the write until its dependency is in DC2, and serves the earlier state."
  148 ms "n4 keeps the album hidden and sends a dependency check to n3, which stores photos in DC2. n3 will answer once it has photo@1."
  highlight n4, n4>n3#1
  200 ms c2 get album to n4
  225 ms "Without waiting, n4 has told c2 that there is no album. The read is stale, so COPS is not linearizable, but c2 sees no broken link."
  highlight c2, n4
  397 ms "The photo arrives at last. n3 commits it and answers the dependency check."
  highlight n3, n3>n4#1
  415 ms "n4 has committed the album. c2 will now read the album and the photo, and then write a tag."
  highlight c2, n4
  question "Which dependencies must DC1 check before it shows the tag?" option 2
  - "None, as the tag is c2’s first write" -> "Not quite. A write also depends on everything that its client has read."
  - "The album, as it implies the photo" -> "Correct. Wherever the album is committed, the photo is too."
  - "Album and photo, as c2 has read both" -> "Not quite. The tag depends on both, but the album already implies the photo."
  420 ms c2 get album to n4, c2 get photo to n3
  500 ms c2 put tag=cute to n3
  577 ms "n1 checks only the album, the tag’s nearest dependency. The photo needs no check, because the album is never visible without it."
  highlight n1, n1>n2#1
  650 ms "Both data centres made the three writes visible in causal order, with no global log and no client waiting on a wide-area link."
  afterwards "Partition the data centres and write the same key on both sides."
  expect safe, causal-convergence, not linearizable, cops/waited

  # without-checks: An album with a missing photo (ends 600 ms)
  Without dependency checks, a sharded store is only eventually consistent.
  ${TWO_CENTRES}
  without cops/dependency-check violates causal
  20 ms c1 put photo=cat to n1
  50 ms delay n1>n3#1 by 300 ms
  70 ms c1 put album=cat to n2
  115 ms "Dependency checks are off, but each server still replicates in FIFO order. c1 has written a photo and then an album that lists it."
  question "Is FIFO replication enough to keep the two in order?" outcome c2 2
  - "Yes: the same client wrote both of them" is cat -> "Not quite. The writes leave from different servers, and FIFO order applies to each link separately."
  - "No: the two of them travel over different links" is nothing -> "Correct. Sharding splits one client’s writes over independent queues."
  160 ms c2 get album to n4, c2 get photo to n3
  197 ms "c2 has read the album and followed its link, but n3 has no photo. Seeing an effect without its cause violates causal consistency."
  highlight c2, n3
  420 ms "The photo arrives and the data centres converge. Eventual consistency says nothing about what clients see before then."
  expect not cops/visible-after-past, not monotonic-writes

  # acl: A get transaction (ends 500 ms)
  Two reads, each up to date, could combine an old access control list with a private album.
  ${SHARED_CENTRE}
  without cops/second-round would violate cops/snapshot
  10 ms c1 put acl=all to n1
  100 ms c2 getAll acl | album to n1
  115 ms delay n1>n2#1 by 120 ms "c2 reads an album and its access control list in a get transaction. n1 has read acl=all, but its request for the album is delayed."
  highlight n1>n2#1
  130 ms c1 put acl=me to n1, c1 put album=diary to n2
  246 ms "Meanwhile c1 restricted access and then added a diary. The first round therefore returns acl=all with album=diary."
  highlight n2>n1#1
  question "What does n1 do with these results?" option 3
  - "Returns both, as each was up to date when read" -> "Not quite. They were read at different times. Together they would show the diary to everyone."
  - "Rereads both keys until neither of them changes" -> "Not quite. With frequent writes that might never finish."
  - "Reads the acl version that the album depends on" -> "Correct. The album’s dependency list names it, and it must already be in this data centre."
  256 ms "The album depends on acl@2, so n1 reads exactly that version in a second round. c2 receives acl=me with the diary."
  highlight n1, c2
  300 ms "Two rounds always suffice, without locks: whatever acl@2 depends on, the album depends on too, so no new requirement can appear."
  expect safe

  # cut-off-data-centre: The plus in causal+ (ends 800 ms)
  Both data centres accept a write to the same key during a partition, and then agree on one.
  ${TWO_CENTRES}, resend 400 ms
  without cops/convergent would violate cops/same-winner
  10 ms partition n1 n2 c1 | n3 n4 c2
  20 ms c2 put party=10pm to n3
  80 ms c1 put party=8pm to n1
  200 ms "During a partition, c2 sets a party for 10pm, and a little later c1 sets it for 8pm. Both writes succeed with Lamport timestamp 1."
  question "What do the data centres store after the partition heals?" value n1 at 580 ms
  - "8pm in both, as it was written later" is "party=8pm" -> "Not quite. Versions use logical time, which does not reveal the real order of concurrent writes."
  - "10pm in both, as the server ID breaks the tie" is "party=10pm" -> "Correct. The timestamps tie, so the higher server ID wins everywhere."
  - "Different times, as the writes conflict" is different -> "Not quite. Causal consistency alone allows that, but COPS also guarantees convergence."
  300 ms heal
  580 ms "Both keep 10pm, because n3’s ID breaks the tie. Causal consistency with convergent conflict handling is causal+ consistency. c1’s update is discarded."
  highlight n1, n3
  expect safe, cops/conflict, convergence

  # dead-data-centre: A dependency that never arrives (ends 2.3 s)
  One failed data centre stops a write from moving between two healthy ones.
  with nodes 3, clients 2, dataCentres 3, regions dc1 n1 c1 | dc2 n2 c2 | dc3 n3 ${TIMING}
  with n1 at 0.35 0.15, c1 at 0.08 0.15, n2 at 0.35 0.85, c2 at 0.08 0.85, n3 at 0.85 0.5
  20 ms c1 put post=hi to n1
  60 ms drop n1>n3#1
  110 ms crash n1
  120 ms c2 get post to n2, c2 put reply=hey to n2
  185 ms "DC1 failed after its post had reached only DC2. c2 read the post there, and its reply is on the way to DC3."
  question "When does DC3 show the reply?" field n3 waiting at 900 ms
  - "After DC1 recovers and resends the post" is "reply=hey" -> "Correct. The reply depends on the post, which only its origin replicates."
  - "On arrival, with DC2 and DC3 healthy" is none -> "Not quite. That would show a reply without its post."
  900 ms "The reply is still held, as all of c2’s later writes would be. One missing write can delay many others: a slowdown cascade."
  highlight n3
  1 s restart n1
  2.1 s "n1 has restarted and resent the post from its replication queue, so DC3 commits both writes. Had DC1 been destroyed, an operator would have had to step in."
  expect safe, cops/waited

  # A comment before its post (ends 600 ms)
  ${SHARED_CENTRE}
  without cops/context would violate cops/visible-after-past
  20 ms c1 put post=hi to n1
  50 ms delay n1>n3#1 by 300 ms
  60 ms c2 get post to n1, c2 put comment=ok to n2
  200 ms "c2 read the post and commented on it. Unless that read entered c2’s context, DC2 shows the comment first."

  # A concurrent write hides a dependency (ends 800 ms)
  ${TWO_CENTRES}
  without cops/exact-dependency would violate cops/visible-after-past
  20 ms c1 put photo=cat to n1, c1 put album=cat to n2, c1 put comment=ok to n2
  20 ms c2 put album=dog to n4, c2 put album=fox to n4
  50 ms delay n1>n3#1 by 400 ms
  200 ms "The comment depends on album=cat, which depends on the delayed photo. If the concurrent album=fox satisfies the check, the comment appears without the photo."

  # A client changes data centre (ends 600 ms)
  ${TWO_CENTRES}
  without cops/one-data-centre would violate read-your-writes
  20 ms c1 put photo=cat to n1
  50 ms delay n1>n3#1 by 300 ms
  60 ms c1 get photo to n3 "c1 reads in DC2 before its photo has arrived there. Unless the read goes back to DC1, c1 misses its own write."

  # An update loses to the value that it replaces (ends 400 ms)
  ${TWO_CENTRES}
  without cops/lamport-version would violate causal
  20 ms c2 put x=old to n3
  120 ms c1 get x to n1, c1 put x=new to n1, c1 get x to n1
  200 ms "c1 read x=old and replaced it. If n1 counts only its own writes, the new version is not higher and c1 reads x=old again."
  `,
  { id: 'cops', monitors, parameters, rules, storyWords: { settings: {} } },
);
