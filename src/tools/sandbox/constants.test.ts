import { describe, expect, it } from 'vitest';
import { machineFile } from '../../sandbox/protocol/testing/machine-file.ts';
import { failureOf, LOADERS, loadNatively, play, statesOf } from './testing/both-ways.ts';

const [TOP, ACTION, MEMBERS] = [3, 7, 10];

const IN_STEP = /Data outside functions cannot change.*server’s state/;

describe.each(LOADERS)('data outside functions, in %s', (_, load) => {
  it.each([
    ['a Map', 'const seen = new Map();', 'seen.set(1, 1);'],
    ['a Set in an object', 'const all = { deep: [new Set()] };', 'all.deep[0].add(1);'],
    [
      'a field that is set once',
      'const cluster = { leader: null };',
      'cluster.leader ??= node.id;',
    ],
    ['a value of a Map', 'const all = new Map([[1, { n: 0 }]]);', 'all.get(1).n = 1;'],
    ['a deleted field', 'const all = { a: 1 };', 'delete all.a;'],
    ['a list', 'const all = [];', 'all.push(1);'],
    ['a list that is sorted', 'const all = [2, 1];', 'all.sort((a, b) => a - b);'],
    ['a swap', 'const all = [1, 2];', '[all[0], all[1]] = [all[1], all[0]];'],
    [
      'a constant in the state',
      'const NONE = [];',
      'node.state.count = NONE; node.state.count.push(1);',
    ],
    ['a typed array', 'const bits = new Uint8Array(4);', 'bits[0] = 1;'],
    ['a part of a typed array', 'const bits = new Uint8Array(4);', 'bits.subarray(1)[0] = 1;'],
    ['a method of a typed array', 'const bits = new Uint8Array(4);', 'bits.fill(1);'],
    ['a date', 'const start = new Date(0);', 'start.setHours(1);'],
    ['a WeakSet', 'const seen = new WeakSet();', 'seen.add({});'],
    ['a Map that the code has frozen', 'const seen = Object.freeze(new Map());', 'seen.set(1, 1);'],
    ['a generator', 'const ids = (function* () { for (;;) yield 1; })();', 'ids.next();'],
    ['a variable', 'let leader;', 'leader ??= node.id;'],
    ['a new global', '', 'globalThis.leader ??= node.id;'],
    ['a field of a function', 'function f() {} f.calls = 0;', 'f.calls = 1;'],
    ['a static field', 'class Ids { static last = 0; }', 'Ids.last = 1;'],
    ['a bound method', 'const seen = new Set(); const add = seen.add.bind(seen);', 'add(1);'],
    ['a borrowed method', 'const seen = new Map();', 'Map.prototype.set.call(seen, 1, 1);'],
    [
      'a value of a WeakMap',
      'const [key, all] = [{}, new WeakMap()]; all.set(key, []);',
      'all.get(key).push(1);',
    ],
    [
      'a Set on a function',
      'const f = () => 1; Object.assign(f, { seen: new Set() });',
      'f.seen.add(1);',
    ],
    ['Object.assign', 'const all = {};', 'Object.assign(all, { a: 1 });'],
    ['Reflect.set, which does not throw', 'const all = {};', "Reflect.set(all, 'a', 1);"],
    ['a write whose error is caught', 'const all = {};', 'try { all.a = 1; } catch {}'],
  ])('cannot change through %s', async (_, top, action) => {
    const failure = await failureOf(load(machineFile({ top, action })));
    expect(failure).toEqual({ message: expect.stringMatching(IN_STEP), line: ACTION });
  });

  it.each([
    ['a helper', 'const all = {}; const mark = (record = all) => { record.a = 1; };'],
    ['a closure', 'const mark = ((seen) => () => seen.add(1))(new Set());'],
    ['a variable of a closure', 'const mark = (() => { let n; return () => { n = 1; }; })();'],
    [
      'a block',
      'const marks = []; for (const i of [1]) { const seen = new Set(); marks.push(() => seen.add(i)); } const [mark] = marks;',
    ],
    [
      'an instance',
      'class A { n = 0; mark() { this.n = 1; } } const a = new A(); const mark = () => a.mark();',
    ],
    [
      'a private field',
      'class A { #n = 0; mark() { this.#n = 1; } } const a = new A(); const mark = () => a.mark();',
    ],
    [
      'a private Set',
      'class A { #seen = new Set(); mark() { this.#seen.add(1); } } const a = new A(); const mark = () => a.mark();',
    ],
  ])('cannot change inside %s', async (_, top) => {
    const failure = await failureOf(load(machineFile({ top, action: 'mark();' })));
    expect(failure).toEqual({ message: expect.stringMatching(IN_STEP), line: TOP });
  });

  it('cannot be the position of a regular expression', async () => {
    const parts = { top: 'const ID = /n/g;', action: 'ID.test(node.id);' };
    expect((await failureOf(load(machineFile(parts))))?.message).toContain('/n/g remembers');
  });

  it('cannot be an invariant’s history, and the error says how to keep one', async () => {
    const members =
      "invariants: [invariant('i', (nodes) => Boolean(highest.set(1, nodes.length)))],";
    expect(
      await failureOf(load(machineFile({ top: 'const highest = new Map();', members }))),
    ).toEqual({
      message: expect.stringMatching(/cannot change.*remember the past.*durable field.*monitor/),
      line: MEMBERS,
    });
  });

  it('can be built at load, read and copied', async () => {
    const top = [
      'const table = new Map(); let size = 0; const add = (key) => table.set(key, ++size); add("a");',
      'const CRC = new Uint32Array(2); CRC[1] = 7; const ORDER = [3, 1]; const SPACE = / /g;',
      'const counter = () => { let n = 0; const seen = []; return () => seen.push(++n); };',
      'class Box { #items = []; add() { return this.#items.push(1); } }',
    ].join(' ');
    const action = `const copy = CRC.slice(); copy[0] = 1; node.state.count = [table.get('a'), CRC[1], [...ORDER].sort(), ORDER.map(String), 'a b'.replace(SPACE, ''), counter()(), new Box().add()];`;
    const [state] = statesOf(play(await load(machineFile({ top, action }))));
    expect(state.count).toEqual([1, 7, [1, 3], ['3', '1'], 'ab', 1, 1]);
  });

  it('is copied into a state, where each field then changes alone', async () => {
    const action = `const { state } = node; state.count += 1;
      if (state.count === 1) state.a = NONE; else if (state.count === 2) state.b = NONE; else state.a.push(1);`;
    const [state] = statesOf(play(await load(machineFile({ top: 'const NONE = [];', action }))));
    expect(state).toMatchObject({ a: [1], b: [] });
  });
});

describe('data outside functions, in several files', () => {
  const others = {
    'table.ts': `export const table = new Map<string, number>(); let size = 0;
      export const add = (key: string) => table.set(key, ++size);`,
  };
  const top = "import { add, table } from './table.ts'; add('a');";

  it('can be filled by another file while that loads', async () => {
    const file = machineFile({ top, action: "node.state.count = table.get('a');" });
    expect(statesOf(play(await loadNatively(file, others)))[0].count).toBe(1);
  });

  it('is constant afterwards', async () => {
    const failure = await failureOf(
      loadNatively(machineFile({ top, action: "add('b');" }), others),
    );
    expect(failure?.message).toMatch(/table\.ts:2.*cannot change/);
  });
});
