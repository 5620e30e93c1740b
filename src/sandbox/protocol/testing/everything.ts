/** A protocol that uses every kind of member that the sandbox runs, and each kind of data. */
export const EVERYTHING = `
import { assign, createMachine } from 'xstate';
import {
  defineNotes, defineParameters, defineProtocol, done, durationParameter,
  found, invariant, isInState, leaderLiveness, majorityQuorum, monitorsOf, ms, nodeDescription,
  seconds, SharedList, stableFacts, starTopology, storeHoldings,
} from 'quorate';

let startTerm = 0;
startTerm += 1;
const note = defineNotes({
  lead: { outcome: 'elected', text: ({ term }) => 'leads term ' + term },
  store: { text: ({ key }) => 'stores ' + key },
});
const citation = { paper: 'Everything', section: '1', url: 'https://example.com/paper' };

const machine = createMachine({
  context: ({ input }) => {
    const shared = { beats: 0 };
    return {
      node: input.node, term: startTerm, values: {}, log: SharedList.from([]), seen: new Set(), last: new Map(),
      one: shared, other: shared, odd: [undefined, Infinity, 10n, '\\u0001'],
    };
  },
  initial: 'backup',
  states: {
    backup: {
      on: { request: { actions: ({ context: { node }, event }) => node.redirect(event.request, node.peers) } },
      after: { silence: { target: 'primary', description: 'has heard nothing', actions: assign({ term: ({ context }) => context.term + 1 }) } },
    },
    primary: {
      entry: ({ context: { node, term } }) => note(node, 'lead', { term }),
      initial: 'beating',
      states: { beating: { entry: 'beat', after: { 100: { target: 'beating', reenter: true } } } },
      on: { request: { actions: 'serve' } },
    },
  },
  on: { beat: { guard: ({ context, event }) => event.term >= context.term, target: '.backup', actions: 'adopt' } },
}, {
  delays: { silence: ({ context: { node } }) => node.parameters.timeout / 1000 + Math.ceil(Math.log2(3)) ** 2 + (node.random() % 100) },
  actions: {
    beat({ context: { node } }) {
      node.state.one.beats += 1;
      node.broadcast({ type: 'beat', term: node.state.term, values: node.state.values, beats: node.state.other.beats, at: node.now });
    },
    adopt({ context: { node }, event }) {
      Object.assign(node.state, { term: event.term, values: event.values });
      node.state.seen.add(event.from);
      node.state.last.set(event.from, event.beats);
    },
    serve({ context: { node }, event: { operation, request } }) {
      if (operation.kind === 'get') return node.reply(request, found(node.state.values[operation.key]));
      node.state.values[operation.key] = operation.value;
      node.state.log = SharedList.from([...node.state.log, { operation, request }]);
      note(node, 'store', { key: operation.key });
      console.log('stored', operation.value);
      node.reply(request, done);
    },
  },
});

const terms = stableFacts({
  read: (state) => (state?.context.self ? state.context : null),
  decides: (node, before, after) => (before && before.term !== after.term && isInState(after, 'primary') ? [{ term: after.term, node }] : []),
});

export default defineProtocol({
  id: 'everything',
  paper: citation,
  machine,
  specification: 'register',
  durable: ['term', 'values', 'one', 'other'],
  parameters: defineParameters({
    timeout: durationParameter({ label: 'Timeout', explanation: 'The silence.', defaultMillis: 250 }),
  }),
  clients: { settings: (servers) => ({ attempts: servers }) },
  cluster: { sizes: { choices: [3, 5], minimum: 2, maximum: 9 }, neighbours: (_, peers) => peers },
  byzantine: { behaviours: { mute: { does: 'sends nothing', change: (effects) => effects.filter(({ kind }) => kind !== 'send') } } },
  replicas: {
    fields: ['values'],
    data: ({ context: { log } }) => [{
      kind: 'log', length: log.length, committedLength: 0, entryAt: (index) => log.slice(0)[index - 1],
      describe: ({ operation }) => ({ id: operation.value, label: operation.key + '=' + operation.value }),
    }],
  },
  invariants: [invariant('one-primary', (nodes) => nodes.filter((each) => each.up && isInState(each.state, 'primary')).length <= 1)],
  monitors: [
    leaderLiveness(
      { id: 'everything/elects', title: 'Elects', claim: 'It elects.', citation },
      { serves: (server) => isInState(server, 'primary'), needs: ({ nodes }) => [majorityQuorum(nodes)], within: () => seconds(1), patience: () => ms(100) },
    ),
    monitorsOf('always', terms)({ id: 'everything/one-per-term', title: 'One per term', claim: 'A term has one leader.', citation }, () => {
      const leaders = new Map();
      return ({ node, term }) => ((leaders.get(term) ?? node) === node ? (leaders.set(term, node), null) : 'Term ' + term + ' has two leaders.');
    }),
  ],
  presentation: {
    describeNode: ({ value, context }) =>
      nodeDescription({ role: value, belief: 'is in term ' + context.term, epoch: context.term, leads: value === 'beating', replica: context.values, fields: { seen: context.seen.size } }),
    holdings: ({ context }) => storeHoldings(Object.entries(context.values), [], (key) => key === 'x'),
    topology: (input) => starTopology(input, ({ state }) => state.value === 'beating'),
    whyNot: (_, { others, reach }) => others.filter((id) => reach(id) !== 'open').map((id) => ({ question: 'Why?', answer: id + ' is away.' })),
  },
  phases: {
    stops: {
      lead: { text: ({ cluster, node, data }) => node + ' leads term ' + data.term + ' and reaches ' + cluster.reachableFrom(node).length + ' servers.' },
      store: { text: ({ cluster, node }) => node + ' has stored ' + cluster.notes('store').length + ' writes by ' + cluster.world.node(node).localMicros + '.' },
    },
    condition: (cluster) => ({ kind: 'led', label: 'Led', harm: null, text: 'Led by ' + cluster.where((server) => isInState(server, 'primary')) + '.' }),
  },
});
`;
