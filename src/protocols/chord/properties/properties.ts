import {
  countingCases,
  coverageChecks,
  defineProperties,
  type EventRecord,
  effectsByKind,
  formatList,
  inactiveWatch,
  type Micros,
  type Monitor,
  type MonitorSetup,
  type NodeId,
  type Property,
  responseLiveness,
  settlingLiveness,
  violation,
} from '../../../kit/internal.ts';
import {
  assignIdentifiers,
  fingerStart,
  type Identifier,
  idealPointers,
  isBetween,
  serverOf,
  successorAmong,
} from '../algorithm/identifiers.ts';
import { JOIN_TIMEOUTS } from '../algorithm/maintenance.ts';
import { chordNode } from '../algorithm/node.ts';
import { fingerTable, type Server } from '../algorithm/state.ts';
import { cite, type Parameters } from '../paper.ts';
import { isMember, RingObserver, shapeOf } from './ring.ts';

const statements = defineProperties('chord', cite, {
  'at-least-one-ring': {
    title: 'At least one ring',
    section: 'Z correctness',
    claim: 'Following each member’s first running successor leads round at least one cycle.',
  },
  'at-most-one-ring': {
    title: 'At most one ring',
    section: 'Z correctness',
    claim: 'The members never form two separate cycles.',
  },
  'ordered-ring': {
    title: 'Ordered ring',
    section: 'Z correctness',
    claim: 'No member of a cycle lies between another such member and its first running successor.',
  },
  'connected-appendages': {
    title: 'Every member reaches the ring',
    section: 'Z correctness',
    claim: 'From every member, the first running successors lead into a cycle.',
  },
  'correct-lookups': {
    title: 'Correct lookups',
    section: '§4.3',
    claim: 'A client’s lookup is answered with the first running member at or after the key.',
  },
  stabilises: {
    title: 'The ring stabilises',
    section: '§5.1',
    claim:
      'Once joins and failures stop, every node that wants to join is a member, with the correct predecessor and successor list.',
  },
  'fingers-converge': {
    title: 'Fingers become correct',
    section: '§5.1',
    claim:
      'Once joins and failures stop, each member’s finger i is the first member at least 2^(i−1) steps ahead.',
  },
  'lookups-finish': {
    title: 'Lookups finish',
    section: '§4.3',
    claim: 'A node that receives a client’s lookup replies to it.',
  },
});

const parametersOf = (run: Pick<MonitorSetup, 'parameters'>) => run.parameters as Parameters;

type Finding =
  | readonly [
      nodes: readonly Identifier[],
      sentence: string,
      label: string,
      evidence: readonly Identifier[],
    ]
  | null;

const appliesPointers = (record: EventRecord): boolean =>
  record.kind === 'deliver' &&
  record.message.message.type === 'pointers' &&
  record.effects.length > 0;

/** Builds a monitor that checks the shape of the pointers whenever they or the members change. */
const ringSafety = (
  property: Property,
  check: (shape: ReturnType<typeof shapeOf>) => Finding,
): Monitor => ({
  ...property,
  kind: 'always',
  isAboutTime: true,
  isTimedSafety: true,
  watch: countingCases(
    { noun: 'update of a successor list', plural: 'updates of successor lists' },
    (setup, tally) => {
      const addresses = assignIdentifiers(parametersOf(setup), setup.nodes.length);
      const observer = new RingObserver();
      return (record) => {
        const isChanged = observer.observe(record);
        // A member rewrites its list from every reply, so a round could break a stable ring too.
        if (
          isChanged ? record.kind === 'deliver' || record.kind === 'timer' : appliesPointers(record)
        )
          tally.count(record);
        if (!isChanged) return null;
        const finding = check(shapeOf(observer.lists));
        if (finding === null) return null;
        const { assumption } = observer;
        const [members, sentence, label, evidence] = finding;
        const at = evidence.slice(0, 2).map((id) => ({ node: serverOf(addresses, id) }));
        const nodes = members.map((id) => serverOf(addresses, id));
        return { ...violation(nodes, sentence, label, at), ...(assumption && { assumption }) };
      };
    },
  ),
});

