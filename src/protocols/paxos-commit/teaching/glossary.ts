import type { Glossary } from '../../../kit/internal.ts';

/** The protocol's terms and search topics. */
export const glossary: Glossary = {
  buildsOn: ['two-phase-commit', 'paxos'],
  terms: [
    {
      term: 'Paxos Commit',
      definition:
        'An atomic commit protocol that uses Paxos to choose each participant’s vote. With 2F + 1 acceptors, it tolerates F failures without blocking.',
      example: { story: 'first-visit', atMillis: 62 },
    },
    {
      term: 'Resource manager',
      synonyms: ['RM'],
      definition:
        'A participant in a transaction. It proposes Prepared or Aborted in its own instance of Paxos.',
      example: { story: 'commit', atMillis: 41 },
    },
    {
      term: 'Prepare request',
      synonyms: ['prepare'],
      definition:
        'The leader’s request that a resource manager vote on a transaction. It is unrelated to phase 1 of Paxos.',
      example: { story: 'commit', atMillis: 30 },
    },
    {
      term: 'Instance for a vote',
      synonyms: ['instance'],
      definition:
        'One run of consensus on one resource manager’s vote. The transaction commits only if every instance chooses Prepared.',
      example: { story: 'silent-manager', atMillis: 235 },
    },
  ],
  topics: {
    'first-visit': ['Gray and Lamport', 'fault-tolerant commit'],
  },
};
