import type { WorldRegion } from '../../sim/scenario/world-regions.ts';
import { controlled, dynamo, raft } from './common-designs.ts';
import type { DesignRequirement, PreparedProblem } from './problem.ts';

const survivesRegion = (users: readonly WorldRegion[]): readonly DesignRequirement[] => {
  const failures = ['region-destroyed'] as const;
  return [
    { kind: 'service', requests: ['write', 'read'], users, failures },
    { kind: 'no-loss', failures },
    { kind: 'fresh-reads', failures },
  ];
};

const CHAT_USERS = ['virginia', 'dublin', 'tokyo'] as const;
const PERMISSION_USERS = ['saopaulo', 'dublin', 'sydney'] as const;

/** The problems with a time to minimise. The last solution of each is the best known. */
export const RECORD_PROBLEMS: readonly PreparedProblem[] = [
  {
    id: 'chat',
    title: 'Chat',
    task: 'Store messages from Virginia, Dublin and Tokyo.',
    difficulty: 'Survive the loss of a region, with the fastest writes that you can.',
    users: CHAT_USERS,
    requirements: survivesRegion(CHAT_USERS),
    objective: { request: 'write', users: CHAT_USERS, failures: [] },
    start: raft('virginia', 'virginia', 'dublin'),
    hints: [
      'A majority must survive the loss of any one region. Try three regions, as close to the users as possible.',
      'Every write travels to the leader, and on to its nearest follower. Must the leader be in a region that has users?',
      'A single leader is far from somebody. Which protocol lets each user’s nearest server coordinate a write, in one round trip?',
      'Tokyo waits for its second copy. Give it a closer neighbour. If W stays 2, what must R become?',
    ],
    lesson:
      'A write that survives its region needs one other region, and not a leader or a majority. Small write quorums need large read quorums, so the reads pay instead.',
    solutions: [
      {
        design: raft(...CHAT_USERS),
        timeMillis: 247,
        text: 'A write from Tokyo takes 172 ms to the leader in Virginia and back, and the leader waits 74 ms for Dublin.',
      },
      {
        design: raft('california', 'virginia', 'dublin'),
        timeMillis: 213,
        text: 'California has no users, but none is more than 138 ms from it. The leader there waits 74 ms for Virginia.',
      },
      {
        design: dynamo(2, 2, ...CHAT_USERS),
        timeMillis: 174,
        text: 'Each user’s own region coordinates the write, and waits for the nearest other replica. For Tokyo, that is 172 ms away.',
      },
      {
        design: dynamo(3, 2, ...CHAT_USERS, 'sydney'),
        timeMillis: 105,
        text: 'Virginia pairs with Dublin, and Tokyo with Sydney, 103 ms away. With N = 4 and W = 2, a read needs R = 3.',
      },
    ],
  },
  {
    id: 'bookings',
    title: 'Bookings',
    task: 'Record railway bookings in Pune.',
    difficulty: 'Keep writes as fast as you can, also after the loss of a region.',
    users: ['pune'],
    requirements: survivesRegion(['pune']),
    objective: { request: 'write', users: ['pune'], failures: ['region-destroyed'] },
    start: raft('pune', 'pune', 'dublin'),
    hints: [
      'A majority must survive the loss of any one region. Try Pune and the two regions nearest to it.',
      'Without Pune’s server, the other two must reach each other for every write. Choose regions that are also close to each other.',
      'Either survivor may win the election, and the worse one counts. Without a leader, users can ask the nearer one.',
      'A quorum stays the same size after a failure. Which failover lets a server without data decide that one replica may go on alone?',
    ],
    lesson:
      'A fixed quorum gets slower when it loses its nearest member. A controller can shrink the set of replicas instead, but new writes then have one copy until the other is replaced.',
    solutions: [
      {
        design: raft('pune', 'tokyo', 'dublin'),
        timeMillis: 378,
        text: 'Tokyo and Dublin are the regions nearest to Pune, but 229 ms from each other. Without Pune’s server, every write pays that too.',
      },
      {
        design: raft('pune', 'tokyo', 'sydney'),
        timeMillis: 255,
        text: 'At worst, the new leader is in Sydney, 151 ms from Pune, and waits 103 ms for Tokyo.',
      },
      {
        design: dynamo(2, 2, 'pune', 'tokyo', 'sydney'),
        timeMillis: 231,
        text: 'Without Pune’s server, users ask Tokyo, 127 ms away, which waits 103 ms for Sydney.',
      },
      {
        design: controlled({ minInSync: 1 }, 'pune', 'tokyo', 'sydney'),
        timeMillis: 129,
        text: 'The primary waits 127 ms for its standby in Tokyo. If either is lost, the controller in a third region lets the other commit alone.',
      },
    ],
  },
  {
    id: 'permissions',
    title: 'Permissions',
    task: 'Check access rights in São Paulo, Dublin and Sydney.',
    difficulty: 'Make reads as fast as you can, and never stale.',
    users: PERMISSION_USERS,
    requirements: [
      { kind: 'time', request: 'write', users: PERMISSION_USERS, limitMillis: 290, failures: [] },
      ...survivesRegion(PERMISSION_USERS),
    ],
    objective: { request: 'read', users: PERMISSION_USERS, failures: [] },
    start: raft(...PERMISSION_USERS),
    hints: [
      'The users are far apart, so look for a leader between them, with a follower close by.',
      'Each read waits for a quorum, to confirm that the leader still leads. How could the leader know that without asking?',
      'A backup may answer reads if every write waits for it. Which failover lets such writes go on when a backup is lost?',
      'Writes have some time to spare. Spend it on another backup, closer to the slowest reader.',
    ],
    lesson:
      'A replica can answer fresh reads alone if every write waits for it. The limit on writes therefore decides how far towards the readers the replicas can go.',
    solutions: [
      {
        design: raft('california', 'virginia', 'dublin'),
        timeMillis: 249,
        text: 'São Paulo is 174 ms from the leader in California, which waits 74 ms for Virginia, for a read as for a write.',
      },
      {
        design: { ...raft('california', 'virginia', 'dublin'), modes: { reads: 'lease' } },
        timeMillis: 174,
        text: 'Under a lease, the leader answers reads alone. That is safe only while the clocks’ drift is bounded.',
      },
      {
        design: controlled({ backupReads: true, minInSync: 1 }, 'california', 'virginia', 'pune'),
        timeMillis: 145,
        text: 'Every write waits for the backup in Virginia, so São Paulo and Dublin can read there. Sydney still reads in California.',
      },
      {
        design: controlled({ backupReads: true }, 'california', 'virginia', 'tokyo', 'pune'),
        timeMillis: 121,
        text: 'Sydney reads in Tokyo, and the others in Virginia. A backup in São Paulo would make writes too slow.',
      },
    ],
  },
];
