import { formatCount, formatList } from '../../../kit/presentation/words.ts';
import { sum } from '../../../sim/data/arithmetic.ts';
import {
  ascending,
  distinctIntegers,
  type Generator,
  numeric,
  oneOf,
  serverNames,
  tableOf,
  upTo,
} from '../generator.ts';

const REPLICAS = serverNames(3);

/** Asks which writes last writer wins discards. The last write in real time is one of them. */
export const lastWriter: Generator = async (random, variant) => {
  const errors = distinctIntegers(random, 3, -9, 9).map((tens) => 10 * tens);
  const values = distinctIntegers(random, 7, 1, 99);
  const writes = ascending(distinctIntegers(random, 7, 20, 40)).map((tens, index) => {
    const replica = random.integer(0, 2);
    const time = 10 * tens;
    return { replica, time, value: values[index] ?? 0, stamp: time + (errors[replica] ?? 0) };
  });
  const siblings = REPLICAS.flatMap(
    (_, index) => writes.findLast(({ replica }) => replica === index) ?? [],
  );
  const winner = writes.reduce((best, each) => (each.stamp > best.stamp ? each : best));
  const later = writes.filter(({ time }) => time > winner.time);
  if (siblings.length < 3 || later.length !== 1 + (variant % 3)) return null;
  if (new Set(siblings.map(({ stamp }) => stamp)).size < 3) return null;
  return {
    prompt:
      'Three replicas are cut off from each other, and each acknowledges writes to x. A replica stamps a write with its own clock, which shows the real time plus its error. Then the network heals.',
    tables: [
      tableOf(
        'The clocks',
        ['Replica', 'Error (ms)'],
        errors.map((error, index) => [`n${index + 1}`, error < 0 ? `−${-error}` : `+${error}`]),
      ),
      tableOf(
        'The writes',
        ['Replica', 'Real time (ms)', 'Value'],
        writes.map(({ replica, time, value }) => [`n${replica + 1}`, time, value]),
      ),
    ],
    fields: [
      {
        label: 'Which value survives under last writer wins?',
        ...numeric(winner.value),
        explanation: `The last writes of n1, n2 and n3 have the timestamps ${formatList(siblings.map(({ stamp }) => `${stamp}`))}, and the highest wins.`,
      },
      {
        label: 'How many of the discarded writes were made after the surviving one, in real time?',
        ...numeric(later.length),
        explanation: `The surviving write was made at ${winner.time} ms. It beats ${formatCount(later.length, 'later write')} because the clock of n${winner.replica + 1} is ahead of theirs.`,
      },
      {
        label:
          'Which values would version vectors keep as siblings? Give those written at n1, n2 and n3, in that order.',
        quantities: ['n1', 'n2', 'n3'],
        ...numeric(...siblings.map(({ value }) => value)),
        explanation:
          'A write replaces only the writes that it has seen, here the earlier ones at its own replica. The three last writes are concurrent, and last writer wins discards two of them.',
      },
    ],
  };
};

interface Counter {
  readonly up: readonly number[];
  readonly down: readonly number[];
}

const mergeEntries = (a: readonly number[], b: readonly number[]): number[] =>
  a.map((count, index) => Math.max(count, b[index] ?? 0));

const merge = (a: Counter, b: Counter): Counter => ({
  up: mergeEntries(a.up, b.up),
  down: mergeEntries(a.down, b.down),
});

const counterValue = ({ down, up }: Counter): number => sum(up) - sum(down);

const describeValue = ({ down, up }: Counter): string =>
  `The increments [${up}] add up to ${sum(up)}, and the decrements [${down}] to ${sum(down)}.`;

