import type { RolePlay } from '../../../kit/internal.ts';
import {
  formatDot,
  type Item,
  mergeItems,
  union,
  type Version,
  type VersionVector,
} from '../algorithm/versions.ts';
import { formatVector } from './explain.ts';

const formatClock = ({ known, versions }: Item): string =>
  `dot ${versions.map(({ dot }) => formatDot(dot)).join(' ')}, seen ${formatVector(known)}`;

const keepOwn = { merge: (own: Item): Item => own };
const keepReceived = { merge: (_own: Item, received: Item): Item => received };
const keepBoth = {
  merge: (own: Item, received: Item): Item => ({
    versions: [...own.versions, ...received.versions],
    known: union(own.known, received.known),
  }),
};

const keepLatest = {
  'merge-replies': (own: Item, received: Item): Item => mergeItems(own, received, 'lww'),
};
/** Stores a new version alone, under a clock that is computed from the client's context. */
const withClock = (clockOf: (context: VersionVector) => VersionVector) => ({
  write: (_own: Item, version: Version, context: VersionVector): Item => ({
    versions: [version],
    known: clockOf(context),
  }),
});

/** Two clients write on different sides of a partition, and a third reconciles their versions. */
const SIBLINGS = `with nodes 4, clients 3, versions vector, latency 10 ms, disks 1 ms, answerWithin 100 ms, antiEntropyEvery 5 s
  0 ms c1 put x=kiwi to n1
  5 ms c2 put x=lime to n3
  18 ms drop write from n3 to n2
  18 ms drop write from n1 to n3
  200 ms c3 get x to n2
  215 ms delay read from n2 to n1 by 20 ms
  300 ms c3 put x=pear to n2`;

const VERSIONS = 'Keep each write until a client that has seen it replaces it, and no longer.';
const AVAILABILITY =
  'Lose no confirmed write. In a failure, availability comes before fresh reads.';

