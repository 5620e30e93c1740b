/* The sandbox drafts large collections in its own way, and sends only their changes. The command is the reference. */
import { afterEach, describe, expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { protocols } from '../../protocols/index.ts';
import { connectProtocol } from '../../sandbox/protocol/load.ts';
import { startSandbox } from '../../sandbox/protocol/sandbox.ts';
import { randomFaultScript } from '../../scenario/random-faults.ts';
import { milliseconds, seconds } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { hashOf } from '../../sim/run/fingerprint.ts';
import { Run } from '../../sim/run/run.ts';
import { loadNatively } from './testing/both-ways.ts';

// Test files share the registry.
const builtInCount = protocols.length;
afterEach(() => void (protocols as unknown[]).splice(builtInCount));

/** Each server makes three random changes every 20 ms. `s` is its state, and `n` a random number below 60. */
const fileWith = (fields: string, changes: readonly string[], received = ''): string => `
import { defineProtocol, invariant, ms, SharedList, SharedMap } from 'quorate';
const EMPTY = SharedList.of();
const range = (length, create) => Array.from({ length }, (_, index) => create(index));
const CHANGES = [${changes.map((each) => `(s, n, node) => { ${each}; }`).join(',\n')}];
export default defineProtocol({
  id: 'collections',
  initialState: () => ({ read: null, ${fields} }),
  durable: ['data'],
  start: (node) => node.setTimer('tick', ms(20)),
  states: { running: {
    tick(node) {
      node.setTimer('tick', ms(20));
      for (let count = 0; count < 3; count++) node.pick(CHANGES)(node.state, node.random() % 60, node);
    },
    copy(node, { message }) { const s = node.state; ${received} },
  } },
  invariants: [invariant('readable', (nodes) => nodes.every(({ state }) => state.data !== null))],
});`;

/** Repeats the changes of single items, so that several follow each other without one that needs the whole collection. */
const mostly = (common: readonly string[], rare: readonly string[]): readonly string[] => [
  ...common,
  ...common,
  ...common,
  ...rare.map((each) => `if (n % 3 === 0) { ${each}; }`),
];

const SEND = "node.send(node.peers[0], { type: 'copy', data: s.data })";
const WHOLE = [SEND, 'node.persist()', 's.read = structuredClone(s.data)'];
const ADOPT = 'if (node.random() % 4 === 0) s.data = message.data;';

const FILES = {
  'a Set': fileWith(
    'data: new Set(range(30, (i) => i))',
    mostly(
      ['s.data.add(n)', 's.data.add(node.now).add(NaN)', 's.read = [s.data.has(n), s.data.size]'],
      [
        ...WHOLE,
        's.read = s.data.delete(n)',
        's.data.delete(n); s.data.add(n)',
        's.data.add(-1); node.persist(); s.data.delete(-1)',
        's.data.add({ n })',
        's.data.forEach((each, _, all) => { if (each === n) all.delete(each); })',
        's.read = [s.data instanceof Set, [...new Set(s.data)].slice(-2), node.readonlyState.data.size]',
      ],
    ),
    ADOPT,
  ),
  'a Map': fileWith(
    'data: new Map(range(30, (i) => [i, { count: i }])), last: null',
    mostly(
      [
        's.data.set(n, { count: 0 })',
        'if (s.data.has(n)) s.data.get(n).count += 1',
        's.read = [s.data.get(n)?.count, s.data.size]',
        's.data.set(node.now, { count: n })',
      ],
      [
        ...WHOLE,
        's.read = s.data.delete(n)',
        's.last = s.data.get(n) ?? null',
        'if (s.last) s.last.count += 1',
        's.last = null',
        'for (const each of s.data.values()) if (each.count === n) each.count = 0',
      ],
    ),
    ADOPT,
  ),
  'an array': fileWith(
    'data: range(30, (i) => ({ term: i, votes: range(20, String) })), last: null',
    mostly(
      [
        's.read = s.data.push({ term: n, votes: [] })',
        'if (n < s.data.length) s.data[n].term += 1',
        's.data[n]?.votes.push(node.id)',
        's.data[0] = s.data[0]',
        's.read = [s.data.at(-1).term, s.data.length, n in s.data, Array.isArray(s.data)]',
      ],
      [
        ...WHOLE,
        's.data.length = Math.min(s.data.length, 20 + n)',
        's.data.push(s.data.shift())',
        's.data.sort((a, b) => a.term - b.term)',
        's.data = [...s.data, { term: n, votes: [] }]',
        's.last = s.data[n] ?? null',
        'if (s.last) s.last.term += 1',
        's.last = null',
        's.read = JSON.stringify(s.data.slice(-2))',
      ],
    ),
    ADOPT,
  ),
  'an object': fileWith(
    "data: Object.fromEntries(range(40, (i) => ['k' + i, i]))",
    mostly(
      [
        "s.data['k' + n] = n % 2",
        's.data[n] = undefined',
        "s.data['t' + node.now] = n",
        "s.read = [s.data['k' + n], 'k' + n in s.data, Object.hasOwn(s.data, n), typeof s.data.toString]",
      ],
      [
        ...WHOLE,
        "delete s.data['k' + n]",
        "delete s.data['k' + n]; s.data['k' + n] = 1",
        's.read = Object.keys(s.data).slice(-3)',
        's.data = { ...s.data, [n]: [n] }',
      ],
    ),
    ADOPT,
  ),
  'a SharedList': fileWith(
    'data: EMPTY, top: null',
    [
      SEND,
      SEND,
      SEND,
      's.read = s.data === EMPTY',
      'if (n < 20) s.data = s.data.append({ at: node.now, by: node.id })',
      'if (n < 5) s.data = s.data.truncate(n)',
      'if (n < 3) s.data = EMPTY',
      'if (n < 3) s.data = SharedList.from(s.data)',
      "if (n < 9) node.broadcast({ type: 'copy', data: SharedList.of(1) })",
    ],
    's.read = [message.data === s.data, message.data.last === s.data.last]; s.data = message.data;',
  ),
  'a SharedMap': fileWith(
    'data: SharedMap.from(range(120, (i) => [i, i]))',
    [
      SEND,
      SEND,
      'if (n < 20) s.data = s.data.with(n, node.now)',
      'if (n < 30) s.data = s.data.with(node.id + node.now, { n })',
      'if (n < 3) s.data = s.data.without(n)',
    ],
    's.read = message.data === s.data; s.data = message.data;',
  ),
};

/** Lists each event's state and effects, with the order of all keys. */
const historyOf = (protocol: Protocol, seed: number) => {
  const script = randomFaultScript(seed, 3, seconds(1));
  const run = Run.start(protocol, { ...freePlayOf(protocol).scenario, nodes: 3, seed, script });
  run.advanceTo(milliseconds(1_200));
  const events = [...run.records].map(({ after, effects }) => [
    hashOf(after),
    hashOf(effects.map((each) => ({ ...each }))),
  ]);
  return { events, fingerprint: run.fingerprint() };
};

/** Loads a file into a sandbox. If `forgets`, every seventh request finds the memory full, after which the page defines its objects again. */
const loadInSandbox = async (source: string, forgets: boolean, onReply = (_: string) => {}) => {
  const exchange = await startSandbox(source);
  let count = 0;
  return connectProtocol((request, isAlone) => {
    const isFull = forgets && !isAlone && ++count % 7 === 0;
    const reply = isFull ? '!{"message":"out of memory"}' : exchange(request);
    onReply(request + reply);
    return reply;
  }, source);
};

describe('a collection in the sandbox', () => {
  it.each(Object.entries(FILES))(
    'gives the command’s states and disk writes: %s',
    async (_, source) => {
      const native = await loadNatively(source);
      for (const seed of [1, 2])
        expect(historyOf(await loadInSandbox(source, seed === 2), seed)).toEqual(
          historyOf(native, seed),
        );
    },
  );

  it.each([
    ['new Set(range(500, String))', 's.data.add(node.now)'],
    ['new Map(range(500, (i) => [i, { count: 0 }]))', 's.data.get(n).count += 1'],
    ['range(500, (term) => ({ term }))', 's.data.push({ term: n })'],
    ["Object.fromEntries(range(500, (i) => ['k' + i, i]))", "s.data['k' + n] += 1"],
    ['SharedList.from(range(500, String))', 's.data = s.data.append(node.now)'],
    ['SharedMap.from(range(500, (i) => [i, i]))', 's.data = s.data.with(n, node.now)'],
  ])('crosses the wall only with its changes: %s', async (data, change) => {
    const lengths: number[] = [];
    const protocol = await loadInSandbox(fileWith(`data: ${data}`, [change]), false, (text) =>
      lengths.push(text.length),
    );
    const run = Run.start(protocol, { ...freePlayOf(protocol).scenario, nodes: 3 });
    lengths.length = 0;
    run.advanceTo(milliseconds(300));
    expect(lengths.length).toBeGreaterThan(40);
    expect(Math.max(...lengths)).toBeLessThan(800);
  });
});
