import {
  awaitQuorum,
  defineWhyNot,
  describeMissing,
  explainClientWait,
  formatCount,
  formatPreview,
  inNodeOrder,
  messageDescriber,
  nodeDescription,
  type Protocol,
} from '../../../kit/internal.ts';
import { formatInput } from '../algorithm/programs.ts';
import { progressOf } from '../algorithm/queries.ts';
import { calmNode } from '../algorithm/server.ts';
import type { Message } from '../algorithm/state.ts';

/** Describes a server for the stage and the inspector. */
export const describeNode: Protocol['describeNode'] = (state) => {
  const server = calmNode.of(state);
  const { inputs, queries, received, self } = server;
  const origins = inNodeOrder([self.id, ...self.peers]);
  return nodeDescription({
    role: queries.size > 0 ? 'Waiting' : 'Server',
    ...(queries.size > 0 && { tone: 'active' }),
    belief: `has ${formatCount(inputs.length, 'input')}`,
    // Equal totals can hide different inputs, so they are counted by origin.
    value: `inputs [${origins.map((id) => received[id] ?? 0).join()}]`,
    replica: inNodeOrder(Object.keys(received)).map((id) => [
      `inputs from ${id}`,
      `${received[id]}`,
    ]),
    quorums: [...queries.values()].map((query) => progressOf(server, query)),
    fields: { inputs: inputs.length, 'clients waiting': [...queries.keys()].join(', ') || 'none' },
  });
};

const labelMessage = messageDescriber<Message>({
  inputs: ({ inputs }) => ['data', formatPreview(inputs.map(formatInput), 2)],
  inputsAck: ({ count }) => ['acknowledgement', `ACK ${count}`],
  barrier: () => ['vote', 'BARRIER'],
  barrierAck: ({ count }) => ['acknowledgement', `COUNT ${count}`],
});

/** Describes a message. Acknowledgements of inputs are routine. */
export const describeMessage: Protocol['describeMessage'] = (message) => ({
  ...labelMessage(message),
  isRoutine: message.type === 'inputsAck',
});

/** Only barriers need every server. */
export const describePart: Protocol['describePart'] = (size, total) => {
  if (size === 0) return { text: 'has no running server', brief: 'down', able: false };
  return size === total
    ? { text: 'can answer all queries', brief: 'all queries', able: true }
    : { text: 'has only part of the input', brief: 'partial view', able: 'partly' };
};

/** Explains whose inputs each query is waiting for. */
export const whyNot = defineWhyNot(calmNode.read, (server, around) =>
  [...server.queries].map(([client, query]) => ({
    ...explainClientWait(
      client,
      `Why has ${around.id} not answered ${client}?`,
      'a missing input could change the answer',
      describeMissing(`the ${query.waitsFor}`, progressOf(server, query), around),
    ),
    ...awaitQuorum(`inputs to ${client}’s query`, progressOf(server, query), around),
  })),
);
