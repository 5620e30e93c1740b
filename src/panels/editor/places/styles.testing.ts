/* Protocol files in many styles. Each has timers and messages, so that a run without clients visits its parts. */

const IMPORTS = `import { and, assign, createMachine, enqueueActions, not, or, raise, setup, stateIn } from 'xstate';
import { anyMessage, defineNode, defineProtocol, quorum, update, when } from 'quorate';
`;
const CONTEXT = 'context: ({ input }) => ({ node: input.node, n: 0, votes: [] })';
const PING = "({ context }) => context.node.broadcast({ type: 'ping' })";
const COUNT = 'assign({ n: ({ context }) => context.n + 1 })';
const EXPORT = "export default defineProtocol({ id: 'styled', machine });";

/** Files that a user might well write. Every mark in them must be exact. */
export const ORDINARY_STYLE_FILES: Readonly<Record<string, string>> = {
  'quoted keys and string targets': `${IMPORTS}
const machine = createMachine({ ${CONTEXT}, "initial": "is idle", 'states': {
  "is idle": { 'after': { '90': 'busy', 1e3: 'busy' }, on: { "ping": "busy" } },
  'busy': { "entry": ${PING}, after: { 0x40: "is idle" } },
} });
${EXPORT}`,
  'type assertions': `${IMPORTS}
type Step = { target?: string; guard?: string };
const toBusy = { target: 'busy', guard: 'small' } as const satisfies Step;
const idle = <const>{ after: { 70: [toBusy, 'busy'] } };
const states: Record<string, object> = { idle: idle!, busy: ({ entry: ${PING}, after: { 50: { target: 'idle', actions: ${COUNT} } } }) };
const machine = setup({ guards: { small: ({ context }): boolean => context.n < 3 } })
  .createMachine({ ${CONTEXT}, initial: 'idle', states: states as never });
export default defineProtocol<typeof machine>({ id: 'styled', machine: machine as typeof machine });`,
  'lists of transitions, wildcards and comments': `${IMPORTS}
const machine = createMachine({ ${CONTEXT}, initial: 'a',
  on: { 'net.*': [/* odd */ { guard: ({ context }) => context.n % 2 === 1 }, // even
    { guard: or([({ context }) => context.n > 4, stateIn('b')]), actions: ${COUNT} },], '*': { guard: () => false } },
  states: {
    a: { after: { 60 /* ms */: { target: 'b', actions: ({ context }) => context.node.broadcast({ type: 'net.up' }) } } },
    // always: 'a',
    b: { exit: [${COUNT}, ${PING}], after: { 45: 'a' }, on: { ping: undefined } },
  } });
${EXPORT}`,
  'nested, parallel, final and history states': `${IMPORTS}
const machine = createMachine({ ${CONTEXT}, type: 'parallel', entry: ${COUNT}, states: {
  on: { initial: 'always', states: {
    always: { initial: { target: 'guard', actions: ${COUNT} }, onDone: 'states',
      states: { guard: { after: { 40: 'end' } }, end: { type: 'final' }, last: { type: 'history' } } },
    states: { always: { guard: ({ context }) => context.n > 5, target: 'always' }, on: { ping: 'always.last' } } } },
  clock: { after: { 110: { target: 'clock', reenter: true, actions: ${PING} } } },
} });
${EXPORT}`,
  'Windows line ends and astral characters': `${IMPORTS}// 👑 is the leader, and 𝒬 a quorum.
const machine = createMachine({ ${CONTEXT}, initial: '😴', description: '🗳️🗳️',
  states: {
    '😴': { description: '👑', after: { 80: '👑' } },
    '👑': { entry: ${PING}, on: { ping: { description: 'é𝒬', target: '😴' } }, after: { 200: '😴' } },
  } });
${EXPORT}`.replaceAll('\n', '\r\n'),
  'names from enums and constants': `${IMPORTS}
enum Role { Idle = 'idle', Busy = 'busy' }
const EVENTS = Object.freeze({ ping: 'ping' });
const TICK = 35;
let SLOW = 120;
const machine = createMachine({ ${CONTEXT}, initial: Role.Idle, states: {
  [Role.Idle]: { after: { [2 * TICK]: Role.Busy } },
  [Role.Busy]: { entry: ({ context }) => context.node.broadcast({ type: EVENTS.ping }),
    on: { [EVENTS.ping]: Role.Idle, [\`pong\`]: Role.Idle }, after: { [SLOW]: Role.Idle, 500: Role.Idle } },
} });
${EXPORT}`,
  'setup, extend and provide': `${IMPORTS}
const guards = { small: ({ context }) => context.n < 2, never() { return false; } };
const base = setup({ guards, actions: { count: ${COUNT}, ping: () => {} } })
  .extend({ guards: { ready: and(['small', not('never')]), above: ({ context }, { n }) => context.n > n } });
const idle = base.createStateConfig({ after: { 60: [{ guard: 'ready', target: 'busy' },
  { guard: { type: 'above', params: { n: 6 } } }, { target: 'busy', actions: { type: 'count' } }] } });
const machine = base.createMachine({ ${CONTEXT}, initial: 'idle', states: { idle, busy: { entry: ['count', 'ping'], after: { 20: 'idle' } } } })
  .provide({ actions: { ping: ${PING} }, guards: { small: ({ context }) => context.n < 3 } });
${EXPORT}`,
  'functions that build states': `${IMPORTS}
const LOUD = true;
const common = { ping: { actions: ${COUNT} } };
const withCommon = (on: object) => ({ ...common, ...on });
function waiting(millis: number, next: string, extra: object) {
  const timeout = { target: next, guard: ({ context }) => context.n !== 2 };
  return { after: { [millis]: [timeout, { target: next }] }, on: withCommon(extra), ...(LOUD && { entry: ${PING} }) };
}
const machine = createMachine({ ${CONTEXT}, initial: 'a', states: { a: waiting(70, 'b', {}), b: waiting(90, 'a', { ping: 'a' }) } });
console.log(machine.id, Object.keys(common));
${EXPORT}`,
  'only a machine, with renamed imports and no semicolons': `import * as x from 'xstate'
import { update as change, when as on } from 'quorate'
const unused = x.createMachine({ initial: 'a', states: { a: { after: { 60: 'a' } } } })
export default x.setup({ actions: { count: change(my => { my.n++ }) } }).createMachine({
  ${CONTEXT},
  initial: 'a',
  states: { a: { entry: ${PING}, after: { 60: { target: 'a', reenter: true } },
    on: { ping: { guard: x.and([on('ping', my => my.n < 4), () => true]), actions: 'count' } } } }
})`,
  'handlers in a node of their own': `${IMPORTS}
function onPing(node) { node.state.n += 1; }
const shared = { pong() {} };
const node = defineNode({ id: 'styled', initialState: () => ({ n: 0 }),
  start: (node) => node.setTimer('tick', 50_000),
  enter: { busy(node) { node.broadcast({ type: 'ping' }); } },
  inEveryState: { ...shared, ping: onPing },
  states: {
    idle: { tick: [(node) => { node.setTimer('tick', 80_000); node.become('busy'); }, { busy: 'tick' }] },
    busy: { ping(node, { from }) { node.send(from, { type: 'pong' }); node.send(from, { type: 'other' }); },
      tick: [function (node) { node.setTimer('tick', 50_000); node.become('idle'); }, { idle: 'tick' }] },
  } });
export const protocol = defineProtocol({ id: 'styled', node });`,
  'code in a Markdown fence': `Here's the \`machine\`:

\`\`\`ts
${IMPORTS}const machine = createMachine({ ${CONTEXT}, initial: 'a', states: { a: { after: { 60: 'b' } }, b: { after: { 60: 'a' } } } });
${EXPORT}
\`\`\`
`,
};