/** Formats a cycle: `1 → 8 → 1`. */
export const formatRing = (ring: readonly Identifier[]): string => [...ring, ring[0]].join(' → ');

/** Zave's four invariants. A label stays after stabilisation has corrected a pointer, so it tells what happened. */
export const ringInvariants: readonly Monitor[] = [
  ringSafety(statements['at-least-one-ring'], ({ rings, stranded }) =>
    rings.length > 0
      ? null
      : [stranded, 'The running members’ successors form no ring.', 'The ring is broken', []],
  ),
  ringSafety(statements['at-most-one-ring'], ({ rings }) =>
    rings.length < 2
      ? null
      : [
          rings.flat(),
          `The members form separate rings: ${formatList(rings.map(formatRing))}.`,
          'The ring has split',
          rings.flatMap((ring) => ring.slice(0, 1)),
        ],
  ),
  ringSafety(statements['ordered-ring'], ({ rings }) => {
    const [finding = null] = rings.flatMap((ring) =>
      ring.flatMap((from, index): Finding[] => {
        const to = ring[(index + 1) % ring.length] ?? from;
        const skipped = rings.flat().find((id) => isBetween(from, id, to));
        return skipped === undefined
          ? []
          : [
              [
                [from, skipped],
                `The ring ${formatRing(ring)} skips node ${skipped} after node ${from}.`,
                'The ring skipped a node',
                [from, skipped],
              ],
            ];
      }),
    );
    return finding;
  }),
  ringSafety(statements['connected-appendages'], ({ stranded }) =>
    stranded.length === 0
      ? null
      : [
          stranded,
          `The successors of node ${stranded[0]} lead to no ring.`,
          'Successors led to no ring',
          stranded.slice(0, 1),
        ],
  ),
];

const correctLookups: Monitor = {
  ...statements['correct-lookups'],
  kind: 'always',
  isAboutTime: true,
  isTimedSafety: true,
  watch: countingCases({ noun: 'lookup' }, (_setup, tally) => {
    const observer = new RingObserver();
    return (record) => {
      observer.observe(record);
      const data = effectsByKind(record.effects).notes.find(({ id }) => id === 'answer')?.data;
      if (record.node === null || !data?.['isForClient']) return null;
      tally.count(record);
      const owner = successorAmong([...observer.lists.keys()], Number(data['key']));
      return owner === data['peer']
        ? null
        : violation(
            [record.node],
            `A lookup of key ${data['key']} was answered with node ${data['peer']}, although the key belongs to node ${owner}.`,
            'Lookup named the wrong owner',
          );
    };
  }),
};

/** Returns the identifiers of the running servers that are in the ring or want to be. */
const membersOf = (running: ReadonlyMap<NodeId, Server>): readonly Identifier[] =>
  [...running.values()].flatMap((each) =>
    isMember(each) || each.role === 'joining' ? each.identifier : [],
  );

/** Returns how long it takes to find that a node is silent. */
const detectionMicros = ({ answerTimeout, retransmissions }: Parameters): Micros =>
  (retransmissions + 1) * answerTimeout;

/** A round passes each node that joined in one gap, and a change travels back through r lists. */
const stabilisationMicros = (run: Pick<MonitorSetup, 'nodes' | 'parameters'>): Micros => {
  const parameters = parametersOf(run);
  const { answerTimeout, stabilizeInterval, successors } = parameters;
  // A round can wait for a failed successor, and then for a failed closer node.
  const waitMicros = Math.max(JOIN_TIMEOUTS * answerTimeout, 2 * detectionMicros(parameters));
  return (run.nodes.length + successors + 3) * (stabilizeInterval + waitMicros);
};

/** A lookup visits each running node, and waits for each silent one, at most once. */
const lookupMicros = (run: Pick<MonitorSetup, 'nodes' | 'parameters'>): Micros =>
  (run.nodes.length + 1) * detectionMicros(parametersOf(run));

const patience = (run: Pick<MonitorSetup, 'parameters'>): Micros => parametersOf(run).answerTimeout;

