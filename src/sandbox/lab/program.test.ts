import { describe, expect, it } from 'vitest';
import { decode } from '../../sim/data/tagged-json.ts';
import { CodeError, CompileError, SandboxError } from '../errors.ts';
import { loadProgram } from './program.ts';

const call = (program, ...args) => program.run({ kind: 'call', path: ['f'], args });
const resultOf = async (source, ...args) =>
  decode(call(await loadProgram(source), ...args).results[0]);
const errorOf = (source) =>
  resultOf(source).then(
    () => expect.unreachable(),
    (error) => error,
  );
const inFunction = (body) => `export function f() {\n${body}\n}`;

describe('sandboxed code', () => {
  it('is TypeScript, however the file was saved', async () => {
    const source =
      '\uFEFFimport { ms, type NodeId } from "quorate"\r\nenum K { a, b }\r\nexport const f = (n: number): number => ms(n) + K.b';
    expect(await resultOf(source, 2)).toBe(2001);
  });

  it.each([
    'export const g = () => 6, f = () => g() + 1',
    'const g = () => 7\nexport { g as f } // the end',
    'import * as q from "quorate"\nexport default (q)\nexport function f() { return q.majorityOf(12) }',
    'import {\n  majorityOf as m,\n} from "quorate"\nexport default function g() { return m(12) }\nexport const f = g',
  ])('can import and export in any form: %j', async (source) => {
    expect(await resultOf(source)).toBe(7);
  });

  it('receives and returns maps, sets and infinities', async () => {
    const value = { map: new Map([[1, new Set(['a'])]]), best: Infinity, none: null };
    expect(await resultOf('export const f = (x) => x', value)).toEqual(value);
  });

  it('gives the same result with and without tracing, and reports the lines that ran', async () => {
    const source = `export function f(n) {
      let sum = 0
      outer: for (let i = 0; i < n; i++) for (const j of [1, 2]) if (j > 1) continue outer; else sum += j
      switch (n) { case 0: return -1
        default: do sum++; while (false) }
      if (n > 9)
        return 0
      return(() => ({ sum }))().sum
    }`;
    const traced = call(await loadProgram(source, { traces: true }), 3);
    expect([await resultOf(source, 3), decode(traced.results[0])]).toEqual([4, 4]);
    expect(traced).toMatchObject({ lines: [2, 3, 4, 5, 6, 8], returnLine: 8 });
  });

  it('reports the line of a function without a block, and none that ran while loading', async () => {
    const source =
      'const make = () => {\n  return 7\n}\nconst a = make()\nexport const f = () => a';
    expect(call(await loadProgram(source, { traces: true })).lines).toEqual([5]);
  });

  it('prints whole values to the console', async () => {
    const program = await loadProgram(inFunction('console.log("a", [{ b: new Set(["c"]) }], 1)'));
    expect(call(program).output).toEqual(['a [{b: Set ["c"]}] 1']);
  });

  it('sees nothing of its host', async () => {
    const names = 'window,self,document,localStorage,fetch,process,std,os,crypto,performance,eval';
    const source = inFunction(`return "${names}".split(",").filter((name) => name in globalThis)`);
    expect(await resultOf(source)).toEqual([]);
  });

  it('keeps nothing between calls', async () => {
    const program = await loadProgram(`
      import { done } from 'quorate';
      const stores = [globalThis, Math, Array.prototype, Object.prototype.toString, console, Object.getPrototypeOf([].values()), done];
      export const f = () => stores.map((each) => Reflect.set(each, 'kept', 1));`);
    call(program);
    expect(decode(call(program).results[0])).toEqual(Array(7).fill(false));
  });

  it('can use names of built-in members as keys, and define its own errors', async () => {
    const source = inFunction(`class E extends Error { constructor() { super(); this.name = 'E' } }
      const values = {}; values.constructor = new E().name; return values`);
    expect(await resultOf(source)).toEqual({ constructor: 'E' });
  });
});

describe('a mistake in sandboxed code', () => {
  it.each([
    ['an exception', 'const a = null;\na.b', /TypeError.*'b' of null/, 3],
    ['an endless loop', 'while (true) {}', /does not end/, 2],
    [
      'an endless loop that catches errors',
      'for (;;) try { for (;;); } catch {}',
      /does not end/,
      2,
    ],
    ['runaway recursion', 'const g = () => 1 + g(); g()', /recursion does not end/, 2],
    ['the clock', 'Date.now()', /Use node.now/, 2],
    ['unseeded randomness', 'Math.random()', /Use node.random\(\).*integer from 0 to 2\^32 − 1/, 2],
  ])('is reported with its line: %s', async (_, body, message, line) => {
    const error = await errorOf(inFunction(body));
    expect(error).toBeInstanceOf(CodeError);
    expect([error.message, error.location.line]).toEqual([expect.stringMatching(message), line]);
  });

  it.each([
    ['many large arrays', 'const a = []; for (;;) a.push(new Array(1e5).fill(0))', /out of memory/],
    ['a doubling string', 'let s = "x"; for (;;) s += s', /out of memory/],
    ['an oversize result', 'return "x".repeat(2e5)', /too large/],
    ['a cycle', 'const a = []; a.push(a); return a', /contain itself/],
  ])('leaves the sandbox usable: %s', async (_, body, message) => {
    const program = await loadProgram(`export function f(ok) { if (ok) return 1; ${body} }`);
    expect(() => call(program)).toThrow(message);
    expect(call(program, true).results).toEqual(['1']);
  });

  it('is not graded if it overflows the stack of the host', async () => {
    const deep = 'let a = []; for (let i = 0; i < 2e4; i++) a = [a]; return a';
    expect(await errorOf(inFunction(deep))).toBeInstanceOf(SandboxError);
  });

  it('keeps the console output before it', async () => {
    expect(await errorOf(inFunction('console.log(7); throw 1'))).toMatchObject({ output: ['7'] });
  });

  it.each([
    ['export const f = (', /^Syntax error/, 1],
    ['\nimport fs from "node:fs"; fs.x', /only from "quorate"/, 2],
    ['\nexport async function f() {}', /cannot be async/, 2],
    ['\nlet count = 0', /shared by all servers/, 2],
  ])('is refused before it runs: %j', async (source, message, line) => {
    const error = await errorOf(source);
    expect(error).toBeInstanceOf(CompileError);
    expect([error.message, error.location.line]).toEqual([expect.stringMatching(message), line]);
  });

  it('is refused if the text is too long', async () => {
    expect((await errorOf(' '.repeat(50_001))).message).toMatch(/longer than 50,000/);
  });

  it.each(['for (;;) new Array(1e5).fill(0)', '/(a+)+$/.test("a".repeat(60) + "b")'])(
    'is not graded if only the time limit stops it: %s',
    async (body) => {
      const program = await loadProgram(inFunction(body), { stepMillis: 50 });
      expect(() => call(program)).toThrow(SandboxError);
      expect(program.assertUsable).toThrow(/took longer/);
    },
  );
});
