/* Correct files without `types`, in the many ways that JavaScript allows. */

const IMPORTS = `import { assign, createMachine, setup, raise, enqueueActions, assertEvent, and, not } from 'xstate';
import { defineProtocol, done, found, failed, invariant, isInState, ms, sendInOrder, majorityOf } from 'quorate';`;

/** The files, each with the idioms that it uses. */
export const UNTYPED_FILES: readonly (readonly [idioms: string, source: string])[] = [
  [
    'message types in a constant object, and a context that is spread',
    `${IMPORTS}
const MSG = { PING: 'ping', PONG: 'pong' };
const INITIAL = { seen: {}, best: { n: 0 } };
const machine = createMachine({ context: ({ input }) => ({ ...INITIAL, node: input.node }), initial: 'a',
  states: { a: { entry: ({ context }) => context.node.broadcast({ type: MSG.PING, n: 1 }),
    on: { [MSG.PING]: { actions: ({ context, event }) => context.node.send(event.from, { type: MSG.PONG, n: event.n + context.best.n }) }, pong: { actions: assign({ last: ({ event }) => event.n }) } } } } });
export default defineProtocol({ id: 'a', machine,
  invariants: [invariant('x', (ns) => ns.every((n) => n.state.best.n >= 0 && n.state.role !== 'b'))] });
`,
  ],
  [
    'helpers, classes, parameters of actions, timers, and events from outside',
    `${IMPORTS}
const MODE = 'fast';
class Clock { constructor() { this.t = 0; } tick() { return ++this.t; } }
const ack = (n) => ({ type: 'ack', n });
const bump = ({ context }) => ({ round: (context.round ?? 0) + 1 });
const machine = setup({
  actions: { bump: assign(bump), tell: ({ context, event }, params) => {
      const m = { type: 'tell' }; m.extra = params.n; context.node.broadcast(m);
      const o = { a: 1 }; o.b = 2; let best = { n: 0 }; best = { n: 1, v: 2 };
      console.log(o.b, best.v, new Clock().t, Object.groupBy([], (x) => x), new Set().union(new Set())); } },
  guards: { isFast: () => MODE === 'slow', newer: ({ context, event }) => event.n > context.round },
}).createMachine({
  id: 'm', context: ({ input }) => ({ node: input.node, log: [], votes: new Set(), pending: null, role2: 'f', index: input.index }), initial: 'a',
  states: { a: { tags: ['x'], entry: [{ type: 'tell', params: { n: 1 } }, 'bump', raise({ type: 'go' })],
    on: { go: 'b', tell: { actions: ({ context, event }) => context.node.send(event.from, ack(event.extra)) }, ack: { guard: and(['newer', not('isFast')]), target: 'b' }, nack: 'a', ACQUIRE: { actions: assign({ who: ({ event }) => event.user }) } } },
    b: { entry: enqueueActions(({ context, enqueue, event }) => { if (event.type === 'xstate.init') return; enqueue.assign({ stamp: context.node.now }); enqueue('bump'); context.node.setTimer('tick', ms(5)); }),
      on: { tick: 'h', request: { actions: assign(({ context, event }) => { const { operation: { kind, key, value }, request } = event;
        switch (kind) { case 'put': return { ...context, log: [...context.log, { type: 'put', key, value }], pending: { request, value } };
        case 'get': context.node.reply(request, found(context.log.findLast((e) => e.key === key)?.value)); } return {}; }) } } },
    h: { type: 'history' }, z: { type: 'final' } } });
export default defineProtocol({ id: 'b', machine, durable: ['log', 'round', 'stateValue'], presentation: { fields: { term: 'round' } },
  invariants: [invariant('x', (ns) => ns.every(({ state }) => state.stamp !== 1 && state.self.id && state.votes.size < 9 && state.stateValue !== 'z'))] });
`,
  ],
  [
    'handlers with roles, forwarded messages and computed fields',
    `${IMPORTS}
function handle(node, m) { node.state.count = (node.state.count ?? 0) + 1; }
export default defineProtocol({ id: 'c', initialState({ id, peers }) { const next = {}; for (const p of peers) next[p] = 0; return { next, queue: [], leader: id === 'n1' }; },
  initial: 'follower', clients: { operations: ['lock(key)', 'put', 'get'] },
  start(node) { node.setTimer('tick', [ms(1), ms(9)]); },
  enter: { leader(node) { node.broadcast({ type: 'hi', hops: 0 }); } },
  inEveryState: { hi(node, { from, message }) { handle(node, message); node.broadcast({ ...message, via: node.id }); console.log(message.via, message.hops); } },
  states: { follower: { tick(node, { now }) { node.become('leader'); node.state[node.id] = now; } },
    leader: { request(node, { message: { operation, request } }) { if (operation.kind === 'lock(key)') node.state.queue.push(operation.key); try { JSON.parse(''); } catch (e) { console.log(e.message); } node.reply(request, done); } } },
  invariants: [invariant('x', (ns) => ns.every((n) => n.state.n1 !== 0 || n.state.count > 0))] });
`,
  ],
  [
    'a bare machine from an application',
    `import { createMachine, assign } from 'xstate';
export const machine = createMachine({ context: { count: 0, user: { name: 'a' } }, id: 'light', initial: 'green',
  states: { green: { on: { TIMER: { target: 'red', actions: { type: 'inc' } }, SET: { actions: assign({ count: ({ event }) => event.value }) } }, description: 'go', meta: { colour: 'green' } }, red: { after: { '500': { target: 'green' } } } } })
  .provide({ actions: { inc: assign({ count: ({ context }) => context.count + context.user.name.length }) } });
`,
  ],
  [
    'a namespace import',
    `import * as x from 'xstate'; import { defineProtocol } from 'quorate';
export default defineProtocol({ id: 'e', durable: ['n'], machine: x.createMachine({ context: ({ input }) => ({ node: input.node, n: 0 }), initial: 'a', states: { a: { entry: ({ context }) => context.node.broadcast({ type: 'p' }), on: { p: { actions: x.assign(({ context, event }) => ({ n: context.n + 1, who: event.from })) } } } } }) });
`,
  ],
  [
    'messages that a helper builds',
    `${IMPORTS}
const send = (type, body) => ({ context }) => context.node.broadcast({ type, ...body });
const machine = setup({ actions: { a: assign(({ event }) => ({ ...event.message })) } }).createMachine({
  context: ({ input: { node } }) => ({ node }), initial: 'a',
 states: { a: { entry: send('vote', { term: 1 }), on: { vote: { guard: ({ event }) => event.term > 0, actions: 'a' }, '*': { actions: ({ context, event }) => console.log(event.type === 'other', context.term) } } } } }).provide({});
export default defineProtocol({ id: 'f', machine });
`,
  ],
  [
    'annotations of its own, and names that are nearly equal',
    `${IMPORTS}
// Type names and plain annotations, but no types for the machine.
interface Entry { term: number; value: string }
enum Kind { A = 'a', B = 'b' }
const last = (log: Entry[]): number => log.at(-1)?.term ?? 0;
const machine = setup({ actions: { one: () => {} } }).createMachine({
  context: ({ input }) => ({ node: input.node, log: [] as Entry[], kind: Kind.A, acks: [], sent: 0, set: 1, timeout: 150 }), initial: 'a',
 states: { a: { entry: ['one', ({ context }) => { context.node.broadcast({ type: 'ping', last: last(context.log) }); context.node.broadcast({ type: 'phase1a' }); }], after: { 10: { actions: assign({ acks: {} }) } },
    on: { ping: { actions: ({ context, event }) => { if (!context.acks.n1) context.node.send(event.from, { type: 'pong' }); } }, phase1b: 'a', 'xstate.done.state.x': 'a' } } } });
export default defineProtocol({ id: 'g', machine });
`,
  ],
];
