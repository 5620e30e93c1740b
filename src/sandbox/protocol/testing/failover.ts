/** A primary/backup store in plain XState, with `assign` and `assertEvent`. A partition violates its invariant. */
export const FAILOVER = `// Every server runs this machine. Press Partition to break it.
import { assertEvent, assign, createMachine } from 'xstate';
import { defineProtocol, done, found, invariant, isInState,
  type MachineTypes } from 'quorate';

type State = { values: Record<string, string> };
type Message = { type: 'copy'; values: State['values'] };

const machine = createMachine({
  types: {} as MachineTypes<{ state: State; message: Message }>,
  context: ({ input }) => ({ node: input.node, values: {} }),
  initial: 'backup',
  states: {
    backup: {
      after: { silence: 'primary' },
      on: { request: { actions: 'redirect' } },
    },
    primary: {
      entry: 'sendCopy',
      after: { 50: { target: 'primary', reenter: true } },
      on: { request: { actions: ['serve', 'sendCopy'] } },
    },
  },
  on: { copy: { target: '.backup', actions: 'adopt' } },
}, {
  delays: {
    // n1 waits 100 ms, n2 200 ms, and so on.
    silence: ({ context: { node } }) =>
      100 * Number(node.id.slice(1)),
  },
  actions: {
    sendCopy: ({ context: { node, values } }) =>
      node.broadcast({ type: 'copy', values }),
    adopt: assign(({ event }) => {
      assertEvent(event, 'copy');
      return { values: event.values };
    }),
    redirect: ({ context: { node }, event }) => {
      assertEvent(event, 'request');
      node.redirect(event.request, node.peers);
    },
    serve: assign(({ context: { node, values }, event }) => {
      assertEvent(event, 'request');
      const { operation: op, request } = event;
      const isRead = op.kind === 'get';
      node.reply(request, isRead ? found(values[op.key]) : done);
      if (op.kind !== 'put') return {};
      return { values: { ...values, [op.key]: op.value } };
    }),
  },
});

export default defineProtocol<typeof machine>({
  id: 'my-protocol',
  title: 'My protocol',
  machine,
  durable: ['values'],
  replicas: { fields: ['values'] },
  invariants: [
    invariant('at-most-one-primary', (nodes) => {
      const primaries = nodes.filter(
        ({ state, up }) => up && isInState(state, 'primary'));
      return primaries.length <= 1;
    }, {
      label: 'Two primaries',
      explain: () => 'Both accept writes, so their values can diverge.',
    }),
  ],
});
`;
