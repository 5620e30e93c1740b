import {
  consensusClaims,
  type Evaluation,
  exactFigures,
  type FactorLevel,
  type NamedSweep,
  type PublishedFigure,
  probabilityFigure,
  readCostMeasures,
  serverLevels,
  writeCostMeasures,
} from '../../../kit/internal.ts';

/** Ongaro, Consensus: Bridging Theory and Practice, 2014. */
const dissertation = 'Ongaro’s dissertation';

/** Timeouts drawn between two bounds, in milliseconds. */
const timeouts = (minimum: number, maximum: number): FactorLevel => ({
  label: `${minimum} to ${maximum} ms`,
  value: maximum - minimum,
  set: {
    'parameters.electionTimeoutMinimum': minimum * 1_000,
    'parameters.electionTimeoutMaximum': maximum * 1_000,
    'parameters.heartbeatInterval': minimum * 500,
    disks: unequalLogs,
  },
});

/** Five logs, each one entry shorter than the previous one. */
const unequalLogs = Object.fromEntries(
  [5, 4, 3, 2, 1].map((length, place) => [
    `n${place + 1}`,
    { currentTerm: 1, votedFor: null, log: Array.from({ length }, () => ({ term: 1 })) },
  ]),
);

/** n1 leads and never learns that the other logs are shorter, so they stay that way. */
const leaderDies = `# The leader dies (ends 12 s)
on raft
with latency 0.1 ms to 0.3 ms, disks 2 ms
0 ms   link *>n1 latency 100 ms
1 ms   fire electionTimeout of n1
60 ms  link *>n1 latency 60 s
1 s    kill n1
expect safe`;

/** At some moment between two heartbeats. */
const killedSoon = [{ path: 'script.3.atMicros', betweenMicros: [300_000, 375_000] }] as const;

const electionTimes: NamedSweep = {
  id: 'raft-election-times',
  title: 'Election timeout randomisation',
  question:
    'The leader of five servers crashes soon after a heartbeat. The logs differ in length, so not every server can win. A wider range of election timeouts makes split votes rarer.',
  scenario: leaderDies,
  vary: [
    {
      name: 'Election timeout',
      levels: [
        timeouts(150, 151),
        timeouts(150, 155),
        timeouts(150, 175),
        timeouts(150, 200),
        timeouts(150, 300),
      ],
    },
  ],
  random: killedSoon,
  trials: 500,
  measures: ['leaderless', 'last-epoch'],
  published: [
    {
      at: ['150 to 155 ms'],
      measure: 'leaderless',
      statistic: 'median',
      value: 287,
      tolerance: 40,
      source: `${dissertation}, §9.4, on a LAN; our 2 ms disk time is fitted to this figure`,
    },
    {
      at: ['150 to 200 ms'],
      measure: 'leaderless',
      statistic: 'greatest',
      value: 513,
      tolerance: 200,
      source: `${dissertation}, §9.4, the worst of 1,000 on a LAN`,
    },
  ],
  drawn: { form: 'cumulative', logarithmic: true },
};

const hearingOfCandidates: NamedSweep = {
  id: 'raft-split-window',
  title: 'Network latency and election time',
  question:
    'The leader crashes, and election timeouts lie between 150 and 155 ms. A follower that times out before the first RequestVote reaches it splits the vote. How does latency affect the time without a leader?',
  scenario: leaderDies,
  vary: [
    {
      name: 'One-way latency',
      unit: 'ms',
      levels: [0.5, 1, 2, 3, 5, 7.5].map((millis) => ({
        label: `${millis} ms`,
        value: millis,
        set: {
          ...timeouts(150, 155).set,
          diskMicros: [0, 0],
          'network.latencyMicros': [millis * 1_000, millis * 1_000],
        },
      })),
    },
  ],
  random: killedSoon,
  trials: 300,
  measures: ['leaderless', 'last-epoch'],
  drawn: { logarithmic: true },
};

/**
 * Split votes by the closed form of section 9.2, for four of five servers and a range of 100 ms: two others or more
 * start an election before they hear from the first.
 */
const splitVotes = (latencyMillis: number): readonly PublishedFigure[] => {
  const early = latencyMillis / 100;
  const late = 1 - early;
  const share = 1 - late * late * late * (late + 4 * early);
  return probabilityFigure([`${latencyMillis} ms`], 'split-first', {
    probability: share,
    trials: 2_000,
    source: `${dissertation}, closed form of §9.2`,
  });
};

