import type { Glossary } from '../../../kit/internal.ts';

/** The protocol's terms and search topics. */
export const glossary: Glossary = {
  terms: [
    {
      term: 'Term',
      definition:
        'A numbered period that begins with an election and has at most one leader. A server that sees a higher term adopts it and becomes a follower.',
      example: { story: 'first-visit', atMillis: 210 },
    },
    {
      term: 'Leader',
      definition:
        'The server that accepts client commands and replicates its log to the others during a term.',
      example: { story: 'first-visit', atMillis: 210 },
    },
    {
      term: 'Follower',
      definition:
        'A passive server that answers the leader and candidates. It starts an election if its election timeout expires.',
      example: { story: 'first-visit', atMillis: 0 },
    },
    {
      term: 'Candidate',
      definition:
        'A server that has incremented its term, voted for itself and requested votes. It becomes leader with votes from a majority.',
      example: { story: 'split-vote', atMillis: 100 },
    },
    {
      term: 'Election timeout',
      synonyms: ['election timer'],
      keywords: ['randomised timeout'],
      definition:
        'How long a follower waits without hearing from a leader before it starts an election. It is randomised to make split votes rare.',
      example: { story: 'leader-killed', atMillis: 1132 },
    },
    {
      term: 'Split vote',
      definition:
        'An election in which no candidate wins a majority. The term ends without a leader.',
      example: { story: 'split-vote', atMillis: 135 },
    },
    {
      term: 'RequestVote',
      definition: 'A candidate’s request for a vote. Each server grants at most one vote per term.',
      example: { story: 'split-vote', atMillis: 100 },
    },
    {
      term: 'AppendEntries',
      definition:
        'The leader’s message that replicates log entries. Without entries, it serves as a heartbeat.',
      example: { story: 'figure-7', atMillis: 36 },
    },
    {
      term: 'Log replication',
      synonyms: ['replicated log'],
      definition:
        'The leader appends each command to its log and copies it to the followers, overwriting any conflicting entries.',
      example: { story: 'first-visit', atMillis: 435 },
    },
    {
      term: 'Committed entry',
      synonyms: ['committed', 'commit index'],
      definition:
        'An entry that is safe to apply. The leader commits an entry of its own term once a majority stores it, which also commits all earlier entries.',
      example: { story: 'first-visit', atMillis: 435 },
    },
    {
      term: 'Log Matching',
      synonyms: ['consistency check'],
      definition:
        'If two logs have an entry with the same index and term, they are identical up to that entry. Followers enforce this by checking the entry that precedes new ones.',
      example: { story: 'figure-7', atMillis: 80 },
    },
    {
      term: 'nextIndex',
      definition:
        'The index of the next entry that the leader will send to a follower. The leader lowers it until their logs match.',
      example: { story: 'figure-7', atMillis: 80 },
    },
    {
      term: 'Election restriction',
      definition:
        'A server votes only for a candidate whose log is at least as up to date as its own, comparing last terms first and then lengths.',
      example: { story: 'figure-8-e', atMillis: 540 },
    },
    {
      term: 'Election Safety',
      definition: 'At most one leader is elected in any term.',
      example: { story: 'split-vote', atMillis: 293 },
    },
    {
      term: 'Leader Completeness',
      definition: 'A committed entry is in the log of every leader of a later term.',
      example: { story: 'figure-8-e', atMillis: 640 },
    },
    {
      term: 'State Machine Safety',
      definition: 'No two servers apply different commands at the same log index.',
      example: { story: 'figure-8', atMillis: 640 },
    },
    {
      term: 'Stale leader',
      synonyms: ['deposed leader'],
      definition:
        'A leader that has not yet learned of a higher term. It cannot commit new entries once a majority has moved on.',
      example: { story: 'first-visit', atMillis: 1410 },
    },
    {
      term: 'PreVote',
      keywords: ['disruptive server'],
      definition:
        'A server checks that it could win an election before it increments its term, so a rejoining server does not depose a healthy leader.',
      example: { story: 'rejoin', atMillis: 970 },
    },
    {
      term: 'CheckQuorum',
      definition:
        'A leader steps down if it has not heard from a majority within an election timeout.',
      example: { story: 'leader-nobody-hears', atMillis: 1260 },
    },
    {
      term: 'Joint consensus',
      synonyms: ['joint configuration'],
      definition:
        'A transitional configuration in which elections and commits need a majority of both the old and the new servers.',
      example: { story: 'replace-all', atMillis: 455 },
    },
    {
      term: 'Learner',
      synonyms: ['non-voting member'],
      definition:
        'A server that receives the log but does not vote, so it can catch up without delaying commits.',
      example: { story: 'a-new-server', atMillis: 210 },
    },
    {
      term: 'Snapshot',
      synonyms: ['log compaction', 'InstallSnapshot'],
      definition:
        'A copy of the state machine that replaces a committed prefix of the log. The leader sends it to followers that need discarded entries.',
      example: { story: 'snapshot-too-late', atMillis: 220 },
    },
    {
      term: 'Leadership transfer',
      synonyms: ['TimeoutNow'],
      definition:
        'The leader brings a chosen follower up to date and tells it to start an election immediately.',
      example: { story: 'leave-gracefully', atMillis: 540 },
    },
  ],
  topics: {
    'cloudflare-2020': ['Cloudflare', 'etcd', 'etcd outage'],
    'first-visit': ['Ongaro'],
    'figure-7': ['Figure 7', 'log repair'],
    'figure-8': ['Figure 8', 'commit rule'],
    'the-2015-bug': ['single-server membership change'],
  },
};
