import type { Glossary } from '../../../kit/internal.ts';

/** The protocol's terms and search topics. */
export const glossary: Glossary = {
  buildsOn: ['paxos'],
  terms: [
    {
      term: 'Slot',
      synonyms: ['instance', 'Paxos instance'],
      definition:
        'A position in the replicated log. A separate instance of Paxos chooses the command for each slot.',
      example: { story: 'first-visit', atMillis: 133 },
    },
    {
      term: 'Stable leader',
      synonyms: ['leader'],
      definition:
        'A proposer that has completed phase 1 for all open slots. Each further command needs only phase 2.',
      example: { story: 'first-visit', atMillis: 45 },
    },
    {
      term: 'Hole',
      synonyms: ['gap'],
      definition:
        'An undecided slot below a decided one. Later commands cannot be executed until it is filled.',
      example: { story: 'first-visit', atMillis: 249 },
    },
    {
      term: 'Preemption',
      synonyms: ['preempted', 'preempt'],
      definition: 'Acceptors reject a leader because they have promised a higher ballot.',
      example: { story: 'two-leaders-one-slot', atMillis: 145 },
    },
    {
      term: 'Pipelining',
      synonyms: ['pipeline'],
      keywords: ['alpha'],
      definition:
        'The leader proposes commands for up to α slots without waiting for the earlier ones to be decided.',
      example: { story: 'alpha-sets-the-pace', atMillis: 300 },
    },
    {
      term: 'Checkpoint',
      definition: 'A stored copy of the state that lets a replica discard executed slots.',
      example: { story: 'away-too-long', atMillis: 1000 },
    },
    {
      term: 'Flexible Paxos',
      synonyms: ['flexible quorum'],
      keywords: ['FPaxos'],
      definition:
        'A generalisation that requires only each phase 1 quorum to intersect each phase 2 quorum. Smaller quorums for commands mean larger ones for elections.',
      example: { story: 'two-of-five', atMillis: 105 },
    },
    {
      term: 'Grid quorum',
      definition:
        'Acceptors form a grid. One phase needs a whole row and the other a node from every row, so the two always intersect.',
      example: { story: 'grid', atMillis: 32 },
    },
    {
      term: 'Cheap Paxos',
      synonyms: ['auxiliary acceptor', 'auxiliary'],
      definition:
        'A variant with f + 1 main servers and f auxiliary acceptors, which take part only while a failed main server is being removed.',
      example: { story: 'one-main-dies', atMillis: 300 },
    },
  ],
  topics: {
    'instances-135-to-140': ['Paxos Made Simple'],
  },
};