/** Asks for the result of merging the states of a PN-Counter. */
export const counterMerge: Generator = async (random) => {
  // Each replica counts in two bursts, and the others have heard of the first, of both or of neither.
  const bursts = REPLICAS.map(() => {
    const early = { up: random.integer(3, 8), down: random.integer(0, 2) };
    const late = { up: early.up + random.integer(3, 8), down: early.down + random.integer(0, 3) };
    return { late, heard: [{ up: 0, down: 0 }, early, early] };
  });
  const states = REPLICAS.map((id, owner) => {
    const known = bursts.map(({ heard, late }, index) =>
      index === owner ? late : random.pick(heard),
    );
    return { id, up: known.map(({ up }) => up), down: known.map(({ down }) => down) };
  });
  const [receiver, sender, third] = random.shuffle(states);
  if (!receiver || !sender || !third) return null;
  const merged = merge(receiver, sender);
  const converged = merge(merged, third);
  return {
    prompt: `Three replicas keep a state-based PN-Counter, with entries in the order n1, n2, n3. ${sender.id} sends its state to ${receiver.id}, and the network delivers that message twice.`,
    tables: [
      tableOf(
        'The states before the message',
        ['Replica', 'Increments', 'Decrements'],
        states.map(({ down, id, up }) => [id, `[${up}]`, `[${down}]`]),
      ),
    ],
    fields: [
      {
        label: `What is the vector of increments at ${receiver.id} afterwards?`,
        ...numeric(...merged.up),
        explanation: `A merge takes the maximum of each entry of [${receiver.up}] and [${sender.up}]. It is idempotent, so the duplicate changes nothing.`,
      },
      {
        label: `What value does ${receiver.id} then return?`,
        ...numeric(counterValue(merged)),
        explanation: describeValue(merged),
      },
      {
        label: 'On what value do all three converge?',
        ...numeric(counterValue(converged)),
        explanation: describeValue(converged),
      },
    ],
  };
};

interface Query {
  readonly text: (limit: number) => string;
  /** The quantity that the query compares with its limit. */
  readonly measure: (amounts: readonly number[]) => number;
  readonly name: string;
  /** The answer once the quantity exceeds the limit, or null if a further order could still change it. */
  readonly whenExceeded: 'Yes' | 'No' | null;
}

const COUNT = { name: 'number of orders', measure: ({ length }: readonly number[]) => length };
const TOTAL = { name: 'total', measure: sum };
const LARGEST = { name: 'largest amount', measure: (all: readonly number[]) => Math.max(...all) };

const QUERIES: readonly Query[] = [
  { ...COUNT, text: (k) => `Are there more than ${k} orders?`, whenExceeded: 'Yes' },
  { ...COUNT, text: (k) => `Are there exactly ${k} orders?`, whenExceeded: 'No' },
  { ...TOTAL, text: (k) => `Is the total above ${k}?`, whenExceeded: 'Yes' },
  { ...TOTAL, text: (k) => `Is the total at most ${k}?`, whenExceeded: 'No' },
  { ...LARGEST, text: (k) => `Is some order above ${k}?`, whenExceeded: 'Yes' },
  { ...LARGEST, text: (k) => `Is every order at most ${k}?`, whenExceeded: 'No' },
  {
    name: 'average',
    measure: (all) => Math.round(sum(all) / all.length),
    text: (k) => `Is the average above ${k}?`,
    whenExceeded: null,
  },
];

const REPLIES = ['Yes', 'No', 'It must coordinate first'];

/** Asks which queries a server can answer for good from part of the input. */
export const finalAnswers: Generator = async (random) => {
  const amounts = upTo(random.integer(5, 8)).map(() => 5 * random.integer(2, 18));
  return {
    prompt:
      'Several servers accept orders, each for a positive amount, and no order is ever changed or removed. n1 knows the orders below, and any number of others may exist. It is asked about all the orders, and may never take an answer back. What can it reply at once?',
    tables: [
      tableOf(
        'The orders that n1 knows',
        ['Order', 'Amount'],
        amounts.map((amount, index) => [index + 1, amount]),
      ),
    ],
    fields: random
      .shuffle(QUERIES)
      .slice(0, 6)
      .map(({ measure, name, text, whenExceeded }) => {
        const known = measure(amounts);
        const limit = known + random.pick([-3, -2, -1, 0]);
        const answer = known > limit ? whenExceeded : null;
        const growth =
          whenExceeded === null
            ? 'further orders could move it either way'
            : answer === null
              ? `further orders could raise it above ${limit}`
              : 'further orders cannot lower it';
        return {
          label: text(limit),
          ...oneOf(REPLIES, answer === null ? 2 : REPLIES.indexOf(answer)),
          explanation: `So far the ${name} is ${whenExceeded === null ? 'about ' : ''}${known}, and ${growth}. ${answer === null ? 'n1 must first learn that it has all the input.' : 'This conclusion is monotone, so it needs no coordination.'}`,
        };
      }),
  };
};
