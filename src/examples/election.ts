// A server as an XState machine: Raft's leader election, without the log.
import {
  assertEvent,
  assign,
  citing,
  defineNotes,
  defineProtocol,
  defineRules,
  including,
  invariant,
  isInState,
  type MachineTypes,
  majorityOf,
  type NodeId,
  type OneOf,
  setup,
} from 'quorate';

const id = 'election';

type Term = { term: number };
type Types = {
  state: { term: number; votes: readonly NodeId[] };
  message: OneOf<'type', { requestVote: Term; vote: Term; heartbeat: Term }>;
};

const note = defineNotes({
  campaign: { text: ({ term }: Term) => `starts an election for term ${term}` },
  vote: { text: ({ to }: { to: NodeId }) => `votes for ${to}` },
  win: { outcome: 'elected', text: ({ term }: Term) => `has a majority, and leads term ${term}` },
});

const machine = setup({
  types: {} as MachineTypes<Types>,
  // Delays are in milliseconds of virtual time, and randomness comes from the run's seed.
  delays: { electionTimeout: ({ context }) => 150 + (context.node.random() % 150) },
  guards: {
    // Voting moves a server into the candidate's term, so it votes once in each term.
    mayVote: ({ context: { node, term }, event }) =>
      'term' in event && (event.term > term || !node.ruleEnabled(`${id}/one-vote`)),
    isCurrent: ({ context, event }) => 'term' in event && event.term >= context.term,
    hasMajority: ({ context: { node, votes } }) =>
      votes.length >= majorityOf(node.peers.length + 1),
  },
  actions: {
    startTerm: assign(({ context }) => ({ term: context.term + 1, votes: [context.node.id] })),
    adoptTerm: assign(({ event }) => ('term' in event ? { term: event.term, votes: [] } : {})),
    requestVotes: ({ context: { node, term } }) => {
      note(node, 'campaign', { term });
      node.broadcast({ type: 'requestVote', term });
    },
    vote: ({ context: { node, term }, event }) => {
      assertEvent(event, 'requestVote');
      note(node, 'vote', { to: event.from });
      node.send(event.from, { type: 'vote', term });
    },
    announce: ({ context: { node, term } }) => note(node, 'win', { term }),
    sendHeartbeats: ({ context: { node, term } }) => node.broadcast({ type: 'heartbeat', term }),
  },
}).createMachine({
  context: ({ input }) => ({ node: input.node, term: 0, votes: [] }),
  initial: 'follower',
  on: {
    requestVote: { guard: 'mayVote', target: '.follower', actions: ['adoptTerm', 'vote'] },
    heartbeat: { guard: 'isCurrent', target: '.follower', actions: 'adoptTerm' },
  },
  states: {
    follower: { after: { electionTimeout: 'candidate' } },
    candidate: {
      entry: ['startTerm', 'requestVotes'],
      on: {
        vote: {
          guard: 'isCurrent',
          actions: assign({ votes: ({ context, event }) => including(context.votes, event.from) }),
        },
      },
      always: { guard: 'hasMajority', target: 'leader', actions: 'announce' },
      after: { electionTimeout: { target: 'candidate', reenter: true } },
    },
    leader: { entry: 'sendHeartbeats', after: { 50: { target: 'leader', reenter: true } } },
  },
});

export default defineProtocol<typeof machine>({
  id,
  machine,
  durable: ['term'], // On disk before a vote leaves, and restored after a crash.
  presentation: { fields: { term: 'term' }, ringTimer: 'electionTimeout' },
  rules: defineRules(id, citing('In Search of an Understandable Consensus Algorithm'), {
    'one-vote': {
      title: 'One vote per term',
      section: '§5.2',
      claim: 'A server votes for at most one candidate in each term.',
    },
  }),
  invariants: [
    invariant(
      'one-leader-per-term',
      (nodes) => {
        // Unlike a comparison of `state.role`, this test still works if `leader` gets nested states.
        const terms = nodes.flatMap(({ state }) =>
          isInState(state, 'leader') ? [state.term] : [],
        );
        return new Set(terms).size === terms.length;
      },
      {
        label: 'Two leaders in one term',
        at(nodes) {
          const leaders = nodes.filter(({ state }) => isInState(state, 'leader'));
          return leaders
            .filter((a) => leaders.some((b) => a !== b && a.state.term === b.state.term))
            .map(({ id }) => ({ node: id }));
        },
      },
    ),
  ],
  stories: `
    # leader-crashes: The leader crashes (ends 2 s)
    The followers time out and elect a new leader.
    with nodes 3
    700 ms  crash leader  "The leader crashes, so its heartbeats stop."
    expect safe

    # two-votes: Voting twice (ends 140 ms)
    A server that votes twice in one term creates two leaders.
    with nodes 3
    without ${id}/one-vote violates ${id}/one-leader-per-term
    5 ms   cut n1-n2
    10 ms  fire electionTimeout of n1, fire electionTimeout of n2  "n1 and n2 both ask n3 for its vote."
  `,
});
