import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { ignoredKeyWarnings } from '../../kit/diagnosis/ignored-keys.ts';
import { protocols } from '../../protocols/index.ts';
import { statechartOf } from '../../sim/machine/statechart.ts';
import { quorateCommand } from '../main.ts';
import { temporaryFolder } from '../testing/temporary-folder.ts';
import { loadCustomProtocols } from './load.ts';

// Test files share the registry.
const builtInCount = protocols.length;
afterEach(() => void (protocols as unknown[]).splice(builtInCount));

const fileWith = (waiting: string): string => {
  const source = `import { defineProtocol, setup } from 'quorate';
    const machine = setup({ guards: { isFirst: () => true }, actions: { act: () => {} } }).createMachine({
      predictableActionArguments: true,
      context: ({ input }) => ({ node: input.node }),
      initial: 'waiting',
      states: { waiting: { ${waiting} }, leader: {} },
    });
    export default defineProtocol({ id: 'mine', machine, stories: '# start: Start (ends 1 s)\\nwith nodes 3' });`;
  return join(temporaryFolder({ 'mine.js': source }), 'mine.js');
};

const warningsFor = async (waiting: string) =>
  (await loadCustomProtocols([fileWith(waiting)])).protocols.flatMap(ignoredKeyWarnings);

it.each([
  ["always: { in: 'leader', target: 'leader' }", /"in".*stateIn/],
  ["on: { ping: { action: 'act' } }", /"action".*Use "actions"/],
  ["on: { ping: { target: 'waiting', internal: false } }", /"internal".*"reenter"/],
  ["on: { ping: { taget: 'leader' } }", /"taget".*Use "target"/],
  ["onEntry: 'act'", /^The state "waiting" has "onEntry", which XState 5 ignores. Use "entry".$/],
  ["onExit: 'act'", /Use "exit"/],
  ["activities: ['act']", /"activities"/],
  ["after: [{ delay: 500, target: 'leader' }]", /a list as "after".*after: \{ 100/],
  ["on: [{ event: 'ping', target: 'leader' }]", /a list as "on"/],
  ["on: { 'vote*': 'leader' }", /"vote\*", which matches nothing/],
])('warns about %s, and still loads', async (waiting, warning) => {
  expect(await warningsFor(waiting)).toEqual([expect.stringMatching(warning)]);
});

it('warns about cond', async () => {
  // Tests get XState's development build, which would refuse the key while it creates the machine.
  const [protocol] = (await loadCustomProtocols([fileWith("always: { target: 'leader' }")]))
    .protocols;
  statechartOf(protocol.machine).root.states.waiting.config.always.cond = 'isFirst';
  expect(ignoredKeyWarnings(protocol)).toEqual([
    'The state "waiting" has a transition with "cond", which XState 5 ignores. Use "guard".',
  ]);
});

it('has no warning about the keys of XState 5', async () => {
  const waiting = `entry: 'act', tags: 'a', meta: { cond: 1 }, description: 'Waits.',
    on: { '*': { actions: 'act' }, 'vote.*': { guard: 'isFirst', target: 'leader', reenter: true } },
    after: { 100: 'leader' }`;
  expect(await warningsFor(waiting)).toEqual([]);
});

it.each([
  ['sim', 'mine/start', '--protocol'],
  ['story', 'mine/start', '--protocol'],
  ['test', '--seeds', '0'],
])('warns once in %s, which still succeeds', async (...args) => {
  const errors: string[] = [];
  const terminal = { write: () => {}, writeError: (text: string) => void errors.push(text) };
  expect(await quorateCommand([...args, fileWith("onEntry: 'act'")], terminal)).toBe(0);
  expect(errors.join('').match(/Warning: .*"onEntry"/g)).toHaveLength(1);
});
