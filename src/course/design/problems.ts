import { dynamo, raft } from './common-designs.ts';
import type { DesignRequirement, LearnerDesign, PreparedProblem } from './problem.ts';
import { RECORD_PROBLEMS } from './record-problems.ts';

const USERS = ['virginia', 'dublin'] as const;
const THREE_REGIONS = ['virginia', 'dublin', 'california'] as const;

const virginiaWritesIn = (limitMillis: number): DesignRequirement => ({
  kind: 'time',
  request: 'write',
  users: ['virginia'],
  limitMillis,
  failures: [],
});

const serviceSurvives = (...failures: DesignRequirement['failures']): DesignRequirement => ({
  kind: 'service',
  requests: ['write', 'read'],
  users: USERS,
  failures,
});

const ASYNCHRONOUS_BACKUP: LearnerDesign = {
  protocol: 'primary-backup',
  modes: { acknowledge: 'none', failover: 'order' },
  servers: USERS,
};

const KEEP_BOTH: LearnerDesign = {
  protocol: 'multi-master',
  modes: { conflicts: 'keep-both' },
  servers: USERS,
};

/** The course's design problems, in order. */
export const PROBLEMS: readonly PreparedProblem[] = [
  {
    id: 'blog',
    title: 'Blog',
    task: 'Store the posts of a blog that is written in Virginia.',
    difficulty:
      'Any one server may fail. Each stands for an availability zone, a separate data centre.',
    users: USERS,
    requirements: [
      virginiaWritesIn(10),
      serviceSurvives('server-destroyed'),
      { kind: 'no-loss', failures: ['server-destroyed'] },
    ],
    start: raft('virginia', 'virginia'),
    hints: [
      'Raft needs a majority of all its servers, including those that have failed. What is a majority of two?',
      'Find the smallest cluster in which a majority is left when one server is gone, and keep it close to the writer.',
    ],
    lesson:
      'A majority of two is two, so a second server adds a copy but no availability. A protocol with majorities needs 2f + 1 servers to survive f failures. A region’s availability zones are a millisecond apart, so surviving a data centre needs no second region.',
    solutions: [
      {
        design: raft('virginia', 'virginia', 'virginia'),
        text: 'Any two of three servers are a majority, and one of any two has every committed write.',
      },
      {
        design: dynamo(2, 2, 'virginia', 'virginia', 'virginia'),
        text: 'With N = 3 and R = W = 2, two servers store each write, and any two can serve. There is no election to wait for.',
      },
    ],
  },
  {
    id: 'orders',
    title: 'Orders',
    task: 'Record orders from customers in Virginia and Dublin.',
    difficulty: 'A whole region may fail.',
    users: USERS,
    requirements: [
      virginiaWritesIn(100),
      { kind: 'fresh-reads', failures: ['region-destroyed', 'region-cut-off'] },
      serviceSurvives('region-destroyed'),
      { kind: 'no-loss', failures: ['region-destroyed', 'region-cut-off'] },
    ],
    start: raft('virginia', 'virginia', 'virginia', 'dublin', 'dublin'),
    hints: [
      'With two regions, one of them holds at least half of the servers. What happens when that one is destroyed?',
      'Use a third region, so that no region holds a majority. The leader must be close to both the writer and a second region.',
    ],
    lesson:
      'To survive any region, a majority must be left without it, which takes three regions. Every write then waits for a round trip to a second region.',
    solutions: [
      {
        design: raft(...THREE_REGIONS),
        text: 'Any two regions are a majority. The leader in Virginia waits 74 ms for one other region, and a leader that is cut off answers nothing.',
      },
      {
        design: dynamo(2, 2, ...THREE_REGIONS),
        text: 'With strict quorums and R + W > N, every read meets every saved write, and each write is in two regions.',
      },
    ],
  },
  {
    id: 'prices',
    title: 'Prices',
    task: 'Show prices to shoppers in Virginia and Dublin.',
    difficulty: 'Prices seldom change, but a saved price must show everywhere at once.',
    users: USERS,
    requirements: [
      { kind: 'service', requests: ['write'], users: USERS, failures: [] },
      { kind: 'time', request: 'read', users: USERS, limitMillis: 10, failures: [] },
      { kind: 'fresh-reads', failures: [] },
    ],
    start: { protocol: 'zab', modes: {}, servers: ['virginia', 'virginia', 'dublin'] },
    hints: [
      'A read in 10 ms cannot leave its region. What must the replica there know before a write is acknowledged?',
      'Writes may be slow. Look for a design in which a write reaches every replica before its reply, and any replica answers reads.',
    ],
    lesson:
      'If reads are local and never stale, a write must reach every reader’s replica before its reply. Writes pay the distance, and stop when a replica is unreachable.',
    solutions: [
      {
        design: {
          protocol: 'chain-replication',
          modes: { reads: 'apportioned' },
          servers: ['virginia', 'dublin', 'virginia'],
        },
        text: 'In CRAQ, a write passes through every replica. A replica answers alone unless a write is under way, and then it asks the tail.',
      },
      {
        design: dynamo(1, 2, ...USERS),
        text: 'With R = 1 and W = N, a write waits for every replica, so a read needs only the nearest.',
      },
    ],
  },
  {
    id: 'cart',
    title: 'Cart',
    task: 'Keep a shopping cart that is shared between Virginia and Dublin.',
    difficulty: 'The link between them may fail.',
    users: USERS,
    requirements: [
      {
        kind: 'time',
        request: 'write',
        users: USERS,
        limitMillis: 10,
        failures: ['region-cut-off'],
      },
      { kind: 'no-loss', failures: ['region-cut-off'] },
    ],
    start: { protocol: 'multi-master', modes: { conflicts: 'last-writer-wins' }, servers: USERS },
    hints: [
      'Both sides save a write to the same key during the partition. What does the heal do with the two values?',
      'A store cannot know which of two concurrent writes matters. Let it keep both, and leave the merge to the reader.',
    ],
    lesson:
      'If both sides accept writes, their writes can conflict. Keeping both as siblings discards nothing, but the application must merge them, and reads can be stale.',
    solutions: [
      {
        design: KEEP_BOTH,
        text: 'Each region has a master. Version vectors show that two writes are concurrent, and a read returns both.',
      },
      {
        design: dynamo(1, 1, ...USERS),
        text: 'With W = 1, the local replica saves a write alone. Concurrent versions become siblings, as in Amazon’s cart.',
      },
    ],
  },
  {
    id: 'scores',
    title: 'Scores',
    task: 'Keep the scores of a game that is run from Virginia.',
    difficulty: 'Writes must be fast, and the game must outlive a disaster.',
    users: USERS,
    requirements: [
      virginiaWritesIn(10),
      serviceSurvives('server-destroyed', 'region-destroyed'),
      { kind: 'fresh-reads', failures: [] },
    ],
    start: raft(...THREE_REGIONS),
    hints: [
      'A write in 10 ms cannot wait for another region. No requirement says that the last writes must survive a disaster.',
      'Let one server in Virginia answer every write and read, and copy its writes to another region afterwards.',
    ],
    lesson:
      'Asynchronous replication gives local writes and survives a disaster, but the disaster may take the last writes. The replication lag is the recovery point.',
    solutions: [
      {
        design: ASYNCHRONOUS_BACKUP,
        text: 'The primary replies at once and answers every read. The backup in Dublin takes over without a vote.',
      },
    ],
  },
  {
    id: 'seats',
    title: 'Seats',
    task: 'Sell the seats of a flight in Virginia and Dublin.',
    difficulty: 'Sales must go on when the link between them fails.',
    users: USERS,
    requirements: [
      { kind: 'service', requests: ['write'], users: USERS, failures: ['region-cut-off'] },
      { kind: 'service', requests: ['read'], users: USERS, failures: ['region-cut-off'] },
      { kind: 'fresh-reads', failures: ['region-cut-off'] },
    ],
    start: raft(...THREE_REGIONS),
    hints: [
      'Dublin is cut off, and a write is saved in Virginia. What can a read in Dublin return?',
      'No protocol can carry a write across a partition. Choose “This cannot be done”, and pick the requirements that conflict.',
    ],
    lesson:
      'This is the CAP theorem. During a partition, a store either refuses some requests or returns some stale values.',
    solutions: [
      {
        dropped: 0,
        design: dynamo(1, 2, ...USERS),
        text: 'With W = N, no write is saved during a partition, so each side’s copy stays current.',
      },
      {
        dropped: 1,
        design: dynamo(2, 1, ...USERS),
        text: 'With W = 1 and R = N, each side saves writes, and no read is answered until the heal. Both sides can still sell the same seat.',
      },
      {
        dropped: 2,
        design: KEEP_BOTH,
        text: 'Each side answers from its own copy. Both can sell the same seat, and the airline must resolve that later.',
      },
    ],
  },
  {
    id: 'ledger',
    title: 'Ledger',
    task: 'Record the payments of a bank in Virginia.',
    difficulty: 'A payment must be fast, and must survive a disaster.',
    users: USERS,
    requirements: [virginiaWritesIn(10), { kind: 'no-loss', failures: ['region-destroyed'] }],
    start: ASYNCHRONOUS_BACKUP,
    hints: [
      'Virginia may be destroyed just after the reply. Where must the write be by then, and how far away is that?',
      'No protocol makes the round trip shorter. Choose “This cannot be done”, and pick the requirements that conflict.',
    ],
    lesson:
      'A write survives its region only if another region has it before the reply, and the next region is 74 ms away. A design chooses between that wait and the risk.',
    solutions: [
      {
        dropped: 0,
        design: raft(...THREE_REGIONS),
        text: 'Each write waits for a second region, so it survives the loss of any one.',
      },
      {
        dropped: 1,
        design: ASYNCHRONOUS_BACKUP,
        text: 'The primary replies at once, and a disaster takes the writes that have not yet reached Dublin.',
      },
    ],
  },
  ...RECORD_PROBLEMS,
];
