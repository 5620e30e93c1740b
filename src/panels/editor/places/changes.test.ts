import { expect, it } from 'vitest';
import { draw, pick, streamKey } from '../../../sim/data/random.ts';
import { checkTransitionRanges } from './compare-marks.testing.ts';

/** Each puts the value `V` into the new name `H`, and gives the expression that reaches it again. */
const HOLDERS = [
  ['const H = V;', 'H'],
  ['const H: any = { inner: V } as const;', 'H.inner'],
  ['const H = [0, V];', 'H[1]'],
  ['const H = { ...{ inner: V } };', "H['inner']"],
  ['const H = [...[V]];', 'H.at(0)'],
  ["const H = { ['in' + 'ner']: V };", 'H.inner'],
  ['const { inner: H } = { inner: V };', 'H'],
  ['const [H] = [V];', 'H'],
  ['const H = () => V;', 'H()'],
  ['function H() { return { inner: V }; }', 'H().inner'],
  ['const H = { get() { return V; } };', 'H.get()'],
  ['const H = { get inner() { return V; } };', 'H.inner'],
  ['const H = ((first, second) => second)(0, V);', 'H'],
  ['const H = ((...all) => all)(0, V);', 'H[1]'],
  ['const H = ((given = V) => given)();', 'H'],
  ['let H; H = V;', 'H'],
  ['const H = {}; H.inner = V;', 'H.inner'],
  ['const H = []; H.push(V);', 'H[0]'],
  ['const H = Date ? V : null;', 'H'],
  ['const H = null ?? V;', 'H'],
  ['const H = new Map([[1, V]]);', 'H.get(1)'],
  ['const H = Object.values({ inner: V });', 'H[0]'],
  ['const H = Object.freeze({ inner: V });', 'H.inner'],
  ['const H = [V].map((each) => ({ each }));', 'H[0].each'],
  ['const H = [1].map(() => V);', 'H[0]'],
  ['const H = [].concat([V]);', 'H[0]'],
  ['class H { static inner = V; }', 'H.inner'],
  ['const H = { inner: V, self() { return this; } };', 'H.self().inner'],
  ['const H = createMachine({ meta: V });', 'H.config.meta'],
  ['const H = Object.create(V).__proto__;', 'H'],
  ['function* H() { yield V; }', 'H().next().value'],
] as const;

/** Each replaces the transition of the state `V`. */
const CHANGES = [
  "V.after[10] = 'b';",
  "V.after = { 10: 'b' };",
  "V['after'][5 + 5] &&= 'b';",
  "(V.after as any)[10] = 'b';",
  "({ x: V.after[10] } = { x: 'b' });",
  "[V.after[10]] = ['b'];",
  "for (V.after[10] of ['b']);",
  "Object.assign(V.after, { 10: 'b' });",
  "(V.after ??= {})[10] = 'b';",
  "// A comment.\u2028V.after[10] = 'b';",
  "Reflect.set(V, 'after', { 10: 'b' });",
  "const { after } = V; after[10] = 'b';",
  "const { ...copy } = V; copy.after[10] = 'b';",
  "const copy = { ...V }; copy.after[10] = 'b';",
  "const change = ({ after }) => { after[10] = 'b'; }; change(V);",
  "function change() { arguments[0].after[10] = 'b'; } change(V);",
  "[V].forEach((each) => { each.after[10] = 'b'; });",
  "for (const each of [V]) each.after[10] = 'b';",
  "for (const key in V) V[key][10] = 'b';",
  "Object.entries(V).forEach(([, each]) => { each[10] = 'b'; });",
];

const fileWith = (statements: string): string => `
import { createMachine } from 'xstate';
const a = { after: { 10: { target: 'a', reenter: true } } };
${statements}
export default createMachine({ context: ({ input }) => ({ node: input.node }), initial: 'a', states: { a, b: {} } });`;

const through = (holders: readonly (typeof HOLDERS)[number][], change: string): string => {
  let value = 'a';
  const statements = holders.map(([statement, access], index) => {
    const fill = (text: string) => text.replace(/\bH\b/g, `h${index}`).replace(/\bV\b/g, value);
    const filled = fill(statement);
    value = fill(access);
    return filled;
  });
  return fileWith([...statements, change.replace(/\bV\b/g, value)].join('\n'));
};

it.each(HOLDERS)('notices a change through %s', (...holder) => {
  expect(checkTransitionRanges(through([holder], "V.after[10] = 'b';"))).toEqual(['enclosing']);
});

it.each(CHANGES)('notices %s', (change) => {
  expect(checkTransitionRanges(through([], change))).toEqual(['enclosing']);
});

it('notices any change through any chain of holders', () => {
  for (let seed = 1; seed <= 60; seed++) {
    const bits = (index: number) => draw(streamKey(seed, 'holders'), index);
    const holders = [0, 1, 2].map((index) => pick(bits(index), HOLDERS));
    const source = through(holders, pick(bits(3), CHANGES));
    expect.soft(checkTransitionRanges(source), source).toEqual(['enclosing']);
  }
});

it.each([
  'const all = { a }; JSON.stringify([Object.keys(all), all.a.after]);',
  "const all = { a, other: {} }; all.other.after = { 10: 'b' };",
  "const copy = { ...a }; copy.after = { 10: 'b' };",
  "a.description = 'It waits.';",
  "a.after[20] = 'b';",
  '[a].forEach((each) => { if (!each.after) throw new Error(); });',
  'const hide = (a) => { a.after = {}; }; hide({});',
])('stays exact beside %s', (statements) => {
  expect(checkTransitionRanges(fileWith(statements))).toEqual(['exact']);
});

it('gives up on constants that double at every level', () => {
  const levels = Array.from(
    { length: 40 },
    (_, level) => `const c${level + 1} = { ...c${level}, ...c${level} };`,
  );
  const source = fileWith(`const c0 = {};\n${levels.join('\n')}`).replace('b: {}', 'b: {}, ...c40');
  expect(checkTransitionRanges(source)).toEqual(['enclosing']);
});