/** Files that hide some of their parts from a reader who does not run them. No mark in them may be wrong. */
export const OBSCURE_STYLE_FILES: Readonly<Record<string, string>> = {
  'a parameter that hides a constant': `${IMPORTS}
const rest = { after: { 10: 'a' } };
const build = ({ rest }, pause = 50) => createMachine({ ${CONTEXT}, initial: 'a', states: { a: { after: { [pause]: 'rest', [pause + 1]: 'a' } }, rest } });
const machine = build({ rest: { after: { 30: 'a' } } });
${EXPORT}`,
  'generated states': `${IMPORTS}
const ring = ['x', 'y'].reduce((all, name, index, names) => ({ ...all, [name]: { after: { 70: names[1 - index] } } }), {});
const machine = createMachine({ ${CONTEXT}, initial: 'x', states: { x: { after: { 70: 'x' } }, ...ring } });
${EXPORT}`,
  'changed constants': `${IMPORTS}
const choices = [{ target: 'x' }, { target: 'y' }];
choices.reverse();
const y = { after: { 40: 'y' } };
const all = { y };
for (const state of Object.values(all)) state.after[40] = 'x';
const machine = createMachine({ ${CONTEXT}, initial: 'x', states: { x: { after: { 50: choices } }, y } });
${EXPORT}`,
  'unknown spreads and conditions': `${IMPORTS}
const more = JSON.parse('[{ "guard": "no", "target": "x" }]');
const pick = (flag) => { if (flag) return { after: { 30: 'x' } }; return { after: { 30: 'y' } }; };
const machine = setup({ guards: { no: () => true, ...Object.fromEntries([['no', () => false]]) } }).createMachine({ ${CONTEXT}, initial: 'x',
  states: { x: { after: { 60: [...more, { target: 'y' }] } }, y: pick(true), ...(more.length > 0 ? { y: { after: { 30: 'z' } } } : {}), z: pick(true) } });
${EXPORT}`,
  'a function with the name of a library’s': `${IMPORTS}
const library = { createMachine: (config) => createMachine({ ...config, states: JSON.parse('{ "x": { "after": { "50": "y" } }, "y": { "after": { "50": "x" } } }') }) };
const machine = library.createMachine({ ${CONTEXT}, initial: 'x', states: { x: { after: { 50: 'y' } }, y: { after: { 50: 'x' } } } });
${EXPORT}`,
};
