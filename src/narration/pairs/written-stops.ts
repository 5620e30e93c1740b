import type { PreparedPair } from '../../scenario/prepared-pairs.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';

interface WrittenStops {
  /**
   * The timed captions. A question about a partition comes before the partition, because the headings of its sides
   * would give the answer away. `side` is the cluster that a caption is mainly about, which a narrow window switches
   * to.
   */
  readonly stops: readonly (readonly [atMillis: number, text: string, side?: 0 | 1])[];
  /**
   * A repair that the user takes at one of the captions. It is not part of the script, because a published link must
   * keep giving the same run.
   */
  readonly repair?: {
    readonly atMillis: number;
    readonly label: string;
    readonly intervention: Intervention;
  };
  /**
   * The interval from a crash to the question about it, during which the stage hides the tags and labels that would
   * give the answer away.
   */
  readonly asking?: readonly [fromMillis: number, toMillis: number];
  /** The summary that is shown above the table once the last caption is reached. */
  readonly conclusion: string;
}

const HEAL = { label: 'Heal the network', intervention: { kind: 'heal' } } as const;
const RESTART = { label: 'Restart n1', intervention: { kind: 'restart', node: 'n1' } } as const;

/** The captions of the prepared pairs, whose actions are in `prepared.ts`. */
export const PREPARED_PAIR_CAPTIONS: Readonly<Record<PreparedPair['id'], WrittenStops>> = {
  'who-answers': {
    stops: [
      [
        1_500,
        'Raft acknowledges a write once a majority of the servers has it. In multi-master replication, n1 and n2 each acknowledge writes alone.',
      ],
      [
        1_690,
        'Both clusters have saved x=tea. Next, a partition cuts off n1 and its client c1, which then writes milk. Which cluster will acknowledge it?',
      ],
      [
        3_040,
        'Raft’s n1 cannot reach a majority, so c1 gets no answer. The master n1 needs no other server, and tells c1 that milk is saved.',
        1,
      ],
      [
        3_260,
        'On the other side, Raft has elected n2. In both clusters, c2 writes cocoa and reads it back. What will c1 get if it reads x now?',
        0,
      ],
      [
        4_200,
        'Raft again gives c1 no answer. Multi-master returns milk, which is stale: a newer write had completed before the read began.',
        1,
      ],
      [
        4_300,
        'In both clusters, n1 still holds milk, while n2 and n3 hold cocoa. What will become of milk when the network heals?',
      ],
      [
        4_600,
        'The network heals, and both discard milk: Raft keeps the new leader’s log, and multi-master the later write. Only multi-master had said “saved”.',
      ],
    ],
    repair: { ...HEAL, atMillis: 4_300 },
    conclusion:
      'In a partition, Raft stays consistent but cannot answer the minority. Multi-master answers both sides, at the cost of a stale read and a discarded write.',
  },
  'who-was-told': {
    stops: [
      [
        1_500,
        'The primary n1 copies each write to two backups. An asynchronous primary replies at once. A synchronous one waits until both backups have it.',
      ],
      [
        1_740,
        'c1 waited 21 ms for x=tea, or 89 ms with synchronous replication. Next, c1 writes milk, and n1 crashes before copying it. What will c1 be told?',
      ],
      [
        1_800,
        'n1 crashes with the only copy of milk. The asynchronous primary has already told c1 “saved”. The synchronous one has promised nothing.',
        0,
      ],
      [
        2_390,
        'In both clusters, the backup n2 takes over as primary. What will a second client, c2, get when it reads x?',
      ],
      [
        2_740,
        'The asynchronous cluster returns tea, which is stale: it has lost an acknowledged write. The synchronous one waits for n1, and does not answer.',
        0,
      ],
      [
        3_200,
        'c2 writes cocoa, and again only the asynchronous cluster answers. n1 still has milk on its disk. Will restarting n1 bring milk back?',
        0,
      ],
      [
        3_450,
        'No. n1 restarts as a backup and copies n2’s log, which erases milk. With every server back, the synchronous cluster completes the write of cocoa.',
      ],
    ],
    asking: [1_790, 2_390],
    repair: { ...RESTART, atMillis: 3_200 },
    conclusion:
      'Asynchronous replication replies sooner, but a crash can lose an acknowledged write. Waiting for every backup loses none, but stops while one of them is down.',
  },
  'what-is-kept': {
    stops: [
      [
        1_500,
        'In both clusters, the masters n1 and n2 each accept writes and pass them on later. The clusters differ only in how they resolve a conflict.',
      ],
      [
        1_650,
        'A partition cuts off n1 and its client c1. c1 writes x=milk, and n1 acknowledges it alone.',
      ],
      [
        1_750,
        'c2 writes cocoa at n2. The two writes are concurrent: neither master knew of the other’s. What will each cluster keep when the network heals?',
      ],
      [
        2_100,
        'The network heals. Last writer wins keeps cocoa, which has the later timestamp. The other cluster keeps both values, which are called siblings.',
        1,
      ],
      [
        2_390,
        'c1 was told that milk was saved, and has heard nothing since. If it reads x now, can it tell that there was a conflict?',
      ],
      [
        2_500,
        'Only with siblings: c1 gets both milk and cocoa, and must merge them. Last writer wins returns cocoa, with no sign of a conflict.',
        1,
      ],
    ],
    conclusion:
      'The replicas agree again in both clusters. Last writer wins silently discards an acknowledged write, while siblings leave the merge to the application.',
  },
  'sloppy-quorum': {
    stops: [
      [
        1_500,
        'A read or write of x needs two servers. A strict quorum counts only x’s replicas, n1 to n3. A sloppy quorum may count others, called fallbacks.',
      ],
      [
        1_640,
        'All three replicas store x=tea. Next, a partition leaves c1 with only n4 and n5, and c1 writes milk. Which cluster will acknowledge it?',
      ],
      [
        2_510,
        'The strict quorum reaches no replica, so c1 gets no answer. The sloppy quorum saves milk on the fallbacks n4 and n5.',
        1,
      ],
      [
        3_090,
        'c1 reads x. The strict quorum refuses, and the fallbacks return milk. What will c2 read on the side that has all three replicas?',
      ],
      [
        3_200,
        'Both return tea. With the sloppy quorum this is stale: milk was acknowledged, but the read and the write had no server in common.',
        1,
      ],
      [
        3_300,
        'Each fallback keeps milk with a hint, which names the replica that it stands in for. What will become of milk when the network heals?',
        1,
      ],
      [
        3_540,
        'The network heals. The fallbacks deliver milk to those replicas and delete their own copies: this is hinted handoff. The strict cluster keeps tea.',
        1,
      ],
    ],
    repair: { ...HEAL, atMillis: 3_300 },
    conclusion:
      'A sloppy quorum keeps answering when the replicas are out of reach. In return, a read can miss an acknowledged write until the replicas receive it.',
  },
  'who-blocks': {
    stops: [
      [
        1_500,
        'The coordinator n1 collects the votes of n2, n3 and n4, then decides. Three-phase commit adds a round, pre-commit, to announce that all voted Yes.',
      ],
      [
        1_740,
        'Without a fault, both commit. c1 waits 41 ms for two-phase commit and 63 ms for three-phase commit, which takes one more round trip.',
      ],
      [
        1_778,
        'In a second transaction, all three participants vote Yes. The coordinator crashes before the votes arrive. Can they decide without it?',
      ],
      [
        2_130,
        'In three-phase commit they can. They elect n2, which finds that none of them has a pre-commit. So n1 cannot have committed, and they abort.',
        1,
      ],
      [
        2_900,
        'In two-phase commit they cannot tell whether n1 committed or aborted. They are blocked, and keep their locks. What will n1 decide if it restarts?',
        0,
      ],
      [
        3_100,
        'n1 restarts and finds no commit record for this transaction, so it is aborted. Only now does two-phase commit release the locks.',
        0,
      ],
    ],
    asking: [1_776, 1_778],
    repair: { ...RESTART, atMillis: 2_900 },
    conclusion:
      'For one more round trip, three-phase commit can decide after its coordinator crashes. It relies on timeouts, so in a partition the sides may disagree.',
  },
};
