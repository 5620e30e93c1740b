import { defineStories, type NodeId, type StoryWords } from '../../../kit/internal.ts';
import { gossipParameters, rules } from '../paper.ts';
import { monitors, safety } from '../properties/properties.ts';

/** Gives the first `sites` sites the same disk contents. */
const disksOf = <Disk>(sites: number, disk: Disk): Readonly<Record<NodeId, Disk>> =>
  Object.fromEntries(Array.from({ length: sites }, (_, place) => [`n${place + 1}`, disk]));

/** Stage positions for two clusters of eight, with the ends of the bridge facing each other. */
const twoRings: Readonly<Record<NodeId, readonly [number, number]>> = {
  n8: [0.42, 0.5],
  n1: [0.37, 0.78],
  n2: [0.24, 0.88],
  n3: [0.11, 0.78],
  n4: [0.06, 0.5],
  n5: [0.11, 0.22],
  n6: [0.24, 0.12],
  n7: [0.37, 0.22],
  n9: [0.58, 0.5],
  n10: [0.63, 0.22],
  n11: [0.76, 0.12],
  n12: [0.89, 0.22],
  n13: [0.94, 0.5],
  n14: [0.89, 0.78],
  n15: [0.76, 0.88],
  n16: [0.63, 0.78],
};

/** Keys k01 to k24, written by n1 within the first 24 µs. */
const manyKeys = Object.fromEntries(
  Array.from({ length: 24 }, (_, place) => [
    `k${String(place + 1).padStart(2, '0')}`,
    { value: String(place), timestamp: place, site: 'n1' },
  ]),
);

/** Presets shared by the stories. */
const storyWords: StoryWords = {
  settings: {
    'two-sides': { seed: 3, nodes: 9, clients: [{ prefers: 'n1' }, { prefers: 'n9' }] },
    // Push with k = 1 leaves a residue of about a sixth.
    'brief-rumour': {
      seed: 14,
      nodes: 49,
      clients: [{ prefers: 'n1' }],
      parameters: { rumours: 'push', k: 1 },
    },
    // Seven of 49 sites lack an update, and anti-entropy runs in every cycle.
    'end-game': {
      seed: 1,
      nodes: 49,
      clients: [],
      parameters: { rumours: 'none', antiEntropyEvery: 1, comparison: 'checksum' },
      disks: disksOf(42, { x: { value: '1', timestamp: 0, site: 'n1' } }),
    },
    'two-rings': { nodes: 16, positions: { ...twoRings, c1: [0.24, 0.5] } },
    'one-key-newer': {
      seed: 5,
      nodes: 4,
      clients: [],
      disks: {
        ...disksOf(4, manyKeys),
        n1: { ...manyKeys, k02: { value: 'new', timestamp: 60, site: 'n1' } },
      },
    },
    // Seven sites that push and pull rumours, and compare checksums in every second cycle.
    few: {
      seed: 8,
      nodes: 7,
      clients: [{ prefers: 'n1' }, { prefers: 'n5' }],
      parameters: { rumours: 'pushPull', antiEntropy: 'pushPull', antiEntropyEvery: 2 },
      network: { latencyMicros: [10_000, 10_000] },
    },
  },
  // Rumours alone do not guarantee convergence, so each story states whether it expects it.
  safe: safety.map(({ id }) => id),
};

