import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { findIgnoredKeys } from '../../kit/diagnosis/ignored-keys.ts';
import { findUnknownMembers } from '../../kit/diagnosis/members.ts';
import { listCodeNotices } from '../../kit/diagnosis/trial.ts';
import { setup } from '../../kit/index.ts';
import { loadProtocol, protocols } from '../../protocols/index.ts';
import { loadSource } from '../../sandbox/protocol/register.ts';
import { pick, split } from '../../sim/data/random.ts';
import { Run } from '../../sim/run/run.ts';
import { quorateCommand } from '../main.ts';
import { EXAMPLES, exampleTemplate } from '../new/template.ts';
import { temporaryFolder } from '../testing/temporary-folder.ts';
import { compileProtocols } from './compile.ts';
import { evaluateBundle } from './evaluate.ts';

// Test files share the registry.
const builtInCount = protocols.length;
afterEach(() => void (protocols as unknown[]).splice(builtInCount));

/** Every server becomes a leader after 100 ms. `waiting` is line 7, `options` line 14 and `top` line 16. */
const sourceOf = ({ options = '', top = '', waiting = '' }): string =>
  `import { assign, defineProtocol, done, holdsUnder, invariant, isInState, matchesState, setup } from 'quorate';
  const machine = setup({ guards: { isFirst: () => true }, actions: { act: () => {} } }).createMachine({
    context: ({ input }) => ({ node: input.node, count: 0 }), // onEntry: 'a comment'
    initial: 'waiting',
    states: {
      waiting: { after: { 100: 'leader' },
        ${waiting}
      },
      leader: { initial: 'idle', states: { idle: { entry: assign({ since: 1 }) } } },
    },
  });
  export default defineProtocol({
    id: 'mine', machine, stories: '# start: Start (ends 1 s)\\nwith nodes 3, clients 1\\n10 ms c1 put x=1',
    ${options}
  });
  ${top}`.replace("id: 'mine',", "id: 'mine', clients: { operations: ['put'] },");

const fileOf = (source: string): string => join(temporaryFolder({ 'mine.js': source }), 'mine.js');

const run = async (line: string, source: string) => {
  const out: string[] = [];
  const write = (text: string): void => void out.push(text);
  const args = [...line.split(' '), '--protocol', fileOf(source)];
  const status = await quorateCommand(args, { write, writeError: write });
  return { status, out: out.join('') };
};

/** Returns the first mistake that the page's sandbox finds, while loading or in the story. */
const mistakeInSandbox = async (source: string) => {
  try {
    const protocol = await loadSource(source);
    if (protocol.mistakes) return protocol.mistakes[0];
    Run.start(protocol, protocol.scenarios[0].scenario).advanceTo(1_000_000);
    return null;
  } catch (error) {
    return error;
  }
};

const expectError = async (source: string, line: number, text: RegExp): Promise<void> => {
  const found = await mistakeInSandbox(source);
  expect.soft([found?.location?.line, found?.message]).toEqual([line, expect.stringMatching(text)]);
  const { out, status } = await run('sim mine/start', source);
  expect(out).toMatch(text);
  expect(out).toMatch(new RegExp(`mine\\.js:${line}\\b`));
  expect(status).toBe(2);
};