const splitVoteRates: NamedSweep = {
  id: 'raft-split-votes',
  title: 'Split vote probability',
  question:
    'Four of five servers start together, with election timeouts drawn from a range of 100 ms. How often does the first term end without a leader?',
  scenario: `# Four of five begin (ends 3 s)
on raft
with latency 10 ms, disks 0 ms, electionTimeoutMinimum 200 ms, electionTimeoutMaximum 300 ms
0 ms  kill n5
expect safe`,
  vary: [
    {
      name: 'One-way latency',
      unit: 'ms',
      levels: [1, 10, 20, 30].map((millis) => ({
        label: `${millis} ms`,
        value: millis,
        set: { 'network.latencyMicros': [millis * 1_000, millis * 1_000] },
      })),
    },
  ],
  trials: 2_000,
  measures: ['split-first', 'first-leader'],
  published: [1, 10, 20, 30].flatMap(splitVotes),
};

const wideAreaElections: NamedSweep = {
  id: 'raft-wide-area',
  title: 'Wide-area elections',
  question:
    'Servers 30 to 40 ms apart elect a leader while one or two of the five are down. How long does the election take?',
  scenario: `# Across a continent (ends 10 s)
on raft
with latency 30 ms to 40 ms, disks 0 ms, electionTimeoutMinimum 300 ms, electionTimeoutMaximum 600 ms
0 ms  kill n5
expect safe`,
  vary: [
    {
      name: 'Crashed servers',
      levels: [
        { label: 'one', value: 1, set: {} },
        {
          label: 'two',
          value: 2,
          set: {
            script: ['n4', 'n5'].map((node) => ({
              atMicros: 0,
              intervention: { kind: 'kill', node },
            })),
          },
        },
      ],
    },
  ],
  trials: 1_000,
  measures: ['first-leader', 'first-epoch'],
  published: (
    [
      ['one', 475, 25],
      ['two', 650, 35],
    ] as const
  ).map(([at, value, tolerance]) => ({
    at: [at],
    measure: 'first-leader',
    statistic: 'mean',
    value,
    tolerance,
    source: `${dissertation}, §9.4, simulated`,
    ...(at === 'two' && { note: 'Our mean is about 7% lower, and the cause is not known' }),
  })),
};

const lossAndTerms: NamedSweep = {
  id: 'raft-loss',
  title: 'Elections under message loss',
  question: 'How many terms does it take to elect the first leader when links lose messages?',
  scenario: `# A first election (ends 20 s)
on raft
with loss 0
expect safe`,
  vary: [
    {
      name: 'Loss',
      levels: [0, 0.1, 0.2, 0.3, 0.4, 0.5].map((loss) => ({
        label: `${loss * 100} %`,
        value: loss,
        set: { 'network.loss': loss },
      })),
    },
  ],
  trials: 300,
  measures: ['first-epoch', 'first-leader', 'elections'],
};

const raftCosts: NamedSweep = {
  id: 'raft-costs',
  title: 'Cost of Raft reads and writes',
  question:
    'The leader sends an entry to every follower and commits it once a majority has stored it. A read goes through the log, costs one round of heartbeats (ReadIndex), or is served locally under a lease.',
  scenario: `# At the leader (ends 1 s)
on raft
with even, when-told, clients 2
10 ms   stand n1
200 ms  c1 put x=1 to n1
400 ms  c2 get x to n1`,
  vary: [
    {
      name: 'Reads',
      levels: ['log', 'index', 'lease'].map((reads) => ({
        label: reads,
        set: { 'parameters.reads': reads },
      })),
    },
    { name: 'Servers', levels: serverLevels([3, 5, 7]) },
  ],
  trials: 1,
  measures: [...writeCostMeasures, ...readCostMeasures],
  published: [
    ...[3, 7].flatMap((n) =>
      exactFigures(['log', `${n}`], 'counted from §5.3: 2(n−1) messages, and n disk writes', {
        'write-messages': 2 * (n - 1),
        'write-disks': n,
      }),
    ),
    ...exactFigures(['log', '5'], 'counted from §5.3', { 'write-delays': 4 }),
    ...(
      [
        ['log', 8, 4],
        ['index', 8, 4],
        ['lease', 0, 2],
      ] as const
    ).flatMap(([reads, messages, delays]) =>
      exactFigures([reads, '5'], 'counted from Ongaro’s dissertation, §6.4', {
        'read-messages': messages,
        'read-delays': delays,
      }),
    ),
  ],
};

/** How this protocol is set up, described and measured in comparisons and sweeps. */
export const evaluation: Evaluation = {
  describe: (servers, { reads }) => ({
    variant: `Majority commit, ${reads} reads`,
    copies: servers,
    faults: Math.floor((servers - 1) / 2),
    durableFaults: Math.floor(servers / 2),
  }),
  timeouts: { election: ['electionTimeoutMinimum', 'electionTimeoutMaximum'] },
  claims: () => consensusClaims,
  sweeps: [
    electionTimes,
    hearingOfCandidates,
    splitVoteRates,
    wideAreaElections,
    lossAndTerms,
    raftCosts,
  ],
  isComparable: true,
};
