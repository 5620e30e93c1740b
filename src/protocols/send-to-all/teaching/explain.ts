import {
  carrierDescriber,
  commandText,
  defineWhyNot,
  describeLog,
  describeObstacles,
  describeValues,
  explainWait,
  formatCount,
  type NodeState,
  narrator,
  nodeDescription,
  operationIdOf,
  valueCell,
  type WireMessage,
} from '../../../kit/internal.ts';
import { type Executed, type Relay, sendToAllNode } from '../algorithm/send-to-all.ts';
import { cite, rules } from '../paper.ts';
import { copyPresentation } from './replicas.ts';

/** Describes a replica for the stage and the inspector. */
export const describeNode = (state: NodeState) => {
  const { executed, values } = sendToAllNode.of(state);
  const { last, length } = executed;
  return nodeDescription({
    role: 'Replica',
    belief: `has executed ${formatCount(length, 'write')} in order of arrival`,
    ...describeLog(executed, ({ first, operation }) =>
      valueCell(Number(first.slice(1)), commandText(operation)),
    ),
    ...describeValues(values),
    fields: {
      'writes executed': length,
      'last write': last === undefined ? 'none' : commandText(last.operation),
    },
  });
};

/** Labels a message and colours it by the write that it carries. */
export const describeMessage = carrierDescriber<Relay>(copyPresentation, {
  relay: ({ drawn, operation }) => [
    'data',
    `RELAY ${commandText(operation)}${drawn === null ? '' : ` (${drawn})`}`,
  ],
});

/** Describes one side of a partition, which always remains available. */
export const describePart = (size: number, total: number) => ({
  text: size === total ? 'can read and write' : 'available, but diverges',
  brief: size === total ? 'available' : 'diverges',
  needsPartition: size < total,
  able: true,
});

const agreement = cite('Replica coordination: agreement');

/** Whether a lost message is never retransmitted, which is true of every relay. */
export const isLossFinal = ({ type }: WireMessage): boolean => type === 'relay';

/** Narrates an event, including the loss of a relay. */
export const narrate = narrator(rules, cite, {
  onRestart: ({ after }) => {
    const count = sendToAllNode.read(after)?.executed.length ?? 0;
    const text = `restarts with ${formatCount(count, 'write')} on disk and cannot recover any that it missed`;
    return { text, citation: agreement };
  },
  otherwise: (record) => {
    if (record.kind !== 'lost' || !isLossFinal(record.message.message)) return null;
    const { from, to } = record.message;
    const text = `a write relayed from ${from} to ${to} is lost and will not be retransmitted`;
    return { text, citation: agreement };
  },
});

/** The number of each peer's latest writes that `whyNot` examines. */
const RECENT_WRITES = 100;

/** Explains why a replica lacks writes that others have executed. */
export const whyNot = defineWhyNot(sendToAllNode.read, (replica, around) => {
  const own = new Set([...replica.executed].map(({ request }) => operationIdOf(request)));
  const missed = new Map<string, Executed>();
  for (const other of around.others) {
    const { executed } = sendToAllNode.read(around.stateOf(other)) ?? { executed: null };
    for (const done of executed?.slice(executed.length - RECENT_WRITES) ?? []) {
      const name = operationIdOf(done.request);
      if (!own.has(name)) missed.set(name, done);
    }
  }
  return [...missed.values()].map(({ first, operation }) =>
    explainWait(
      `Why does ${around.id} not have ${commandText(operation)}?`,
      `${first} executed the write and broadcast it once`,
      around.reach(first) === 'open'
        ? 'the message is in flight or was lost'
        : describeObstacles([first], around),
      'lost messages are not retransmitted',
    ),
  );
});
