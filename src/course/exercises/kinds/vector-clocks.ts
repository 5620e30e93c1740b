import { happenedBefore, LogicalClocks } from '../../../check/run/logical-clocks.ts';
import { type Generator, numeric, serverNames } from '../generator.ts';
import { runProof } from '../proof.ts';

const PROCESSES = serverNames(3);
const NAMES = 'abcdefghij';

/** Asks for timestamps and causal order among five messages. The run is a bank without clients. */
export const vectorClocks: Generator = async (random, variant) => {
  const sends = [0, 1, 2, 3, 4].map(
    (index) =>
      `${20 + 40 * index} ms link *>* latency ${random.pick([20, 20, 53, 107])} ms, fire transferDue of ${random.pick(PROCESSES)}`,
  );
  const proof = {
    atMillis: 300,
    highlight: 'panel vector-timestamps',
    story: `on snapshot
      with seed ${random.integer(1, 999)}, nodes 3, disks 0 ms, reliableChannels off, transferInterval 60 s
      ${sends.join('\n')}`,
  };
  const { records } = await runProof(proof);
  const clocks = new LogicalClocks();
  for (const record of records) clocks.observe(record);
  if (clocks.events.length !== NAMES.length) return null;
  const named = clocks.events.map((event, time) => ({
    ...event,
    time,
    lane: event.node,
    label: NAMES.charAt(time),
    stamp: PROCESSES.map((id) => event.vector[id] ?? 0),
  }));
  const events = named.map((event) => {
    const record = records.at(event.index);
    return {
      ...event,
      send: named.find(({ index }) => record?.kind === 'deliver' && index === record.cause),
      previous: named.findLast(({ index, node }) => node === event.node && index < event.index),
    };
  });
  const receipts = events.flatMap(({ send, ...event }) => (send ? [{ ...event, send }] : []));
  const last = receipts.at(-1);
  const [early, late] = [random.pick(events.slice(0, 5)), random.pick(events.slice(5))];
  const isOrdered = happenedBefore(early, late);
  // Both the diagram's time axis and the Lamport timestamps suggest an order, whether or not there is one.
  const isInstructive =
    early.node !== late.node && early.lamport < late.lamport && late.send?.index !== early.index;
  if (!last || last.stamp.includes(0) || !isInstructive || isOrdered !== (variant % 2 === 0))
    return null;
  const relations = [
    `${early.label} happened before ${late.label}`,
    `${late.label} happened before ${early.label}`,
    'They are concurrent',
  ] as const;
  return {
    prompt:
      'Three processes exchange five messages. All clocks start at zero, and a process adds one at every send and every receipt. Write vectors in the order n1, n2, n3.',
    tables: [
      {
        caption: 'The events, in order',
        rows: [
          ['Event', 'Process', 'Action'],
          ...events.map(({ label, node, send }) => [
            label,
            node,
            send ? `receives the message of ${send.label}` : 'sends',
          ]),
        ],
      },
    ],
    timeline: {
      lanes: PROCESSES,
      marks: events,
      arrows: receipts.map((to) => ({ from: to.send, to })),
    },
    fields: [
      ...receipts.slice(1).map(({ label, node, previous, send, stamp }) => ({
        label: `What is the vector timestamp of event ${label}?`,
        ...numeric(...stamp),
        explanation: `${node} takes the maximum of its clock [${previous?.stamp ?? [0, 0, 0]}] and the message’s [${send.stamp}], then adds one to its own entry: [${stamp}].`,
        proof,
      })),
      {
        label: `What is the Lamport timestamp of event ${last.label}?`,
        ...numeric(last.lamport),
        explanation: `${last.node} takes the larger of its clock, ${last.previous?.lamport ?? 0}, and the message’s ${last.send.lamport}, then adds one.`,
        proof: { ...proof, highlight: 'panel lamport-timestamps' },
      },
      {
        label: `How are events ${early.label} and ${late.label} related?`,
        options: relations,
        answer: relations[isOrdered ? 0 : 2],
        explanation: `Their vectors are [${early.stamp}] and [${late.stamp}]. ${isOrdered ? 'No entry of the first is larger, so it happened before the second.' : 'Each has an entry that is larger than the other’s, so neither could have influenced the other.'}`,
        proof,
      },
    ],
  };
};
