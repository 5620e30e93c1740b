import { describe, expect, it } from 'vitest';
import { decode, encode } from '../../sim/data/tagged-json.ts';
import { loadProgram } from './program.ts';

const PATH = ['f'];
const PEERS = ['n2'];
const LOG = Array.from({ length: 30 }, (_, index) => ({ term: index, seen: new Set([index]) }));

/** Loads a handler, and returns a function from a state to the state after it and its effects. */
const stepper = async (body: string) => {
  const program = await loadProgram(`export function f(node) { const s = node.state; ${body} }`);
  return (state, now = 0, random = 0) => {
    const node = { id: 'n1', peers: PEERS, role: 'running', now, incarnation: 0 };
    const { effects, results } = program.run(
      { kind: 'step', path: PATH, args: [], node, names: Object.keys(state) },
      Object.values(state).map(encode),
      () => random,
    );
    const names: string[] = JSON.parse(results[0]);
    const after = names.map((name, index) => [name, decode(results[index + 1])]);
    return { effects, state: Object.fromEntries(after) };
  };
};

describe('a state that is decoded on demand', () => {
  it.each([
    's.log.push({ term: s.count++ })',
    's.log[3].seen.add(s.count++); s.log.length -= 2',
    's.log.splice(2, 1, { term: Infinity }, { term: null }); s.log.reverse()',
    's.log = [...s.log.slice(1), s.log[0]]',
    's.log.sort((a, b) => (a.term % 3) - (b.term % 3)); s.count = s.log.at(-1).term',
    's.other = s.log; s.log.pop()',
    'Object.assign(s, { count: Object.keys(s).length, other: { ...s }.count })',
    'delete s.count; s.added = Array.isArray(s.log); s.count = [].concat(s.log).length',
    's.other = s.other === null ? [JSON.stringify(Object.entries(s)[0])] : null',
  ])('changes as a plain object does: %s', async (body) => {
    const step = await stepper(body);
    let state = { count: 0, other: null, log: LOG };
    for (let turn = 0; turn < 4; turn++) {
      const expected = structuredClone(state);
      new Function('s', body)(expected);
      expect(step(state).state).toEqual(expected);
      state = decode(encode(step(state).state));
      expect(state).toEqual(expected);
    }
  });

  it('is not changed by a step that fails', async () => {
    const step = await stepper('s.log.pop(); s.count++; if (node.now === 1) throw 1');
    const state = step({ count: 0, log: LOG }).state;
    expect(() => step(state, 1)).toThrow();
    expect(step(state, 2).state).toEqual({ count: 2, log: LOG.slice(0, -2) });
  });
});

describe('a repeated step', () => {
  it('keeps the fields that it does not read, and follows those that it does', async () => {
    const step = await stepper('s.out = s.useA ? s.a : s.b');
    for (const useA of [true, false, true])
      for (const [a, b] of ['12', '13', '42', '12']) {
        const state = { useA, a, b, out: null };
        expect(step(state).state).toEqual({ ...state, out: useA ? a : b });
      }
  });

  it.each(['node.now', 'node.random()', 'node.pick([0, 1])', '({ ...node }).now'])(
    'runs again if it reads %s',
    async (value) => {
      const step = await stepper(`node.note(${value})`);
      expect([0, 1].map((each) => step({}, each, each).effects[0][1])).toEqual(['0', '1']);
    },
  );

  it.each(['id', 'peers', 'incarnation'])('runs again for another node.%s', async (name) => {
    const program = await loadProgram(`export const f = (node) => node.note(node.${name})`);
    for (const [incarnation, id, peer] of [
      [0, 'n1', 'n2'],
      [1, 'n1', 'n2'],
      [1, 'n2', 'n1'],
    ]) {
      const node = { id, peers: [peer], role: 'running', now: 0, incarnation };
      const { effects } = program.run({ kind: 'step', path: PATH, args: [], node, names: [] });
      expect(effects).toEqual([['note', String(node[name])]]);
    }
  });

  it('gets a list of peers that it has not changed', async () => {
    const step = await stepper('node.note(node.now + node.peers.pop())');
    expect([0, 1].map((now) => step({}, now).effects[0][1])).toEqual(['0n2', '1n2']);
  });
});

describe('a module keeps nothing between calls', () => {
  const callTwice = async (source: string) => {
    const program = await loadProgram(source);
    return [1, 2].map((turn) => {
      try {
        return program.run({ kind: 'call', path: ['f'], args: [turn] }).results[0];
      } catch (error) {
        return error.message;
      }
    });
  };

  it.each([
    'function g() {}\nexport const f = () => { const h = g; return (h.n = (h.n ?? 0) + 1) }',
    'function g() {}\nexport const f = () => { const p = g.prototype; return (p.n = (p.n ?? 0) + 1) }',
    'function g() {}\nexport const f = () => { const n = g.length; g = (a) => a; return n }',
    'function g() {}\nexport const f = () => { const n = g.length; [\\u0067] = [(a) => a]; return n }',
    'function g() {}\nexport const f = () => { const n = g.length; for (g of [(a) => a]); return n }',
    'export const f = function self() { const h = self; return (h.n = (h.n ?? 0) + 1) }',
    'const o = { __proto__: { list: [] } };\nexport const f = () => o.list.push(1)',
    'const r = /a/g;\nexport const f = () => (r.test("aa"), r.lastIndex)',
    'const i = [1, 2].values();\nexport const f = () => i.next().value',
    'export const f = () => { const a = arguments[0]; return (a.n = (a.n ?? 0) + 1) }',
    'export const f = () => { const a = arguments; return (a.n = (a.n ?? 0) + 1) }',
  ])('%s', async (source) => {
    const [first, second] = await callTwice(source);
    expect(second).toBe(first);
  });
});
