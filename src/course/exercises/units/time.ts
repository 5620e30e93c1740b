import { formatList } from '../../../kit/presentation/words.ts';
import { sum } from '../../../sim/data/arithmetic.ts';
import {
  type Generator,
  numeric,
  oneOf,
  type Random,
  serverNames,
  tableOf,
  upTo,
} from '../generator.ts';

const PROCESSES = serverNames(3);
const LABELS = 'abcdefghijklmnop';

interface Event {
  readonly label: string;
  readonly lane: string;
  readonly time: number;
  readonly vector: readonly number[];
  /** The event whose message this one receives. */
  readonly send: Event | undefined;
}

/** Draws the events of a run in which every message arrives. */
const drawEvents = (random: Random, messages: number): readonly Event[] => {
  const events: Event[] = [];
  for (let time = 0; time < 2 * messages; time++) {
    const sends = events.filter(({ send }) => send === undefined);
    const inTransit = sends.filter((each) => !events.some(({ send }) => send === each));
    const isReceipt =
      sends.length === messages || (inTransit.length > 0 && random.pick([true, false]));
    const send = isReceipt ? random.pick(inTransit) : undefined;
    const lane = random.pick(PROCESSES.filter((id) => id !== send?.lane));
    const clock = events.findLast((each) => each.lane === lane)?.vector;
    const vector = PROCESSES.map(
      (id, index) => Math.max(clock?.[index] ?? 0, send?.vector[index] ?? 0) + Number(id === lane),
    );
    events.push({ label: LABELS.charAt(time), lane, time, vector, send });
  }
  return events;
};

const isBefore = (a: Event, b: Event): boolean =>
  a !== b && a.vector.every((count, index) => count <= (b.vector[index] ?? 0));

const labelsOf = (events: readonly Event[]): string =>
  formatList(events.map(({ label }) => label)) || 'none';

/** Asks how events are related, given only their vector timestamps. */
export const compareTimestamps: Generator = async (random) => {
  const events = random
    .shuffle(drawEvents(random, 8).slice(3))
    .slice(0, 7)
    .map((event, index) => ({ ...event, label: LABELS.charAt(index) }));
  const [a, b, c, d, e, f] = events;
  if (!a || !b || !c || !d || !e || !f) return null;
  const relate = (one: Event, other: Event) => {
    const [early, late] = isBefore(one, other) ? [one, other] : [other, one];
    const isOrdered = isBefore(early, late);
    return {
      label: `How are events ${one.label} and ${other.label} related?`,
      ...oneOf(
        [
          `${one.label} happened before ${other.label}`,
          `${other.label} happened before ${one.label}`,
          'They are concurrent',
        ],
        isOrdered ? Number(early === other) : 2,
      ),
      explanation: isOrdered
        ? `No entry of [${early.vector}] is larger than the same entry of [${late.vector}].`
        : `[${one.vector}] and [${other.vector}] each have an entry that is larger than the other’s.`,
    };
  };
  const before = events.filter((each) => isBefore(each, e));
  const after = events.filter((each) => isBefore(e, each));
  const concurrent = events.filter((each) => ![e, ...before, ...after].includes(each));
  if (concurrent.length === 0) return null;
  return {
    prompt:
      'Three processes keep vector clocks that start at zero, and a process adds one to its own entry at each of its events. Here are some of the events of one run, in no particular order.',
    tables: [
      tableOf(
        'The timestamps',
        ['Event', 'Vector'],
        events.map(({ label, vector }) => [label, `[${vector}]`]),
      ),
    ],
    fields: [
      relate(a, b),
      relate(c, d),
      {
        label:
          'How many of the listed events happened before e, how many after e, and how many are concurrent with e?',
        quantities: ['Before', 'After', 'Concurrent'],
        ...numeric(before.length, after.length, concurrent.length),
        explanation: `Compare each vector with [${e.vector}], entry by entry. Before: ${labelsOf(before)}. After: ${labelsOf(after)}. Concurrent: ${labelsOf(concurrent)}.`,
      },
      {
        label: 'How many events of the whole run happened before f?',
        ...numeric(sum(f.vector) - 1),
        explanation: `Each entry of [${f.vector}] counts the events of one process in the past of f. Their sum, ${sum(f.vector)}, includes f itself.`,
      },
    ],
  };
};

/** Asks whether cuts are consistent, and for the smallest consistent cut around an event. */
export const consistentCut: Generator = async (random, variant) => {
  const events = drawEvents(random, 5);
  const lanes = PROCESSES.map((id) => events.filter(({ lane }) => lane === id));
  if (lanes.some(({ length }) => length < 3)) return null;
  const receipts = events.flatMap(({ send, ...receipt }) => (send ? [{ ...receipt, send }] : []));
  const cuts = upTo(3).map(() => {
    const ends = lanes.map((lane) => random.pick(lane));
    const has = ({ lane, time }: Event): boolean =>
      ends.some((end) => end.lane === lane && time <= end.time);
    return {
      name: `the cut that ends with ${labelsOf(ends)}`,
      orphans: receipts.filter((receipt) => has(receipt) && !has(receipt.send)),
      inTransit: receipts.filter((receipt) => !has(receipt) && has(receipt.send)),
    };
  });
  const [first, second, third] = cuts;
  const target = random.pick(events.slice(6));
  if (!first || !second || !third || new Set(cuts.map(({ name }) => name)).size < 3) return null;
  // At most one of the two cuts to judge is consistent, and an inconsistent one has a single cause.
  if (first.orphans.length !== Number(variant % 3 !== 0)) return null;
  if (second.orphans.length !== Number(variant % 3 !== 1)) return null;
  if (third.orphans.length > 0 || target.vector.includes(0)) return null;
  const options = [...receipts.map(({ label }) => label), 'None: it is consistent'];
  return {
    prompt:
      'Three processes exchange five messages. A cut is named by the last event that it contains at each of n1, n2 and n3.',
    tables: [
      tableOf(
        'The events, in order',
        ['Event', 'Process', 'Action'],
        events.map(({ label, lane, send }) => [
          label,
          lane,
          send ? `receives the message of ${send.label}` : 'sends',
        ]),
      ),
    ],
    timeline: {
      lanes: PROCESSES,
      marks: events,
      arrows: receipts.map((to) => ({ from: to.send, to })),
    },
    fields: [
      ...[first, second].map(({ name, orphans: [orphan] }) => ({
        label: `Which receipt makes ${name} inconsistent?`,
        ...oneOf(options, orphan ? receipts.indexOf(orphan) : receipts.length),
        explanation: orphan
          ? `The cut contains the receipt ${orphan.label} but not its send, ${orphan.send.label}.`
          : 'For every receipt in the cut, the send is in the cut too.',
      })),
      {
        label: `How many messages are in transit in ${third.name}?`,
        ...numeric(third.inTransit.length),
        explanation: `Count the sends inside the cut whose receipts are outside it: ${labelsOf(third.inTransit.map(({ send }) => send))}.`,
      },
      {
        label: `How many events of n1, n2 and n3 are in the smallest consistent cut that contains ${target.label}?`,
        ...numeric(...target.vector),
        explanation: `It contains ${target.label} and all that happened before it: ${labelsOf(events.filter((each) => isBefore(each, target)))}. The three counts are the vector timestamp of ${target.label}.`,
      },
    ],
  };
};