describe('a mistake in a machine', () => {
  it.each([
    ["always: { in: 'leader', target: 'leader' }", /"in".*stateIn/],
    ["on: { ping: { action: 'act' } }", /"action".*Use "actions"/],
    ["on: { ping: { target: 'waiting', internal: false } }", /"internal".*"reenter"/],
    ["on: { ping: { taget: 'leader' } }", /"taget".*Use "target"/],
    ["onEntry: 'act'", /The state "waiting" has "onEntry", which XState 5 ignores. Use "entry"./],
    ["onExit: 'act'", /Use "exit"/],
    ["activities: ['act']", /"activities"/],
    ['predictableActionArguments: true', /Remove it/],
    ['context: { count: 1 }', /top of the machine/],
    ["entry: { type: 'act', count: 1 }", /an action with "count".*"params"/],
    ["always: { guard: { type: 'isFirst', least: 2 }, target: 'leader' }", /a guard with "least"/],
    ["type: 'finale'", /Did you mean "final"/],
    ["on: [{ event: 'ping', target: 'leader' }]", /a list as "on"/],
    ["on: { 'vote*': 'leader' }", /"vote\*", which matches nothing/],
    ["on: { '': 'leader' }", /XState 4. Use "always"/],
    ["on: { ping: 'laeder' }", /The state "waiting" .* state "laeder". Did you mean "leader"/],
    ["on: { ping: 'idle' }", /unknown state "idle".*"#id"/],
    ['states: { inner: {} }', /The state "waiting" has states.*initial: 'inner'/],
    ["initial: 'iner', states: { inner: {} }", /Did you mean "inner"/],
    ["entry: 'akt'", /Unknown action "akt". Did you mean "act"/],
    ['invoke: { src: async () => {} }', /cannot (use invoke|be async).*"after"/],
    ['on: { request: { guard: ({ event }) => event.a.b } }', /\d\): TypeError/],
    [
      "entry: ({ context: { node } }) => node.send('n9', 'TOKEN')",
      /second argument.*"TOKEN".*with a type/s,
    ],
    ["entry: ({ context: { node } }) => node.send({ type: 'a' }, 'n2')", /first.*the recipient/s],
    [
      "entry: ({ context: { node } }) => node.broadcast('TOKEN')",
      /node.broadcast.*must be a message/s,
    ],
    ["entry: ({ context: { node } }) => node.send(node.id, { type: 'a' })", /to itself/],
    [
      'on: { request: { actions: ({ context, event }) => context.node.reply(event, done) } }',
      /event.request/,
    ],
  ])('is an error at its line: %s', (waiting, text) => expectError(sourceOf({ waiting }), 7, text));

  it('includes a misspelt handler, of which the page warns', async () => {
    const source = sourceOf({
      waiting:
        "entry: ({ context }) => context.node.broadcast({ type: 'TOKEN' }), on: { token: {} }",
    });
    const problem = /No state handles the message "TOKEN".*handler "token"/;
    expect(listCodeNotices(await loadSource(source))[0]).toMatch(problem);
    const { out, status } = await run('sim mine/start', source);
    expect([status, out]).toEqual([2, expect.stringMatching(/mine\.js:7:\n.*"TOKEN"/)]);
  });

  it('includes cond', () => {
    // Tests get XState's development build, which would refuse the key while it creates the machine.
    const machine = setup({}).createMachine({
      initial: 'a',
      states: { a: { always: { target: 'a' } } },
    });
    machine.root.states.a.config.always.cond = 'isFirst';
    expect(findIgnoredKeys(machine)).toEqual([
      {
        message: 'The state "a" has a transition with "cond", which XState 5 ignores. Use "guard".',
        keys: ['a', 'cond'],
      },
    ]);
  });

  it('is not found in the keys of XState 5', async () => {
    const waiting = `entry: { type: 'act', params: {} }, tags: 'a', meta: { cond: 1 }, description: 'Waits.',
      on: { '*': { actions: 'act' }, 'vote.*': { guard: 'isFirst', target: 'leader', reenter: true } }`;
    expect((await run('sim mine/start', sourceOf({ waiting }))).status).toBe(0);
  });

  it.each([
    'story mine/start',
    'test',
    'hunt mine/start --for any',
    'explore mine/start',
    'what-if mine',
  ])('is refused by %s', async (line) => {
    const result = await run(line, sourceOf({ waiting: "onEntry: 'act'" }));
    expect(result).toEqual({ status: 2, out: expect.stringMatching(/:7:\n.*"onEntry"/) });
  });

  it('leaves a protocol that the page can run, with a notice', async () => {
    const { code } = await compileProtocols([fileOf(sourceOf({ waiting: "onEntry: 'act'" }))]);
    const [protocol] = evaluateBundle(code);
    Run.start(protocol, protocol.scenarios[0].scenario).advanceTo(1_000_000);
    expect(listCodeNotices(protocol)[0]).toMatch(/^Error: .*"onEntry"/);
  });
});

it.each([
  "send(node.peers[0], { type: 'request' })",
  "sendAll(node.peers, { type: 'reply' })",
  "broadcast({ type: 'request' })",
])('a reserved type of message is an error at its line: %s', (call) =>
  expectError(
    sourceOf({ waiting: `entry: ({ context: { node } }) => node.${call}` }),
    7,
    /is reserved for clients/,
  ),
);