/** The library's stories, including one per rule. */
export const library = defineStories(
  `
  # playground: Gossip playground (opens 805 ms, ends 3600 s)
  Twenty-five sites spread writes by push-pull gossip and run anti-entropy every ten cycles. Crash sites or partition the network.
  with seed 11, nodes 25, c1 put put put delete on x y z every 3 s to 5 s prefers n3
  with c2 put put put delete on x y z every 3 s to 5 s prefers n16, cycleLength 200 ms
  with antiEntropyEvery 10
  100 ms  c1 put x=1 to n3
  expect safe, gossip/convergence, gossip/diverged, gossip/converged

  # first-visit: Gossip in five minutes (ends 5.9 s)
  Rumour mongering spreads an update, a partition makes the replicas diverge, and anti-entropy makes them converge.
  with two-sides, antiEntropyEvery 3
  0 ms                                    "Nine sites replicate a database by gossip, which spreads updates like an epidemic. A site that has not received an update is susceptible."
  20 ms   c1 put x=1 to n1
  40 ms                                   "n1 stores x=1 and becomes infective. In every cycle, each site contacts one random peer to push its own updates and pull the peer’s."
  highlight c1, n1
  205 ms                                  "This is rumour mongering. n1 has infected n8 and both now spread x=1. Every site that they infect will pass the update on in turn."
  highlight n1, n8
  question "Will all nine sites have x=1 after ten cycles?" agree at 1.1 s
  - "Yes, because every infected site passes it on" is yes -> "Correct. Every infected site spreads the update too, so it reaches n sites in O(log n) cycles."
  - "No, because random contacts will miss some sites" is no -> "Not quite. A rumour can miss sites, but these sites also compare their databases every third cycle."
  1.15 s                                  "All nine sites have x=1. A site that keeps meeting informed peers stops spreading it and is called removed. Any sites missed are the residue."
  1.2 s   partition n1 n2 n3 n4 c1 | n5 n6 n7 n8 n9 c2  "A network partition separates n1 to n4 from the other five sites."
  question "c2 is about to write x=3 at n9. What happens?" outcome c2 1
  - "It succeeds during the partition" is ok -> "Correct. A site acknowledges a write as soon as it has stored it, and spreads it later."
  - "It is rejected with an error" is fail -> "Not quite. n9 contacts no other site before it replies, so the partition cannot affect the write."
  - "It blocks until the partition heals" is "no answer" -> "Not quite. Gossip uses no quorum, so neither side has to wait."
  1.33 s  c1 put x=2 to n1
  1.54 s  c2 put x=3 to n9
  1.58 s                                  "Both sides remain available. n1 has acknowledged x=2, and about 200 ms later n9 has acknowledged the conflicting x=3."
  highlight c1, c2, n1, n9
  1.74 s  c2 put y=4 to n9
  2.45 s                                  "The replicas have diverged. Four sites store x=2, while the other five store x=3 and a further write, y=4."
  3 s     heal                            "The partition heals, but the rumours have died out. That leaves anti-entropy, in which pairs of sites periodically compare whole databases."
  question "Which value of x will n1 end up with?" value n1 at 4.2 s
  - "x=2, because that is its own write" is "x=2 y=4" -> "Not quite. If sites preferred their own writes, they would never converge. The higher timestamp wins."
  - "x=3, because its timestamp is higher" is "x=3 y=4" -> "Correct. Anti-entropy finds the conflict, and x=3 has the higher timestamp."
  - "Both, because the writes are concurrent" is "x=2,3 y=4" -> "Not quite. Dynamo keeps siblings, but this protocol stores only the value with the highest timestamp."
  4.25 s                                  "All sites have converged on x=3 and y=4. Last writer wins has discarded x=2, although that write was acknowledged."
  4.95 s                                  "This is eventual consistency: replicas converge once writes and faults stop. It does not prevent stale reads or the loss of concurrent writes."
  afterwards "“The residue of a rumour” shows why gossip needs anti-entropy."
  expect safe, gossip/diverged, gossip/converged, gossip/write-lost

  # residue: The residue of a rumour (opens 450 ms, ends 5.9 s)
  Without anti-entropy, a rumour can die out before it reaches every site.
  with brief-rumour, antiEntropy "none"
  0 ms                                    "These 49 sites use rumour mongering alone. Each infective site pushes the update to one random peer per cycle."
  20 ms   c1 put x=1 to n1
  300 ms                                  "Early on, almost every contact reaches a susceptible site, so the number of infective sites doubles in each cycle."
  700 ms                                  "Most contacts now reach sites that already have x=1. With k = 1, one unnecessary contact makes the sender lose interest."
  1.1 s                                   "The rumour has died out with nine of 49 sites still susceptible. This fraction is the residue, and a larger k reduces it."
  expect safe, not gossip/convergence, gossip/rumour-died-out, not gossip/converged

  # anti-entropy-finishes: Anti-entropy reaches the residue (opens 1.95 s, ends 5.9 s)
  Occasional database comparisons deliver an update to the sites that a rumour missed.
  with brief-rumour, antiEntropy pushPull, antiEntropyEvery 20
  with hotAgain off
  0 ms                                    "These 49 sites push rumours with k = 1. As a backup, they run anti-entropy every twenty cycles."
  20 ms   c1 put x=1 to n1
  1.1 s                                   "The rumour has died out, leaving nine sites without x=1."
  2.005 s                                     "Anti-entropy begins: each site sends its checksum to a random peer. The pair exchanges databases only if the checksums differ."
  2.1 s                                   "All 49 sites now store x=1. Rumours spread an update cheaply, and anti-entropy ensures that it reaches every site."
  expect safe, gossip/convergence, gossip/rumour-died-out, gossip/repaired, gossip/converged

  # end-game-push: Push is slow to finish (opens 105 ms, ends 2 s)
  With push, the last susceptible sites must wait until a peer happens to choose them.
  with end-game, antiEntropy push
  0 ms                                    "Seven of 49 sites lack x=1. In every cycle, each site pushes its updates to one random peer."
  200 ms                                  "Three sites still lack x=1. Each is missed with probability about 1/e per cycle, however few remain."
  400 ms                                  "Only n45 is still susceptible. Although 48 sites are pushing, it takes three more cycles for one to choose it."
  expect safe, gossip/convergence, gossip/converged

  # end-game-pull: Pull finishes quickly (opens 105 ms, ends 2 s)
  With pull, the fraction of susceptible sites is squared in every cycle.
  with end-game, antiEntropy pull
  0 ms                                    "Seven of 49 sites lack x=1. In every cycle, each site pulls updates from one random peer."
  200 ms                                  "One site is left after one cycle. A pull fails only if the peer is also susceptible, so a fraction p shrinks to p², compared with p/e for push."
  expect safe, gossip/convergence, gossip/converged

  # hundred: An epidemic among 100 sites (opens 610 ms, ends 5 s)
  An update spreads along an S-shaped curve: slowly at first, then rapidly, then slowly again.
  with seed 2, nodes 100, c1 prefers n45, rumours push, k 3, antiEntropy pushPull, antiEntropyEvery 25
  0 ms                                    "An update will start at n45. In every cycle, each infective site pushes it to one random peer."
  20 ms   c1 put x=1 to n45
  750 ms                                  "Growth is exponential at first. After seven cycles, about log₂ 100, more than half of the sites have the update."
  900 ms                                  "Growth slows because most contacts are now unnecessary. With k = 3, a site loses interest after three of them in a row."
  1.8 s                                   "The rumour has died out with a residue of 1%: only n24 is still susceptible."
  2.53 s                                  "Anti-entropy, which runs every 25 cycles, has delivered x=1 to n24. All 100 sites have converged."
  expect safe, gossip/convergence, gossip/converged

  # bridge: Two clusters and a bridge (opens 430 ms, ends 5.9 s)
  An update spreads quickly within a cluster but is slow to cross the single link to the other.
  with two-rings, seed 9, c1 prefers n4, topology clusters, rumours push, k 2, antiEntropy pushPull
  with antiEntropyEvery 3
  0 ms                                    "Sites gossip within two clusters of eight. The only link between the clusters joins n8 and n9."
  20 ms   c1 put x=1 to n4
  500 ms                                  "Seven sites in the left cluster have x=1. The bridge is a bottleneck, because n8 chooses n9 in only one of eight contacts."
  650 ms                                  "n8 has lost interest before the rumour crossed the bridge. Only anti-entropy can now reach the right cluster."
  1.54 s                                  "Anti-entropy between n8 and n9 has carried x=1 across. n9 will now redistribute it as a hot rumour."
  expect safe, gossip/convergence, gossip/diverged, gossip/converged

  # cut-and-heal: Eventual consistency after a partition (opens 1 s, ends 5.9 s)
  Both sides of a partition write the same key. The sites converge after it heals, but one write is lost.
  with two-sides, antiEntropyEvery 3
  0 ms                                     "Nine sites replicate a database by gossip. The first write, x=1, will reach all of them."
  20 ms    c1 put x=1 to n1
  1.2 s    partition n1 n2 n3 n4 c1 | n5 n6 n7 n8 n9 c2  "The network is partitioned. Writes need no quorum, so both sides remain available."
  1.33 s   c1 put x=2 to n1
  1.54 s   c2 put x=3 to n9
  1.57 s                                   "n1 has acknowledged x=2 on one side, and n9 has acknowledged the later x=3 on the other."
  1.74 s   c2 put y=4 to n9
  2.45 s                                   "Gossip has spread each write within its own side, so the two sides have diverged."
  2.5 s    c1 get x to n1
  2.524 s                                  "c1 reads the stale value 2 after the write of x=3 has completed. This violates linearizability."
  3 s      heal                            "The partition heals. The rumours have died out, so anti-entropy must find the differences."
  4.25 s                                   "All sites have converged on x=3 and y=4, as eventual consistency requires. x=2 had the lower timestamp and is lost."
  expect safe, gossip/convergence, gossip/diverged, gossip/converged, gossip/write-lost, not linearizable

  # merkle: Anti-entropy with Merkle trees (opens 112 ms, ends 1.5 s)
  Two sites locate the one differing key among 24 in five messages, and exchange only its leaf.
  with one-key-newer, rumours "none", antiEntropyEvery 1, comparison merkle, merkleDepth 4
  0 ms                                    "Four sites store the same 24 keys, but only n1 has the latest value of k02."
  104 ms                                  "Each site sends the root hash of its Merkle tree to a peer. If the roots match, one message shows that the databases are equal."
  116 ms                                  "The roots of n1 and n3 differ. They descend the Merkle tree level by level, following only the hashes that differ."
  160 ms                                  "The search has reached one of the 16 leaves. n1 sends only the entries in that leaf, instead of the whole database."
  highlight n1
  400 ms                                  "All four sites have the new k02, so every further comparison stops at the root."
  expect safe, gossip/convergence, gossip/repaired, gossip/converged

  # concurrent-writes: Concurrent writes and last writer wins (opens 80 ms, ends 4 s)
  Two sites acknowledge concurrent writes of the same key. The write with the lower timestamp is lost.
  with few
  0 ms                                    "c1 is about to write x=red at n1. Just 4 ms later, c2 will write x=blue at n5."
  20 ms   c1 put x=red to n1
  24 ms   c2 put x=blue to n5
  60 ms                                   "Both writes have been acknowledged. They are concurrent, because neither site has received the other’s update."
  220 ms                                  "The two updates meet. Under last writer wins, x=blue replaces x=red because its timestamp is higher."
  1.5 s   c1 get x to n1
  1.52 s                                  "c1 reads blue from the site where it wrote red. Its acknowledged write was discarded without any error."
  expect safe, gossip/convergence, gossip/write-lost, gossip/converged

  # slow-clock: A slow clock loses writes (opens 1.49 s, ends 4 s)
  A site with a slow clock assigns low timestamps, so its acknowledged writes lose to earlier ones.
  with few
  10 ms   clock n1 rate 0.5               "The clock of n1 runs at half speed, so its timestamps fall further and further behind."
  800 ms  c2 put x=blue to n5             "c2 writes x=blue at n5, whose correct clock gives it the timestamp 810 ms."
  1.5 s   c1 put x=red to n1              "700 ms later, c1 writes x=red at n1. The slow clock gives it the timestamp 760 ms."
  1.56 s                                  "n1 has acknowledged x=red but kept x=blue, which has the higher timestamp. Clock skew has lost the later write."
  1.6 s   c1 get x to n1
  expect safe, gossip/convergence, gossip/write-lost, not no-lost-writes

  # death-certificate: Death certificates (opens 1.26 s, ends 4 s)
  A deletion leaves a death certificate. It spreads like any update and cancels the old copies it meets.
  with few
  0 ms                                    "The write x=1 will spread to all seven sites, so a later delete must reach every copy."
  20 ms   c1 put x=1 to n1
  1.23 s  c2 delete x to n4
  1.245 s                                 "n4 deletes x by replacing it with a timestamped death certificate, also called a tombstone."
  1.31 s                                  "The death certificate spreads like any update. Its timestamp is higher than that of x=1, so it replaces each copy."
  2.2 s                                   "Every site has deleted x. The sites keep the death certificate in case an old copy turns up later."
  expect safe, gossip/convergence, gossip/deletion-spread, gossip/converged

  # deleted-returns: Deleting without a death certificate (opens 1.26 s, ends 4 s)
  If a delete only removes the local copy, anti-entropy restores the entry from another site.
  with few
  without gossip/death-certificates violates gossip/deleted-stays-deleted
  0 ms                                    "Death certificates are disabled in this run. First, x=1 will spread to all seven sites."
  20 ms   c1 put x=1 to n1
  1.23 s  c2 delete x to n4
  1.245 s                                 "n4 deletes its copy of x and keeps no record of the delete."
  1.31 s                                  "The other sites cannot distinguish n4 from a site that never received x=1."
  1.45 s                                  "Anti-entropy has copied x=1 back to n4. Without a death certificate, the deleted entry is resurrected."
  expect safe

  # certificate-expired: A death certificate expires too soon (opens 1.26 s, ends 5 s)
  A site that is isolated for longer than the certificate lifetime resurrects a deleted entry.
  with few, certificateLifetime 1 s
  0 ms                                    "To reclaim space, these sites discard death certificates after one second."
  20 ms   c1 put x=1 to n1
  1 s     partition n1 n2 n3 n4 n5 n6 c1 c2 | n7  "All seven sites store x=1 when a network partition isolates n7."
  1.23 s  c2 delete x to n4               "c2 deletes x. The death certificate will reach every site except n7."
  2.31 s                                  "The death certificates have expired. No site has a record of the delete, and n7 still stores x=1."
  3 s     heal                            "The partition heals. The old copy on n7 now looks like an update that the other sites missed."
  3.25 s                                  "Anti-entropy has resurrected x=1. Death certificates must be kept for longer than any site stays unreachable."
  expect safe, not gossip/deleted-stays-deleted, gossip/convergence

  # equal-timestamps: Timestamp ties (opens 130 ms, ends 5 s)
  Without a tie-breaking rule, two writes with equal timestamps leave the sites divergent forever.
  with few, nodes 5, antiEntropyEvery 1
  without gossip/ties-by-site violates gossip/convergence
  0 ms                                    "n1 and n5 are about to write different values of x in the same microsecond. Tie-breaking by site ID is disabled."
  20 ms   c1 put x=red to n1, c2 put x=blue to n5
  200 ms                                  "The timestamps of x=red and x=blue are equal, so each site keeps the value that it received first."
  1.5 s                                   "Anti-entropy keeps detecting the conflict but cannot resolve it. Last writer wins needs a total order on writes."
  expect safe, not gossip/convergence, not gossip/converged

  # order-of-arrival: Applying updates in arrival order (opens 130 ms, ends 2 s)
  If sites ignore timestamps, an old value can overwrite a newer one.
  with few
  without gossip/last-writer-wins violates gossip/never-older
  0 ms                                    "These sites ignore timestamps and keep the update that arrives last. c1 will write x=red, and 4 ms later c2 will write x=blue."
  20 ms   c1 put x=red to n1
  24 ms   c2 put x=blue to n5
  125 ms                                  "n4 received x=blue first and has now overwritten it with the older x=red."
  600 ms                                  "The result depends on the order in which messages arrive. Comparing timestamps would make every site choose x=blue."
  expect safe
  `,
  {
    id: 'gossip',
    monitors,
    parameters: gossipParameters,
    rules,
    storyWords,
  },
);