/** Makes a liveness property owed under the same conditions as the invariants. */
const assumingRing = (monitor: Monitor): Monitor => ({
  ...monitor,
  watch: (setup) => {
    const observer = new RingObserver();
    const watch = monitor.watch(setup);
    const withAssumption: typeof watch = (record) => {
      const missed = watch(record);
      const { assumption } = observer;
      observer.observe(record);
      return missed && { ...missed, ...(assumption && { assumption }) };
    };
    return Object.assign(withAssumption, watch);
  },
});

const stabilises = settlingLiveness(statements.stabilises, {
  read: chordNode.read,
  waitsFor: ({ identifier, predecessor, role, self, successors }, running) => {
    if (role !== 'member') return role === 'joining' ? 'a place in the ring' : null;
    const ideal = idealPointers(membersOf(running), identifier, self.parameters.successors);
    if (ideal.successors.join() !== successors.join())
      return `the successor list ${ideal.successors.join(', ')}`;
    return ideal.predecessor === predecessor ? null : `the predecessor ${ideal.predecessor}`;
  },
  within: stabilisationMicros,
  patience,
});

const fingersConverge = settlingLiveness(statements['fingers-converge'], {
  read: chordNode.read,
  waitsFor: (server, running) => {
    if (server.role !== 'member') return null;
    const members = membersOf(running).toSorted((a, b) => a - b);
    const table = fingerTable(server);
    const ideal = table.map((_, index) => {
      const start = fingerStart(server.identifier, index, table.length);
      return members.find((id) => id >= start) ?? members[0];
    });
    return ideal.join() === table.join() ? null : `the fingers ${ideal.join(', ')}`;
  },
  // Once the ring is stable, old lookups end, each finger has its turn, and the last lookup ends.
  within: (run) => {
    const { bits, stabilizeInterval } = parametersOf(run);
    return stabilisationMicros(run) + bits * stabilizeInterval + 2 * lookupMicros(run);
  },
  patience,
});

const lookupsFinish = responseLiveness(
  statements['lookups-finish'],
  { needs: () => [], within: lookupMicros, patience },
  ({ kind }) => kind === 'lookup(key)',
);

/** A node that crashes can take a lookup with it, and one that returns may still count as silent. */
const assumingSteadyMembers = (monitor: Monitor): Monitor => ({
  ...monitor,
  watch: (setup) => {
    const watch = monitor.watch(setup);
    /** The clients that are waiting, and whether the members have changed since each began. */
    const waiting = new Map<NodeId, boolean>();
    const withAssumption: typeof watch = (record) => {
      const missed = watch(record);
      if (missed !== null && [...waiting.values()].includes(true))
        return {
          ...missed,
          assumption: 'after a crash or join during the lookup: the client must then retry',
        };
      const { ends, invocations, notes } = effectsByKind(record.effects);
      for (const { request } of ends) waiting.delete(request.client);
      for (const { request } of invocations) waiting.set(request.client, false);
      const isCrash = record.kind === 'intervention' && record.entry.intervention.kind === 'kill';
      if (isCrash || notes.some(({ id }) => id === 'joined'))
        for (const client of waiting.keys()) waiting.set(client, true);
      return missed;
    };
    return Object.assign(withAssumption, watch);
  },
});

/** The properties and coverage checks. */
export const monitors: readonly Monitor[] = [
  ...ringInvariants,
  correctLookups,
  assumingRing(stabilises),
  assumingRing({
    ...fingersConverge,
    watch: (setup) => (parametersOf(setup).fingers ? fingersConverge.watch(setup) : inactiveWatch),
  }),
  assumingRing(assumingSteadyMembers(lookupsFinish)),
  ...coverageChecks('chord', cite, {
    joined: {
      title: 'A node joins',
      section: '§5.1',
      claim: 'A node finds its successor and becomes a member.',
      note: 'joined',
    },
    'successor-replaced': {
      title: 'A failed successor is replaced',
      section: '§5.2',
      claim: 'A node drops a silent successor from its list.',
      note: 'drop-successor',
    },
  }),
];