describe('a mistake in a definition', () => {
  it.each([
    ['invariant: []', /Unknown member "invariant". Did you mean "invariants"/],
    ['operations: []', /Did you mean "clients.operations"/],
    ['persistent: []', /Unknown member "persistent". Remove it/],
    ...[
      'nodes: 2',
      'servers: 2',
      'size: 2',
      'node: 2',
      'cluster: { servers: 2 }',
      'cluster: { sizes: [2] }',
    ].map((options) => [options, /To set the number of servers, write cluster: \{ size: 5 \}/]),
    [
      'node: machine',
      /"node" must be the result of defineNode. Give an XState machine as "machine"/,
    ],
    ['machines: []', /Unknown member "machines". Remove it/],
    ['replicas: { field: [] }', /"replicas.field". Did you mean "fields"/],
    ['cluster: { sizes: { choices: [3], minimun: 3, maximum: 3 } }', /Did you mean "minimum"/],
    ["invariants: [invariant('a', () => true, { lable: 'A' })]", /Did you mean "label"/],
    ["phases: { stops: { vote: { txt: () => '' } } }", /"phases.stops.vote.txt".*"text"/],
    ["durable: ['cuont']", /In durable: Unknown field "cuont". Did you mean "count"/],
    ["durable: { count: 'allways' }", /Did you mean "always"/],
    ["replicas: { fields: ['value'] }", /In replicas.fields: Unknown field "value"/],
    ["guarantees: [holdsUnder('no-lost-write', [])]", /Did you mean "no-lost-writes"/],
    ["guarantees: [holdsUnder('linearizable', ['restart'])]", /Did you mean "restarts"/],
  ])('is an error at its line: %s', (options, text) =>
    expectError(sourceOf({ options }), 14, text),
  );

  it.each([1, 2, 3, 4, 5, 6, 7, 8, 9])('is found in an example, with seed %i', async (seed) => {
    const source = exampleTemplate(pick(split(seed, 1), EXAMPLES), 'mine');
    const members = source.slice(source.indexOf('export default')).matchAll(/^ {2}(\w{4,}):/gm);
    const [text, name] = pick(split(seed, 2), [...members]);
    const index = source.indexOf(`\n${text}`, source.indexOf('export default')) + 3;
    const damaged = source.slice(0, index) + name[0] + source.slice(index);
    const file = join(temporaryFolder({ 'mine.ts': damaged }), 'mine.ts');
    const out: string[] = [];
    const write = (each: string): void => void out.push(each);
    expect(await quorateCommand(['test', file], { write, writeError: write })).toBe(2);
    expect(out.join('')).toContain(`mine.ts:${source.slice(0, index).split('\n').length}:`);
    expect(out.join('')).toContain(`Did you mean "${name}"?`);
  });

  it('is not found in the nested members of any built-in protocol', {
    timeout: 300_000,
  }, async () => {
    for (const { id } of protocols.slice(0, builtInCount)) {
      const protocol = await loadProtocol(id);
      const phases =
        typeof protocol.phases === 'function' ? await protocol.phases() : protocol.phases;
      const nested = findUnknownMembers({ ...protocol, phases }, 'defineProtocol').filter(
        ({ keys }) => keys.length > 2,
      );
      expect.soft(nested, id).toEqual([]);
    }
  });
});

describe('a mistake in a property', () => {
  const withTest = (test: string, top = ''): string =>
    sourceOf({
      top,
      options: `invariants: [invariant('one', (nodes) => nodes.filter((n) => ${test}).length <= 1)]`,
    });

  it.each([
    ["n.state.matches('leader')", /no field "matches".*isInState/],
    ["n.state.value === 'leader'", /no field "value".*isInState/],
    ['n.context.count > 0', /no "context".*state\.count/],
    ['n.count > 0', /Read state\.count/],
    ['n.state.cuont > 0', /Did you mean "count"/],
    ['n.state.count.a.b', /TypeError/],
    ["isInState(n.state, 'laeder')", /Unknown state "laeder". Did you mean "leader"/],
    ["isInState(n, 'leader')", /isInState\(state/],
    ["n.state.role === 'idel'", /Did you mean "idle"/],
    ["n.state.role === 'leader'", /never true.*isInState\(state, 'leader'\)/],
    ["['leader'].includes(n.state.role)", /never true.*isInState\(state, 'leader'\)/],
    ["n.state.stateValue === 'leader'", /never true/],
    ["matchesState('idle', n.state.stateValue)", /whole path/],
  ])('is an error at its line: %s', (test, text) => expectError(withTest(test), 14, text));

  it('is found in a helper', () =>
    expectError(
      withTest('leads(n)', "function leads({ state }) { return state.role === 'laeder'; }"),
      16,
      /Did you mean "leader"/,
    ));

  it.each([
    ["invariants: [invariant('one', (nodes) => { nodes.length > 0; })]", /true or false/],
    [
      "monitors: [{ id: 'mine/one', kind: 'always', title: 'One', watch: () => (record) => record.a.b }]",
      /“One” could not be checked.*:14\)/,
    ],
  ])('stops the run: %s', async (options, text) => {
    expect(await run('sim mine/start', sourceOf({ options }))).toEqual({
      status: 2,
      out: expect.stringMatching(text),
    });
  });

  it.each([
    ['test --seeds 0', 1],
    ['hunt mine/start --seeds 1 --workers 1 --for mine/one', 2],
    ['explore mine/start', 2],
  ])('fails %s', async (line, status) => {
    expect(await run(line, withTest("n.state.role === 'leader'"))).toEqual({
      status,
      out: expect.stringMatching(/“One” could not be checked/),
    });
  });

  it('is never a verdict', async () => {
    const { out } = await run('sim mine/start --json', withTest("n.state.role === 'leader'"));
    const { verdicts } = JSON.parse(out.split('\n').find((line) => line.startsWith('{')));
    expect(verdicts[0]).toMatchObject({ id: 'mine/one', holds: null });
  });

  it.each([
    "isInState(n.state, 'leader')",
    "n.state.role === 'idle'",
    "matchesState('leader.idle', n.state.stateValue)",
    'n.state.since !== undefined',
    "JSON.stringify(n).includes('idle')",
  ])('is not found in %s, which finds the violation', async (test) => {
    expect(await mistakeInSandbox(withTest(test))).toBeNull();
    expect(await run('sim mine/start', withTest(test))).toEqual({
      status: 1,
      out: expect.stringContaining('"one" is violated'),
    });
  });
});
