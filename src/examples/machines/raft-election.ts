// Raft's leader election, after Figure 2 of Ongaro and Ousterhout.
// It leaves out the log, so any candidate may get a vote.
// `my` is a server's own variables, and `my.node` sends its messages.
import {
  anyMessage,
  defineProtocol,
  invariant,
  type MachineTypes,
  type NodeId,
  quorum,
  raise,
  randomDelay,
  setup,
  update,
  when,
} from 'quorate';

type State = {
  currentTerm: number;
  votedFor: NodeId | null;
  votes: NodeId[];
  termsLed: number[]; // Only the invariant reads this.
};

type Message =
  | { type: 'RequestVote'; term: number }
  | { type: 'VoteGranted'; term: number }
  | { type: 'Heartbeat'; term: number } // An empty AppendEntries.
  | { type: 'Refused'; term: number }; // A reply of false to either.

const machine = setup({
  types: {} as MachineTypes<{ state: State; message: Message }>,
  delays: {
    // Random timeouts make split votes rare.
    electionTimeout: randomDelay(150, 300),
    heartbeat: 50,
  },
  guards: {
    sameTerm: when(anyMessage, (my, { term }) => {
      return term === my.currentTerm;
    }),
    newerTerm: when(anyMessage, (my, { term }) => {
      return term > my.currentTerm;
    }),
    mayVote: when('RequestVote', (my, { term, from }) => {
      const isFree = my.votedFor === null || my.votedFor === from;
      return term === my.currentTerm && isFree;
    }),
  },
  actions: {
    startElection: update((my) => {
      my.currentTerm += 1;
      my.votedFor = my.node.id;
      my.votes = [my.node.id];
      my.node.broadcast({ type: 'RequestVote', term: my.currentTerm });
    }),
    grantVote: update('RequestVote', (my, { term, from }) => {
      my.votedFor = from;
      my.node.send(from, { type: 'VoteGranted', term });
    }),
    countVote: update('VoteGranted', (my, { from }) => {
      my.votes.push(from);
    }),
    recordWin: update((my) => {
      my.termsLed.push(my.currentTerm);
    }),
    sendHeartbeats: ({ context: my }) => {
      my.node.broadcast({ type: 'Heartbeat', term: my.currentTerm });
    },
    adoptTerm: update(anyMessage, (my, { term }) => {
      my.currentTerm = term;
      my.votedFor = null;
    }),
    handleAgain: raise(({ event }) => event),
  },
}).createMachine({
  context: ({ input }) => ({
    node: input.node,
    currentTerm: 0,
    votedFor: null,
    votes: [],
    termsLed: [],
  }),
  initial: 'follower',
  states: {
    follower: {
      after: {
        electionTimeout: {
          target: 'candidate',
          description:
            'A follower that hears no leader starts an election.',
        },
      },
      on: {
        // Without a target, the election timer keeps running.
        '*': {
          guard: 'newerTerm',
          actions: ['adoptTerm', 'handleAgain'],
        },
      },
    },
    candidate: {
      entry: 'startElection',
      always: {
        // Try: quorum('votes', 1). Isolate a follower, and then crash
        // the first leader.
        guard: quorum('votes'),
        target: 'leader',
        actions: 'recordWin',
        description: 'Each server votes only once in a term.',
      },
      after: {
        electionTimeout: {
          target: 'candidate',
          reenter: true,
          description: 'A candidate that has not won starts a new term.',
        },
      },
      on: {
        VoteGranted: { guard: 'sameTerm', actions: 'countVote' },
        '*': {
          guard: 'newerTerm',
          target: 'follower',
          actions: ['adoptTerm', 'handleAgain'],
          description: 'A candidate that sees a newer term steps down.',
        },
      },
    },
    leader: {
      entry: 'sendHeartbeats',
      after: { heartbeat: { target: 'leader', reenter: true } },
      on: {
        '*': {
          guard: 'newerTerm',
          target: 'follower',
          actions: ['adoptTerm', 'handleAgain'],
          description: 'A leader that sees a newer term steps down.',
        },
      },
    },
  },
  // In every state, once a newer term has been adopted. The first
  // transition whose guard holds is taken. The target '.follower'
  // also restarts the election timer.
  on: {
    RequestVote: [
      {
        guard: 'mayVote',
        target: '.follower',
        actions: 'grantVote',
        description: 'The first candidate of a term gets the vote.',
      },
      {
        description: 'The term is old, or the vote is taken.',
        actions: ({ context: my, event: { from } }) => {
          my.node.send(from, { type: 'Refused', term: my.currentTerm });
        },
      },
    ],
    Heartbeat: [
      {
        guard: 'sameTerm',
        target: '.follower',
        description: 'This term has a leader.',
      },
      {
        description: 'The newer term will depose the old leader.',
        actions: ({ context: my, event: { from } }) => {
          my.node.send(from, { type: 'Refused', term: my.currentTerm });
        },
      },
    ],
  },
});

export default defineProtocol<typeof machine>({
  id: 'my-raft-election',
  title: 'My Raft election',
  machine,
  cluster: { size: 5 },
  // These are on disk before a message leaves, and survive a crash.
  durable: ['currentTerm', 'votedFor', 'termsLed'],
  // An invariant is guaranteed under crashes and all network faults.
  invariants: [
    invariant(
      'election-safety',
      (nodes) => {
        const terms = nodes.flatMap(({ state }) => state.termsLed);
        return new Set(terms).size === terms.length;
      },
      { label: 'Two leaders in one term' },
    ),
  ],
  presentation: {
    fields: { term: 'currentTerm' },
    ringTimer: 'electionTimeout',
    describeNode: {
      items: (my) => (my.votedFor ? [`votedFor=${my.votedFor}`] : []),
    },
  },
});
