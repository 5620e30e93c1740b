import { describe, expect, it } from 'vitest';
import { decode } from '../../sim/data/tagged-json.ts';
import { loadProgram } from '../lab/program.ts';

const run = async (outside: string, inside: string, traces = false) => {
  const program = await loadProgram(`${outside}\nexport function f() {\n${inside}\n}`, { traces });
  return decode(program.run({ kind: 'call', path: ['f'], args: [] }).results[0] ?? '');
};

describe('a value outside functions', () => {
  it.each([
    ['const a = {}', 'a.x = 1'],
    ['const a = { x: 0 }', 'a.x++'],
    ['const a = { x: 0 }', 'delete a.x'],
    ['const a = { x: { y: [] } }', 'const alias = a.x; alias.y.push(1)'],
    ['const a = {}', 'Object.assign(a, { x: 1 })'],
    ['const a = [2, 1]', 'a.sort()'],
    ['const a = [1]', 'a.pop()'],
    ['const a = [1]', 'a.length = 0'],
    ['const a = new Set()', 'a.add(1)'],
    ['const a = new Map([[1, []]])', 'a.get(1).push(1)'],
    ['const a = new WeakMap()', 'a.set({}, 1)'],
    ['const { a } = { a: [] }', 'a.push(1)'],
    ['const a = 0', 'a += 1'],
    ['var a', 'a = 1'],
    ['', 'globalThis.a = 1'],
    ['class A { static count = 0 }', 'A.count++'],
    ['class A { count = 0 } const a = new A()', 'a.count++'],
    ['function a() {}', 'a.count = 1'],
    ['const a = (function* () { yield 1 })()', 'a.next()'],
    ['const a = (() => { const seen = []; return () => seen })()', 'a().push(1)'],
  ])('cannot change, and the error has the line: %s; %s', async (outside, inside) => {
    await expect(run(outside, inside)).rejects.toMatchObject({
      message: expect.stringMatching(/Keep this value in the state/),
      location: { line: 3 },
    });
  });

  it.each([
    'const a = ((n = 0) => () => ++n)()',
    'function counter() { let n = 0; return () => { n += 1 } } const a = counter()',
    'class A { #n = 0; next() { this.#n++ } } const one = new A(), a = () => one.next()',
  ])('cannot change inside a closure or object: %s', async (outside) => {
    await expect(run(outside, 'a()')).rejects.toThrow(/Keep this value in the state/);
  });

  it.each(['const b = 1; b = 2', 'Object.freeze({}).x = 1', 'Math.x = 1'])(
    'is not blamed for another read-only value: %s',
    async (inside) => {
      await expect(run('const a = {}', inside)).rejects.toThrow(/^TypeError/);
    },
  );

  it.each([
    ['const a = []; for (const x of [3, 4]) a.push(x)', 'return a[0] + a[1]'],
    ['const a = (() => { let n = 0; [3, 4].forEach((x) => n += x); return n })()', 'return a'],
    ['const counter = (n) => () => 2 * n++ + 1', 'const a = counter(2); a()\nreturn a()'],
    ['const a = 1', 'let a = 5\n;[1].forEach(() => { a\n++a }); return++a'],
    ['const a = /x/g', 'return Number("x".replace(a, "7"))'],
    ['const make = (n) => ({ get: () => n }), a = make(7)', 'return a.get()'],
    ['class A { #n = 6; next() { return ++this.#n } }', 'return new A().next()'],
    ['function a(n, add = () => ++n) { return add() }', 'return a(6)'],
  ])('leaves correct code alone: %s; %j', async (outside, inside) => {
    expect([await run(outside, inside), await run(outside, inside, true)]).toEqual([7, 7]);
  });
});
