/** The runs with which the library opens. `npm run pictures -- library` draws each in both themes. */
export const STARTING_POINTS = [
  {
    id: 'election',
    topic: 'Raft',
    question: 'Who takes over when the leader crashes?',
    address: '#/raft/free-play?try=crash-the-leader',
  },
  {
    id: 'quorums',
    topic: 'ABD',
    question: 'How does a read find the latest write?',
    address: '#/abd/first-visit',
  },
  {
    id: 'blocked-commit',
    topic: 'Two-phase commit',
    question: 'What if the coordinator crashes?',
    address: '#/two-phase-commit/free-play?try=crash-the-coordinator-after-the-votes',
  },
  {
    id: 'world',
    topic: 'Primary/backup',
    question: 'Wait for none, a majority or all?',
    address: '#/primary-backup/free-play?try=wait-for-none-a-majority-or-all',
  },
  {
    id: 'rumour',
    topic: 'Gossip',
    question: 'How fast does a rumour spread?',
    address: '#/gossip/free-play?try=start-a-rumour',
  },
  {
    id: 'two-protocols',
    topic: 'Raft and multi-master',
    question: 'Who answers, and with what?',
    address: '#/pair/who-answers',
  },
] as const;

export type StartingPoint = (typeof STARTING_POINTS)[number];

/** The themes in which each picture is drawn. */
export const PICTURE_THEMES = ['light', 'dark'] as const;