/** A read quorum, a descendant and a concurrent version, a sloppy quorum, and the reconciliation of siblings. */
export const rolePlay: RolePlay = {
  story: `with nodes 4, latency 10 ms, disks 1 ms, answerWithin 100 ms, antiEntropyEvery 5 s
    0 ms c1 put x=fig to n1
    50 ms c1 put x=plum to n1
    65 ms delay write from n1 to n2 by 50 ms
    100 ms c2 get x to n2
    200 ms c1 put x=kiwi to n1
    215 ms delay write from n1 to n3 by 80 ms
    260 ms c2 put x=lime to n3
    275 ms delay write from n3 to n1 by 30 ms
    320 ms c1 get x to n2
    380 ms crash n1 n3
    400 ms c1 put x=pear to n2`,
  fieldDetails: { item: formatClock, theirs: formatClock },
  decisions: [
    {
      title: 'A read at one replica',
      at: ['n2', 'request', 100],
      recap:
        'The key x has N = 3 replicas: n1, n2 and n3. There is no leader, and a write completes once W = 2 servers store it.',
      goal: 'While no server fails, a read returns the latest completed write.',
      scene:
        'You are n2, and your copy says x=fig. The client c2 asks you for x, and you query n1 and n3. When do you answer?',
      variables: ['items'],
      options: [
        {
          label: 'Return x=fig now',
          overrides: { wait: false },
          feedback:
            'You read one copy, the only one that x=plum had not reached. Dynamo allows such fast reads, with R = 1. But then R + W = N, so a read can miss a completed write.',
          cues: ['c2 complete'],
        },
        { label: 'Wait for one reply' },
      ],
      reason:
        'A write may have completed without you. If you read R = 2 copies, R + W > N, so your read overlaps every write that two of the three replicas have stored.',
      against: [
        '0 ms "The write x=plum had completed on n1 and n3. Its message to you was delayed."',
      ],
    },
    {
      title: 'Two versions from one server',
      at: ['n2', 'write', 200],
      recap:
        'A version’s “dot” names its write, and “seen” is its vector clock: [n1:2] counts two writes made through n1. To record a conflict, you keep both versions as siblings.',
      goal: VERSIONS,
      scene:
        'You have x=plum with the clock [n1:2]. n1 sends you x=kiwi with the clock [n1:3]. What do you store?',
      variables: ['items'],
      options: [
        {
          label: 'Keep only x=plum',
          overrides: keepOwn,
          feedback:
            'The clock [n1:3] includes [n1:2], so x=kiwi replaces x=plum. You kept the ancestor, and a read that asked you and n3 returned it after x=kiwi had been confirmed.',
          cues: ['c1 complete', 'c2 complete'],
        },
        { label: 'Keep only x=kiwi', overrides: keepReceived },
        {
          label: 'Record a conflict',
          overrides: keepBoth,
          shows: 'dynamo/no-false-sibling',
          feedback:
            'The clocks show that the writer of x=kiwi had seen x=plum, and meant to replace it. You lose no data, but c2 had to reconcile a conflict that does not exist.',
          cues: ['c2 complete'],
        },
      ],
      reason:
        'The clock of x=kiwi is at least as high in every entry, so its writer had seen x=plum. x=plum is an ancestor, and can be forgotten.',
      against: ['245 ms crash n1, c2 get x to n3 "x=kiwi is delayed on its way to n3."'],
    },
    {
      title: 'Versions from two servers',
      at: ['n2', 'write', 225],
      recap:
        'You have replaced x=plum with x=kiwi. A version’s vector clock (“seen”) counts the writes in its history made through each server.',
      goal: VERSIONS,
      scene:
        'You have x=kiwi with the clock [n1:3]. n3 sends you x=lime with the clock [n1:2 n3:1]. What do you store?',
      variables: ['items'],
      options: [
        {
          label: 'Keep only x=kiwi',
          overrides: keepOwn,
          shows: 'no-lost-writes',
          feedback:
            'The clock of x=kiwi has no entry for n3, so it does not replace x=lime. The two are concurrent, but you dropped one, and left n3 with the only copy of a confirmed write.',
          cues: ['c2 complete', 'c2 complete'],
        },
        {
          label: 'Keep only x=lime',
          overrides: keepReceived,
          feedback:
            'x=lime arrived last, but its clock counts only two of n1’s writes, and x=kiwi is the third. No client meant to replace x=kiwi. Dynamo accepts such a loss only if it is set to “last write wins”.',
          cues: ['c1 complete'],
        },
        { label: 'Record a conflict', overrides: keepBoth },
      ],
      reason:
        'Each clock counts a write that the other lacks, so the versions are concurrent. You keep both as siblings, and a client that reads them reconciles them.',
      against: [
        `272 ms cut n1<>n3 "c1 wrote x=kiwi at n1 while c2 wrote x=lime at n3. Neither reached the other server."
        305 ms c1 get x to n3`,
        `272 ms cut n1<>n3 "c1 wrote x=kiwi at n1 while c2 wrote x=lime at n3. Neither reached the other server."
        305 ms crash n3, wipe n3, c2 get x to n1`,
      ],
    },
    {
      title: 'Two silent replicas',
      at: ['n2', 'answersDue', 400],
      recap:
        'The cluster has four servers. The replicas of x, which reads ask, are you, n1 and n3. You stored c1’s write x=pear, which needs W = 2 copies, and sent it to n1 and n3.',
      goal: AVAILABILITY,
      scene:
        'Your timer runs out, and neither n1 nor n3 has replied. Where do you send x=pear now?',
      variables: ['items', 'requests'],
      options: [
        { label: 'Try a non-replica too' },
        {
          label: 'Retry only n1 and n3',
          ruleOff: 'dynamo/stand-in',
          repeatsOn: ['answersDue', 'request'],
          feedback:
            'That is a strict quorum. Both other replicas were down, so the write was blocked, although n4 was running and could have stored it for them.',
          cues: ['n2 again'],
        },
      ],
      reason:
        'n4 stores the write with a hint that names the intended replica, and delivers it when that replica recovers. This is hinted handoff.',
      against: ['0 ms "n1 and n3 had crashed."'],
    },
    {
      title: 'Counting the copies',
      at: ['n2', 'writeAck', 500],
      recap:
        'c1’s write x=pear needs W = 2 copies, and you have one. The other replicas, n1 and n3, are silent, so you also sent it to n4, which is not a replica of x.',
      goal: AVAILABILITY,
      scene:
        'n4 has stored x=pear. A read that asks only n1 and n3 could still miss it. Do you tell c1 that its write is saved?',
      variables: ['items', 'requests'],
      options: [
        { label: 'Reply now' },
        {
          label: 'Wait for n1 or n3',
          overrides: { wait: true },
          repeatsOn: ['answersDue', 'writeAck from n4', 'request'],
          feedback:
            'Neither replied, so c1’s write was never confirmed, although two servers stored it. Dynamo prefers an available write to a guarantee that every read sees it.',
          cues: ['n2 again'],
        },
      ],
      reason:
        'n4’s copy counts towards W. This sloppy quorum keeps writes available, at a price: during failures a read can be stale, although R + W > N.',
      against: ['0 ms "n1 and n3 had crashed."'],
    },
    {
      title: 'A read gets two versions',
      story: SIBLINGS,
      at: ['n2', 'readReply', 200],
      recap:
        'This is a new run. You are n2, and coordinate c3’s read of x, which needs R = 2 copies. A version’s vector clock (“seen”) counts the writes made through each server.',
      goal: VERSIONS,
      scene:
        'You have x=kiwi with the clock [n1:1]. n3 reports x=lime, written 5 ms later, with the clock [n3:1]. What do you return?',
      variables: ['items', 'requests'],
      options: [
        {
          label: 'Return the later write',
          formerLabel: 'Return only x=lime',
          overrides: keepLatest,
          feedback:
            'The writer of x=lime had not seen x=kiwi, so the later time means nothing. c3 never saw x=kiwi, and read repair then erased that confirmed write.',
          cues: ['c3 complete'],
        },
        { label: 'Return a conflict', formerLabel: 'Return both values' },
      ],
      reason:
        'Neither clock includes the other, so the versions are concurrent. You return both, with a context that covers them, and the client reconciles them.',
      against: ['0 ms "c1 and c2 had both been told that their writes were saved."'],
    },
    {
      title: 'The clock of a reconciled write',
      story: SIBLINGS,
      at: ['n2', 'request', 300],
      recap:
        'c3 has read the siblings x=kiwi, with the clock [n1:1], and x=lime, with the clock [n3:1]. No write of x has been made through you, n2.',
      goal: VERSIONS,
      scene:
        'c3 has reconciled the two values, and asks you to write x=pear. Which clock do you give it?',
      variables: ['items'],
      options: [
        {
          label: 'Use [n1:0 n2:1 n3:0]',
          overrides: withClock(() => ({ n2: [1] })),
          shows: 'dynamo/no-false-sibling',
          feedback:
            'This clock includes neither sibling, so the other replicas took x=pear for a third concurrent version. The values that c3 had replaced came back.',
          cues: ['c3 complete', 'c3 complete'],
        },
        { label: 'Use [n1:1 n2:1 n3:1]' },
        {
          label: 'Use [n1:1 n2:0 n3:1]',
          overrides: withClock((context) => context),
          shows: 'no-lost-writes',
          feedback:
            'This clock counts no new write, so the other replicas took x=pear for something that they had already seen, and kept the old values.',
          cues: ['c3 complete', 'c3 complete'],
        },
      ],
      reason:
        'You take the maximum of both clocks, and add one to your own entry. The new version then descends from both siblings, so every replica can forget them.',
      against: ['360 ms c3 get x to n1'],
    },
  ],
};
