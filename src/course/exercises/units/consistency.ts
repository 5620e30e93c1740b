import { formatList } from '../../../kit/presentation/words.ts';
import { majorityOf } from '../../../kit/replica/quorum.ts';
import { sum } from '../../../sim/data/arithmetic.ts';
import {
  ascending,
  distinctIntegers,
  type Generator,
  numeric,
  oneOf,
  type Random,
  tableOf,
  upTo,
} from '../generator.ts';
import { findContradiction, type RegisterOperation } from '../register-order.ts';

const CLIENTS = ['c1', 'c2', 'c3'];
const VALUES = ['1', '2', '3'];
const VALUE_SETS = ['Only 1', 'Only 2', 'Only 3', '1 or 2', '1 or 3', '2 or 3', '1, 2 or 3'];

/** Draws two operations for each client. One read, the last of its client, has the value `?`. */
const drawHistory = (random: Random): readonly RegisterOperation[] => {
  const requests = random.shuffle([
    ...VALUES.map((value) => ({ kind: 'write' as const, value })),
    ...upTo(2).map(() => ({ kind: 'read' as const, value: random.pick(VALUES) })),
  ]);
  return random.shuffle(CLIENTS).flatMap((client) => {
    let endMillis = 0;
    return upTo(2).map(() => {
      const startMillis = endMillis + 10 * random.integer(1, 9);
      endMillis = startMillis + 10 * random.integer(6, 10);
      return {
        client,
        startMillis,
        endMillis,
        ...(requests.pop() ?? { kind: 'read', value: '?' }),
      };
    });
  });
};

/** Asks which results of one read keep a history linearizable, and which keep it sequentially consistent. */
export const possibleReads: Generator = async (random, variant) => {
  const history = drawHistory(random);
  const times = history.flatMap(({ endMillis, startMillis }) => [startMillis, endMillis]);
  if (new Set(times).size < times.length) return null;
  const judge = (criterion: 'linearizable' | 'sequential', model: string) => {
    const results = VALUES.map((value) => ({
      value,
      contradiction: findContradiction(
        history.map((each) => (each.value === '?' ? { ...each, value } : each)),
        criterion,
      ),
    }));
    const allowed = results.filter(({ contradiction }) => !contradiction).map(({ value }) => value);
    const reasons = results.flatMap(({ contradiction, value }) =>
      contradiction ? `If it returns ${value}: ${contradiction}` : [],
    );
    return {
      label: `Which of the three values can the read marked “?” return if the register is ${model}?`,
      ...oneOf(
        VALUE_SETS,
        VALUE_SETS.findIndex((text) => text.match(/\d/g)?.join() === allowed.join()),
      ),
      explanation: [
        ...reasons,
        `With ${allowed.join(' or ')}, the operations fit into one order that respects ${criterion === 'sequential' ? 'program order' : 'real time'}.`,
      ].join(' '),
    };
  };
  const strict = judge('linearizable', 'linearizable');
  const loose = judge('sequential', 'sequentially consistent');
  if (strict.answer === '' || strict.answer === loose.answer) return null;
  if ((loose.answer === VALUE_SETS.at(-1)) !== (variant % 4 === 0)) return null;
  const marks = history
    .toSorted((a, b) => a.startMillis - b.startMillis)
    .map(({ client, endMillis, kind, startMillis, value }) => ({
      lane: client,
      label: `${kind} ${value}`,
      time: startMillis,
      endTime: endMillis,
    }));
  return {
    prompt: 'Three clients read and write one register. The result of one read is hidden.',
    tables: [
      tableOf(
        'The history',
        ['Client', 'Operation', 'Start (ms)', 'End (ms)'],
        marks.map(({ endTime, label, lane, time }) => [lane, label, time, endTime]),
      ),
    ],
    timeline: { lanes: CLIENTS, marks, arrows: [] },
    fields: [strict, loose],
  };
};

interface Step {
  readonly client: string;
  readonly kind: 'read' | 'write';
  readonly key: string;
  readonly value: number;
  /** The newest value of x that happened before the end of this step. */
  readonly newest: number;
}

/** Draws a causally consistent history in which each write of x happens after the previous one. */
const drawSteps = (random: Random): readonly Step[] => {
  const steps: Step[] = [];
  const values = ascending(distinctIntegers(random, 12, 1, 60));
  while (steps.length < 12) {
    const client = random.pick(CLIENTS);
    const key = random.pick(['x', 'x', 'x', 'y', 'z']);
    const known = steps.findLast((each) => each.client === client)?.newest ?? 0;
    const writes = steps.filter((each) => each.kind === 'write' && each.key === key);
    const unread = writes.filter(({ newest }) => newest > known);
    if (unread.length > 0) {
      steps.push({ ...random.pick(unread), client, kind: 'read' });
    } else if (key === 'x') {
      const value = values[steps.length] ?? 0;
      steps.push({ client, kind: 'write', key, value, newest: value });
    } else if (writes.length === 0) {
      steps.push({ client, kind: 'write', key, value: 1, newest: known });
    }
  }
  return steps;
};

