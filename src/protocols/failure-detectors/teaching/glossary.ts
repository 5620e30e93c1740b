import type { Glossary } from '../../../kit/internal.ts';

/** The protocol's terms and search topics. */
export const glossary: Glossary = {
  terms: [
    {
      term: 'Completeness',
      synonyms: ['strong completeness'],
      definition: 'Every crashed node is eventually permanently suspected by every correct node.',
      example: { story: 'first-visit', atMillis: 1450 },
    },
    {
      term: 'Accuracy',
      synonyms: ['strong accuracy'],
      definition:
        'A failure detector does not suspect nodes that have not crashed. Eventual accuracy requires this only from some time on.',
      example: { story: 'first-visit', atMillis: 1780 },
    },
    {
      term: 'False positive',
      synonyms: ['false suspicion', 'false alarm'],
      definition:
        'A suspicion of a node that has not crashed, caused by a pause or by lost or late messages.',
      example: { story: 'first-visit', atMillis: 1780 },
    },
    {
      term: 'Detection time',
      definition: 'The time from a crash until the node is permanently suspected.',
      example: { story: 'rising-jitter', atMillis: 4800 },
    },
    {
      term: 'Phi accrual',
      synonyms: ['accrual failure detector', 'suspicion level'],
      definition:
        'A detector that outputs φ = −log₁₀ p, where p is the probability of the current silence given recent heartbeat intervals. Each application chooses its own threshold.',
      example: { story: 'first-visit', atMillis: 715 },
    },
    {
      term: 'Gossip-style detector',
      synonyms: ['heartbeat counter'],
      definition:
        'Nodes gossip the highest heartbeat counter that they know for each node, and suspect a node whose counter stops increasing.',
      example: { story: 'bad-link', atMillis: 300 },
    },
    {
      term: 'Eventually perfect failure detector',
      definition:
        'A detector, written ◇P, that eventually suspects every crashed node permanently, and from some time on suspects no correct node.',
      example: { story: 'increasing-timeout', atMillis: 2635 },
    },
    {
      term: 'Jitter',
      definition:
        'Variation in message delay. The story setting “jitter” is a different thing: it makes timers fire late.',
      example: { story: 'rising-jitter', atMillis: 3520 },
    },
  ],
  topics: {
    'rising-jitter': ['Akka', 'Cassandra failure detector', 'Hayashibara', 'adaptive timeout'],
    'bad-link': ['gossip failure detection'],
  },
};
