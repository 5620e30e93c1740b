import { describe, expect, it } from 'vitest';
import { listCodeNotices } from '../../kit/diagnosis/trial.ts';
import { blankLab } from '../../labs/blank.ts';
import { loadSource } from '../../sandbox/protocol/register.ts';
import { machineFile } from '../../sandbox/protocol/testing/machine-file.ts';
import { draw, randomBelow } from '../../sim/data/random.ts';
import { CONSOLE_NOTE } from '../../sim/machine/console-notes.ts';
import { failureOf, LOADERS, loadNatively, play, statesOf } from './testing/both-ways.ts';

const [TOP, ACTION, MEMBERS] = [3, 7, 10];

describe.each(LOADERS)('ordinary JavaScript in %s', (_, load) => {
  const evaluate = async (expression: string, top = '', seed = 1) => {
    const file = machineFile({ top, action: `node.state.count = ${expression};` });
    return statesOf(play(await load(file), seed)).map(({ count }) => count);
  };

  it('reads the server’s clock in milliseconds, in UTC', async () => {
    const [values] =
      await evaluate(`[Date.now(), performance.now(), node.now, +new Date(), globalThis.Date.now(),
      new Date().getHours(), String(new Date(0)), +new Date(1970, 0, 2), Date.parse('1970-01-01T00:00:01'), new Date() instanceof Date]`);
    const date = 'Thu Jan 01 1970 00:00:00 GMT+0000';
    expect(values).toEqual([300, 300, 300_000, 300, 300, 0, date, 86_400_000, 1_000, true]);
  });

  it('draws fractions that depend only on the seed and the server', async () => {
    const draws = (seed: number) =>
      evaluate(
        '[Math.random(), random(), globalThis.Math.random()]',
        'const { random } = Math;',
        seed,
      );
    const [first, again, other] = [await draws(1), await draws(1), await draws(2)];
    expect(again).toEqual(first);
    const all = [first, other].flat(2);
    expect(new Set(all).size).toBe(18);
    expect(all.every((each) => each >= 0 && each < 1)).toBe(true);
  });

  it('has chance in the initial context and in a delay', async () => {
    const file = `import { createMachine } from 'xstate';
      export default createMachine({
        context: () => ({ id: crypto.randomUUID(), at: Date.now() }),
        initial: 'follower',
        states: { follower: { after: { timeout: 'leader' } }, leader: {} },
      }, { delays: { timeout: () => 150 + Math.random() * 150 } });`;
    const states = statesOf(play(await load(file)));
    expect(states).toMatchObject(Array(3).fill({ at: 0, role: 'leader' }));
    expect(new Set(states.map(({ id }) => id)).size).toBe(3);
  });

  it('has chance and the clock while handlers start, and leaves node.random() as it was', async () => {
    const file = `import { defineProtocol } from 'quorate';
      export default defineProtocol({
        initialState: () => ({ draws: [Math.random()], at: [Date.now()] }),
        start: [(node) => {
          node.state.draws.push(Math.random());
          node.state.at.push(Date.now(), node.random());
          node.become('b');
        }, { b: '' }],
        enter: { b: (node) => void node.state.draws.push(Math.random()) },
        states: { a: {}, b: {} },
      });`;
    const protocol = await load(file);
    const [run, other] = [play(protocol, 1), play(protocol, 2)];
    const before = [run, other].flatMap(statesOf);
    for (const kind of ['kill', 'restart']) run.intervene({ kind, node: 'n1' });
    run.advanceTo(400_000);
    const [restarted] = statesOf(run);
    expect(restarted.at).toEqual([350, 350, 0]);
    expect(new Set([...before, restarted].flatMap(({ draws }) => draws)).size).toBe(21);
  });

  it('encodes text', async () => {
    const [values] =
      await evaluate(`[btoa('é!'), atob('6SE='), [...new TextEncoder().encode('é😀\\ud800')],
      new TextDecoder().decode(Uint8Array.of(97, 195, 169, 240, 159, 152, 128, 226, 130, 255))]`);
    expect(values).toEqual([
      '6SE=',
      'é!',
      [195, 169, 240, 159, 152, 128, 239, 191, 189],
      'aé😀\ufffd\ufffd',
    ]);
  });

  it('clones a state', async () => {
    const [copy] = await evaluate(
      'structuredClone({ self: node.state.self.peers, all: new Map([[1, new Set([2])]]) })',
    );
    expect(copy).toEqual({ self: ['n2', 'n3'], all: new Map([[1, new Set([2])]]) });
  });

  it('keeps the values of namespaces', async () => {
    const top = [
      'namespace Times { export const BEAT: number = 50; const two = 2; export function twice() { return two * BEAT; }',
      'export namespace Inner { export enum Kind { A = 3 } } } namespace Times { export const MORE = Times.BEAT + 1; }',
      'namespace Types { export type A = 1; } const Types = 4; class K {} namespace K { export const k = 5; }',
    ].join(' ');
    const [values] = await evaluate(
      '[Times.twice(), Times.MORE, Times.Inner.Kind.A, Types, K.k, Object.keys(Times)]',
      top,
    );
    expect(values).toEqual([100, 51, 3, 4, 5, ['BEAT', 'twice', 'Inner', 'MORE']]);
  });

  it('refuses a delay that setTimeout could not keep', async () => {
    const file = machineFile({ action: "node.setTimer('late', 2 ** 31 * 1000);" });
    expect((await failureOf(load(file)))?.message).toMatch(/"late" is 25 days.*Math\.random/);
    const machine = machineFile().replace('100:', '3e11:');
    expect((await failureOf(load(machine)))?.message).toContain('is 3,472 days');
  });

  it('records every console method that prints', async () => {
    const action =
      "console.group('a'); console.assert(true, 'b'); console.assert(false, 'c'); console.table([1]); console.time(); console.groupEnd();";
    const run = play(await load(machineFile({ action })));
    const { effects } = [...run.records].findLast(({ kind }) => kind === 'timer');
    const lines = effects.filter(({ id }) => id === CONSOLE_NOTE).map(({ data }) => data.text);
    expect(lines).toEqual(['a', 'Assertion failed: c', '[1]']);
  });

  it('keeps a fraction beside a rounded logarithm', async () => {
    const top = 'const FANOUT = Math.ceil(Math.log(5)); const THIRD = 1 / 3;';
    const [values] = await evaluate('[FANOUT, THIRD, Math.round(Math.log(5)), 10 / 3]', top);
    expect(values).toEqual([2, 1 / 3, 2, 10 / 3]);
  });

  it.each([
    [
      'chance at load',
      { top: 'const T = Math.random();' },
      /Math\.random\(\) works only in a server’s step.*delays/s,
      TOP,
    ],
    [
      'the clock at load',
      { top: 'const START = new Date();' },
      /clock works only in a server’s step/,
      TOP,
    ],
    [
      'the clock in an invariant',
      { members: "invariants: [invariant('i', () => Date.now() >= 0)]," },
      /clock works only/,
      MEMBERS,
    ],
    [
      'a promise',
      { action: 'Promise.resolve().then(() => {});' },
      /promise would run code after the step.*timer/,
      ACTION,
    ],
    ['a new promise', { action: 'new Promise(() => {});' }, /promise would run code after/, ACTION],
    [
      'setTimeout',
      { action: 'setTimeout(() => {});' },
      /setTimeout\(\) would run code after/,
      ACTION,
    ],
    [
      'a microtask',
      { action: 'queueMicrotask(() => {});' },
      /queueMicrotask\(\) would run/,
      ACTION,
    ],
    [
      'a Date in a message',
      { action: "node.broadcast({ type: 'a', at: new Date() });" },
      /Date cannot be saved.*Date\.now\(\)/,
      ACTION,
    ],
    [
      'a forgotten import',
      { action: 'found(1);' },
      /Add: import \{ found \} from 'quorate'/,
      ACTION,
    ],
    [
      'a forgotten import at load',
      { top: 'const a = assign({});' },
      /import \{ assign \} from 'quorate'/,
      TOP,
    ],
    [
      'a forgotten import of XState',
      { top: 'createMachine({});' },
      /import \{ createMachine \} from 'xstate'/,
      TOP,
    ],
    [
      'a call of done',
      { top: "import { done } from 'quorate';", action: "'é😀'.at(String(done()));" },
      /done is a value.*without the parentheses/,
      ACTION,
    ],
    [
      'a method that does not exist',
      { action: 'node.sned();' },
      /node\.sned is not a function/,
      ACTION,
    ],
    ['a reserved ID', { members: "id: 'help'," }, /reserved for links/, MEMBERS],
    ['a bad ID', { members: "id: 'My Protocol'," }, /not a protocol ID/, MEMBERS],
  ])('names %s and its line', async (_, parts, message, line) => {
    const file = machineFile(parts).replace(/id: 'small', (?=.*\bid: ')/s, '');
    expect(await failureOf(load(file))).toEqual({ message: expect.stringMatching(message), line });
  });

  const bare = (config: string, exported = 'export const machine =') =>
    `import { assign, createMachine, fromPromise } from 'xstate';\n${exported} createMachine({ id: 'From Stately',\n${config} });`;

  it.each([
    ['an action', "entry: 'greet'", /is not defined\. Unknown action "greet"\. Write a function/],
    ['invoke', 'invoke: { src: fromPromise(async () => 1) }', /cannot use invoke/],
  ])('gives the true reason for refusing %s', async (_, config, message) => {
    expect(await failureOf(load(bare(config)))).toEqual({
      message: expect.stringMatching(message),
      line: 3,
    });
  });

  it('runs a file that exports only a machine, also inside a Markdown fence', async () => {
    const file = bare("initial: 'a', states: { a: { after: { 100: 'b' } }, b: {} }");
    const protocol = await load(`Here is my machine:\n\n\`\`\`ts\n${file}\n\`\`\`\nIt works.`);
    expect(protocol.id).toMatch(/^my-protocol/);
    expect(statesOf(play(protocol))[0].role).toBe('b');
  });

  it.each([
    ['several machines', `${bare('')} export const other = createMachine({});`, /several machines/],
    [
      'a protocol that is not exported',
      `import { defineProtocol } from 'quorate';${bare('')} defineProtocol({ machine });`,
      /exports no protocol/,
    ],
  ])('does not guess with %s', async (_, file, message) => {
    await expect(load(file)).rejects.toThrow(message);
  });

  it('runs a protocol without an ID, such as the blank lab’s', async () => {
    expect(statesOf(play(await load(blankLab.starter))).map(({ max }) => max)).toEqual([2, 2, 2]);
  });

  it('runs states with dots in their names', async () => {
    const file = bare(String.raw`initial: 'v1.0', states: {
      'v1.0': { after: { 100: 'Phase 1\\.a' } },
      'Phase 1.a': { initial: '1.', states: { '1.': { after: { 100: '2\\.' } }, '2.': {} } } }`);
    expect(statesOf(play(await load(file)))[0].stateValue).toEqual({ 'Phase 1.a': '2.' });
  });

  it('gives an event its own field "message", and forwards it whole', async () => {
    const file = bare(`context: { heard: [] },
      entry: ({ context: { node } }) => node.id === 'n1' && node.send('n2', { type: 'ERROR', message: 'full' }),
      on: { ERROR: { actions: [
        assign({ heard: ({ event }) => [event.message, { ...event }.message, event.from] }),
        ({ context: { node }, event }) => node.id === 'n2' && node.send('n3', event),
      ] } }`);
    const run = play(await load(file));
    expect(statesOf(run)[2].heard).toEqual(['full', 'full', 'n2']);
    const sent = [...run.records].flatMap((each) => each.sent.map(({ message }) => message));
    expect(sent).toEqual(Array(2).fill({ type: 'ERROR', message: 'full' }));
  });
});

describe('a file and its link', () => {
  const EXPRESSIONS = [
    'Math.random()',
    'node.random() % 100',
    'Date.now() - node.now',
    'crypto.randomUUID()',
    '[...crypto.getRandomValues(new Uint16Array(2))]',
    'new Date(Math.random() * 1e12).toString()',
    'Math.round(-Math.log(1 - Math.random()) * 100)',
    'range(SIZE).sort(() => Math.random() - 0.5)',
    'range(SIZE).toSorted((a, b) => (a % 3 > b % 3 ? 1 : -1))',
    'range(SIZE).sort((a, b) => a % 5 > b % 5)',
    'SHUFFLED',
    'structuredClone(node.state.self.peers)',
  ];
  const programOf = (seed: number): string => {
    const parts = [1, 2, 3, 4].map(
      (part) => EXPRESSIONS[randomBelow(draw(seed, part), EXPRESSIONS.length)],
    );
    return `import { defineProtocol, ms } from 'quorate';
      const SIZE = ${2 + randomBelow(draw(seed, 0), 100)};
      const range = (n) => [...Array(n).keys()];
      const SHUFFLED = range(SIZE).sort((a, b) => ((a * 7 + b) % 3) - 1);
      export default defineProtocol({
        initialState: () => ({ first: Math.random(), values: [], heard: [] }),
        durable: ['values'],
        start: (node) => node.setTimer('tick', ms(Math.ceil(Math.random() * 100))),
        states: { running: {
          tick(node) {
            node.state.values = [${parts}];
            node.send(node.pick(node.peers), { type: 'values', values: node.state.values });
          },
          values(node, { message }) { node.state.heard.push(message.values, ${parts[0]}); },
        } },
      });`;
  };

  it.each(Array.from({ length: 20 }, (_, seed) => seed))(
    'have the same states and events in program %i',
    async (seed) => {
      const results = [];
      for (const [, load] of LOADERS) {
        const run = play(await load(programOf(seed)), seed);
        results.push([statesOf(run), run.fingerprint()]);
      }
      expect(results[1]).toEqual(results[0]);
    },
  );
});

describe('a message that no state handles', () => {
  it('is shown with its line, and that of a similar handler', async () => {
    const source = `import { createMachine } from 'xstate';
      type Message = { type: 'stoer' } | { type: 'store' };
      export default createMachine({
        entry: ({ context }) => context.node.broadcast({ value: 1, type: 'stoer' }),
        on: {
          store: {},
        },
      });`;
    expect(listCodeNotices(await loadSource(source))).toEqual([
      expect.stringMatching(/"stoer".*"store" never ran.*Compare lines 4 and 6 of the code/),
    ]);
  });

  it('is not taken for a misspelling of an event of the engine', async () => {
    await expect(
      loadNatively(machineFile({ action: "node.broadcast({ type: 'change' });" })),
    ).resolves.toBeDefined();
  });
});

describe('code that is no part of a run, in the command', () => {
  it('uses the computer’s chance in an installed package as it loads, and in a description', async () => {
    const file = machineFile({
      top: "import { key } from 'keys';",
      members:
        'presentation: { describeNode: () => nodeDescription({ role: typeof key + (Date.now() > 1e12), fields: {} }) },',
    });
    const protocol = await loadNatively(file, {
      'node_modules/keys/index.js': 'export const key = Math.random();',
    });
    expect(protocol.describeNode(play(protocol).world.node('n1').state).role).toBe('numbertrue');
  });
});
