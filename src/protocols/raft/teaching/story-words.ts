import { fixedLatencies, milliseconds, type StoryWords, seconds } from '../../../kit/internal.ts';
import { liveness, stability } from '../properties/liveness.ts';
import { safety } from '../properties/safety.ts';

/** Builds a disk whose log has these terms. Each value is the entry's index and term. */
const disk = (currentTerm: number, terms: readonly number[]) => ({
  currentTerm,
  votedFor: null,
  log: terms.map((term, index) => ({
    term,
    operation: { kind: 'put', key: 'x', value: `${index + 1}/${term}` },
  })),
});

/** Timeouts so long that only the script starts elections. */
const scriptedElections = {
  electionTimeoutMinimum: seconds(20),
  electionTimeoutMaximum: seconds(40),
} as const;

/** Presets and actions shared by the Raft stories. */
export const storyWords: StoryWords = {
  settings: {
    even: fixedLatencies,
    'when-told': { parameters: scriptedElections },
    // Scripted elections, with a lease short enough to expire during a story.
    leased: {
      parameters: {
        reads: 'lease',
        electionTimeoutMinimum: milliseconds(300),
        electionTimeoutMaximum: seconds(40),
      },
    },
    steady: { parameters: { preVote: true, checkQuorum: true } },
    'by-hand': {
      ...fixedLatencies,
      clientSettings: { timeoutMicros: 60_000, attempts: 1 },
      parameters: { ...scriptedElections, noOpOnElection: false },
    },
    // Figure 7's leader and its six followers (a) to (f), as the leader comes to power.
    'figure-7-logs': {
      disks: {
        n1: disk(7, [1, 1, 1, 4, 4, 5, 5, 6, 6, 6]),
        n2: disk(6, [1, 1, 1, 4, 4, 5, 5, 6, 6]),
        n3: disk(4, [1, 1, 1, 4]),
        n4: disk(6, [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6]),
        n5: disk(7, [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7]),
        n6: disk(4, [1, 1, 1, 4, 4, 4, 4]),
        n7: disk(3, [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3]),
      },
    },
    // Figure 8 (a): all logs hold one entry of term 1.
    'figure-8-logs': {
      disks: Object.fromEntries(['n1', 'n2', 'n3', 'n4', 'n5'].map((node) => [node, disk(1, [1])])),
    },
  },
  // The properties that `expect safe` checks.
  safe: [...safety, liveness, ...stability].map(({ id }) => id).concat('linearizable'),
  // Each fires the election timer early.
  actions: {
    campaign: { kind: 'fireTimer', timer: 'electionTimeout' },
    timeout: { kind: 'fireTimer', timer: 'electionTimeout' },
    stand: { kind: 'fireTimer', timer: 'electionTimeout' },
  },
};
