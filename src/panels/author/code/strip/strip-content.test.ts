import { expect, it } from 'vitest';
import { loadSource } from '../../../../sandbox/protocol/register.ts';
import { Run } from '../../../../sim/run/run.ts';
import { codeMapOf } from '../../../editor/places/code-map.ts';
import { stepStripContentOf } from './strip-content.ts';

/** Returns the strip's content for each of n1's steps after its start, with a crash and a restart at the end. */
const contentsOf = async (source: string) => {
  const protocol = await loadSource(source);
  const script = [
    { atMicros: 100_000, intervention: { kind: 'kill', node: 'n1' } },
    { atMicros: 110_000, intervention: { kind: 'restart', node: 'n1' } },
  ];
  const scenario = { protocol: protocol.id, seed: 1, nodes: 2, clients: [], untilMicros: 1e6 };
  const run = Run.start(protocol, { ...scenario, script });
  run.advanceTo(110_000);
  return [...run.records]
    .filter((each) => each.node === 'n1' && each.atMicros > 0)
    .filter((each) => each.entry?.intervention.kind !== 'restart')
    .map((record) => stepStripContentOf(run, codeMapOf(protocol), record));
};

it('tells the steps of handlers, and what a restart has lost', async () => {
  const contents = await contentsOf(`import { defineProtocol } from 'quorate';
export default defineProtocol({
  id: 'mine',
  initial: 'waiting',
  initialState: () => ({ count: 0 }),
  start(node) { node.setTimer('tick', 1000); node.broadcast({ type: 'hello' }); },
  states: {
    waiting: { hello() {}, tick: [(node) => { node.state.count++; node.become('done'); }, { done: 'ticks' }] },
    done: {},
  },
});`);
  expect(contents.map(({ speech }) => speech)).toEqual([
    'n1’s timer “tick” fires. It goes from “waiting” to “done” and updates its variable “count”. count is now 1.',
    'n1 receives “hello” from n2. It ignores the message in “done”, because there is no handler for it.',
    'n1 crashes. It loses its memory and its timers.',
    'n1 begins again with only what is on its disk. It starts in “waiting”. count is now 0.',
  ]);
});

it('says that a mark only encloses a computed transition', async () => {
  const [first] = await contentsOf(`import { defineProtocol, setup } from 'quorate';
const machine = setup({}).createMachine({
  context: ({ input }) => ({ node: input.node }),
  initial: 'cold',
  states: { cold: { after: Object.fromEntries([[5, 'hot']]) }, hot: {} },
});
export default defineProtocol({ id: 'mine', machine });`);
  expect([first.results, first.caveat]).toEqual([
    ['goes from “cold” to “hot”'],
    expect.stringContaining('only encloses'),
  ]);
});

it('lists each guard once with its result, and the named actions, with their definitions', async () => {
  const source = `import { and } from 'xstate';
import { defineProtocol, setup } from 'quorate';
const machine = setup({
  guards: { no: () => 1 > 2, yes: () => 1 < 2 },
  actions: { work: () => {} },
}).createMachine({
  context: ({ input }) => ({ node: input.node }),
  after: { 5: [{ guard: and(['no', 'yes']) }, { guard: 'no' }, { guard: 'yes', actions: 'work' }] },
});
export default defineProtocol({ id: 'mine', machine });`;
  const [{ actions, guards }] = await contentsOf(source);
  const textOf = ({ range }) => source.slice(range.from, range.to);
  expect(guards.map((guard) => [guard.holds, guard.condition, textOf(guard)])).toEqual([
    [false, '1 > 2', 'no: () => 1 > 2'],
    [true, '1 < 2', 'yes: () => 1 < 2'],
  ]);
  expect(actions.map(textOf)).toEqual(['work: () => {}']);
});