/** Asks for the oldest value that a read may return under two session guarantees and under causal consistency. */
export const oldestRead: Generator = async (random) => {
  const steps = drawSteps(random);
  const client = random.pick(CLIENTS);
  const own = steps.filter((each) => each.client === client);
  const [written, read] = (['write', 'read'] as const).map((kind) =>
    own.findLast((each) => each.kind === kind && each.key === 'x'),
  );
  const link = own.find(({ newest }) => newest === own.at(-1)?.newest);
  const source = steps.find(({ key }) => key === link?.key);
  if (!written || !read || !link || !source || link.key === 'x') return null;
  if (!steps.some(({ newest }) => newest > link.newest)) return null;
  const question = `what is the oldest value that ${client}’s read may return?`;
  return {
    prompt: `Three clients use a replicated store. Each write of x happens after the previous one and has a higher value. After these operations, ${client} reads x.`,
    tables: [
      tableOf(
        'The operations, in real-time order',
        ['Client', 'Operation'],
        steps.map((each) => [each.client, `${each.kind} ${each.key} = ${each.value}`]),
      ),
    ],
    fields: [
      {
        label: `If the store guarantees only read your writes, ${question}`,
        ...numeric(written.value),
        explanation: `The read must reflect ${client}’s own last write of x, ${written.value}, and nothing else.`,
      },
      {
        label: `If the store guarantees only monotonic reads, ${question}`,
        ...numeric(read.value),
        explanation: `The newest value of x that ${client} has read is ${read.value}.`,
      },
      {
        label: `If the store is causally consistent, ${question}`,
        ...numeric(link.newest),
        explanation: `${client} has read ${link.key}, which ${source.client} wrote after the write of x = ${link.newest} had entered its causal past. So that write happened before the read. No later write of x did.`,
      },
    ],
  };
};

const SACRIFICES = ['Consistency', 'Availability', 'Both', 'Neither'];

const READ_POLICIES = [
  { text: 'answers reads from the local replica', isLocal: true },
  { text: 'answers a read after consulting and updating a majority', isLocal: false },
];
const WRITE_POLICIES = [
  { text: 'acknowledges writes at the local replica', isLocal: true },
  { text: 'acknowledges a write after consulting and updating a majority', isLocal: false },
];

/** Asks what CAP's two properties demand of the requests in a partition. */
export const capPartition: Generator = async (random, variant) => {
  const sides = ['side A', 'side B', 'side C'].map((name) => ({
    name,
    replicas: random.integer(1, 6),
    reads: random.integer(2, 30),
  }));
  const crashed = { name: 'crashed', replicas: 1, reads: random.integer(2, 9) };
  const total = sum(sides.map(({ replicas }) => replicas)) + crashed.replicas;
  const quorum = sides.find(({ replicas }) => replicas >= majorityOf(total));
  if ((quorum === undefined) !== (variant % 5 === 0)) return null;
  const writer = random.pick(sides);
  const owed = sum(sides.map(({ reads }) => reads));
  const [read, write] = [random.pick(READ_POLICIES), random.pick(WRITE_POLICIES)];
  const isAvailable = read.isLocal && write.isLocal;
  const isConsistent = !read.isLocal && !write.isLocal;
  return {
    prompt: `A register has ${total} replicas. One has crashed, and a partition that never heals splits the others into three sides. Clients send reads to the replicas, and do not try elsewhere.`,
    tables: [
      tableOf(
        'The partition',
        ['Group', 'Replicas', 'Reads sent to it'],
        [...sides, crashed].map(({ name, reads, replicas }) => [name, replicas, reads]),
      ),
    ],
    fields: [
      {
        label:
          'How many of the reads must succeed if the store is available in the sense of the CAP theorem?',
        ...numeric(owed),
        explanation: `Every request to a node that has not crashed must get a non-error response: ${sides.map(({ reads }) => reads).join(' + ')}.`,
      },
      {
        label: `An available store acknowledged a new value on ${writer.name} during the partition, before any read began. How many reads must return a stale value?`,
        ...numeric(owed - writer.reads),
        explanation: `The replicas on ${formatList(sides.filter((side) => side !== writer).map(({ name }) => name))} must answer but cannot have heard of the write, so the store is not linearizable.`,
      },
      {
        label: 'How many of the reads succeed if the store uses majority quorums instead?',
        ...numeric(quorum?.reads ?? 0),
        explanation: `A majority of all ${total} replicas is ${majorityOf(total)}. ${quorum ? `Only ${quorum.name} has one.` : 'No side has one.'}`,
      },
      {
        label: `A third store ${read.text}, and ${write.text}. Which of CAP’s two guarantees does it lack?`,
        ...oneOf(SACRIFICES, isAvailable ? 0 : isConsistent ? 1 : 2),
        explanation: `${isAvailable ? 'Every running replica can answer alone, so it is available.' : 'A request that needs a majority fails on a minority side, so it is not available.'} ${isConsistent ? 'Any two operations share a replica, so it is linearizable.' : 'A read can miss a completed write, so it is not linearizable.'}`,
      },
    ],
  };
};
