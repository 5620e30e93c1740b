import { describe, expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadSource } from '../../sandbox/protocol/register.ts';
import { machineFile } from '../../sandbox/protocol/testing/machine-file.ts';
import { advanceWithinBudget } from '../../session/playback/advance.ts';
import { seconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { locationOf } from '../../sim/scenario/errors.ts';

const start = async (parts: object): Promise<Run> => {
  const protocol = await loadSource(machineFile(parts));
  return Run.start(protocol, freePlayOf(protocol).scenario);
};

const play = async (parts: object): Promise<Run> => {
  const run = await start(parts);
  run.advanceTo(seconds(0.25));
  run.protocol.describeNode(run.world.node('n1').state);
  return run;
};

const failureOf = (parts: object) =>
  play(parts).then(
    () => null,
    (error) => ({ message: error.message, line: locationOf(error)?.line }),
  );

describe('the sandbox', () => {
  it.each([
    [
      'a loader',
      { members: 'presentation: { loadFigure: () => 1 },' },
      /cannot run "presentation.loadFigure".*command/,
      10,
    ],
    ['a collector', { members: 'measuring: () => 1,' }, /cannot run "measuring".*command/, 10],
    ['a claim to be built in', { members: "builtInId: 'small'," }, /cannot run "builtInId"/, 10],
    [
      'another file',
      { top: "import { a } from './a.ts'; a();" },
      /only from "quorate" and "xstate".*command/,
      3,
    ],
    [
      'a class',
      { top: 'class Log {}', action: 'node.state.count = new Log();' },
      /class Log.*command/,
    ],
    [
      'a shared variable',
      { top: 'let total = 0;', action: 'total += 1;' },
      /Data outside functions cannot change/,
      7,
    ],
    [
      'a shared constant that changes',
      { top: 'const all = [];', action: 'node.state.count = all.push(1);' },
      /Data outside functions cannot change/,
      7,
    ],
    [
      'an unrounded sine',
      { action: 'node.state.count = Math.sin(1);' },
      /Math\.sin\(\).*Round.*command/,
    ],
    [
      'an unrounded power',
      { top: 'const root = 2 ** 0.3;', action: 'node.state.count = root;' },
      /operator \*\*/,
    ],
    [
      'a quotient of logarithms',
      { action: 'node.state.count = Math.log(5) / Math.log(2);' },
      /Math\.log\(\)/,
    ],
    [
      'a power that is assigned',
      { action: 'node.state.count = 2; node.state.count **= 0.3;' },
      /operator \*\*/,
    ],
    [
      'hidden state that freezing cannot see',
      { top: 'let [a, b] = [1, 2];', action: '[a, b] = [b, a]; node.state.count = a;' },
      /nondeterministic/,
    ],
    ['the computer’s language', { action: "'a'.localeCompare('B');" }, /localeCompare/, 7],
    ['the clock at load', { top: 'Date.now();' }, /only in a server’s step/, 3],
    ['a long title', { members: "title: 'x'.repeat(200)," }, /"title".*at most 100 characters/, 10],
    ['an object as a title', { members: 'title: {},' }, /"title", which must be text/, 10],
    [
      '52 servers',
      { members: 'cluster: { sizes: { choices: [3], minimum: 2, maximum: 52 } },' },
      /from 0 to 51/,
      10,
    ],
    [
      'a description without its parts',
      { members: 'presentation: { describeNode: () => ({}) },' },
      /result of describeNode lacks.*nodeDescription/,
      10,
    ],
    ['an endless loop', { action: 'for (;;);' }, /does not end within.*100,000 loop/, 7],
    [
      'an endless loop that catches its error',
      { action: 'try { for (;;); } catch {}' },
      /does not end/,
      7,
    ],
    [
      'endless recursion',
      { top: 'const again = () => 1 + again();', action: 'again();' },
      /recursion is too deep.*about 400 nested calls/,
    ],
    [
      'a deep recursion that ends',
      { top: 'const down = (n) => (n === 0 ? 0 : 1 + down(n - 1));', action: 'down(1_000);' },
      /recursion is too deep.*about 400 nested calls.*command/,
      3,
    ],
    ['a timer of NaN', { action: "node.setTimer('a', 0 / 0);" }, /setTimer is NaN.*delay/, 7],
    ['a negative timer', { action: "node.setTimer('a', -5);" }, /setTimer is -5.*negative/, 7],
    ['a text that is shown backwards', { action: "node.state.count = '\\u202e';" }, /U\+202E/],
    ['a thrown null', { action: 'throw null;' }, /0\.1 s: null\./],
    ['a huge array', { action: 'new Array(3e7).fill(0);' }, /out of memory.*64 MiB/],
    [
      'endless work in a built-in function',
      { action: "/(a+)+b/.test('a'.repeat(60));" },
      /does not end within.*100 million instructions/,
    ],
    [
      'a huge string',
      { action: "node.state.count = 'x'.repeat(200_000);" },
      /too large.*128,000 characters/,
    ],
    [
      'a flood',
      { action: "for (let i = 0; i < 600; i++) node.send(node.peers[0], { type: 'a' });" },
      /at most 500/,
    ],
  ])('refuses %s by name', async (_, parts, message, line = undefined) => {
    const failure = await failureOf(parts);
    expect(failure?.message).toMatch(message);
    if (line !== undefined) expect(failure.line).toBe(line);
  });

  it('refuses a colour in CSS by name', async () => {
    const copy = `{ id: 'a', place: { kind: 'key', key: 'x' }, value: '1', label: 'x=1', state: 'held', colour: 'url(https://example.com)' }`;
    const { protocol, world } = await start({
      members: `presentation: { holdings: () => ({ copies: [${copy}], places: [] }) },`,
    });
    expect(() => protocol.holdings(world.node('n1').state)).toThrow(
      /"copies.0.colour", which must be a named colour/,
    );
  });

  it('runs a variable outside functions that no step changes, and maths whose result is rounded', async () => {
    const run = await play({
      top: 'let base = 1; base += 1;',
      action:
        'node.state.count = base ** 3 + Math.ceil(Math.log2(5)) + Math.round(Math.sin(1) * 100) / 100;',
    });
    expect(run.world.node('n1').state.context.count).toBeCloseTo(11.84);
  });

  it('runs a recursion as deep as its error says', async () => {
    const run = await play({
      top: 'const down = (n) => (n === 0 ? 0 : 1 + down(n - 1));',
      action: 'node.state.count = down(400);',
    });
    expect(run.world.node('n1').state.context.count).toBe(400);
  });

  it('has none of the page’s or Node’s names', async () => {
    const names =
      'window document fetch localStorage process require importScripts postMessage WebAssembly XMLHttpRequest';
    const run = await play({
      action: `node.state.count = '${names}'.split(' ').filter((name) => name in globalThis);`,
    });
    expect(run.world.node('n1').state.context.count).toEqual([]);
  });

  it('drops the address of a citation, and keeps markup as text', async () => {
    const citation = "{ paper: '<b>x</b>', section: '[a](b)', url: 'https://example.com' }";
    const { protocol } = await start({
      members: `paper: ${citation}, rules: [{ id: 'small/r', title: 't', claim: 'c', citation: ${citation} }], invariants: [invariant('i', () => true, { citation: ${citation} })],`,
    });
    for (const each of [protocol.paper, protocol.rules[0].citation, protocol.monitors[0].citation])
      expect(each).toEqual({ paper: '<b>x</b>', section: '[a](b)' });
  });

  it('takes a step anew if it reads the time or chance', async () => {
    for (const value of ['node.now', 'node.random()', "arguments[0].event['now']"]) {
      const source = machineFile({
        action: `node.send(node.peers[0], { type: 'a', value: ${value} });`,
      });
      const protocol = await loadSource(
        source.replace(/\((\{ context, .*? \} \})\) =>/, 'function ($1)'),
      );
      const run = Run.start(protocol, freePlayOf(protocol).scenario);
      run.advanceTo(seconds(0.45));
      const sent = [...run.records].flatMap((each) => (each.node === 'n1' ? each.sent : []));
      expect(new Set(sent.map(({ message }) => message.value)).size).toBe(4);
    }
  });

  it('adds no server beyond the maximum', async () => {
    const run = await start({
      members: "cluster: { membership: 'open', sizes: { choices: [3], minimum: 2, maximum: 4 } },",
    });
    run.intervene({ kind: 'addNode', node: 'n4' });
    run.advanceTo(seconds(0.1));
    expect(run.world.node('n1').state.context.self.peers).toEqual(['n2', 'n3', 'n4']);
    expect(() => run.intervene({ kind: 'addNode', node: 'n5' })).toThrow('at most 4 servers');
  });

  it('lets the browser have a turn after each step', async () => {
    const run = await start({});
    const before = run.eventCount;
    let millis = 0;
    advanceWithinBudget(run, seconds(1), () => (millis += 100));
    expect(run.eventCount).toBe(before + 1);
  });

  /** A ring of states. Each has some events, and leads to the next after 10 ms. */
  const ringOf = (states: number, events: number): string => `
import { createMachine } from 'xstate';
import { defineProtocol } from 'quorate';
const record = (length, entry) => Object.fromEntries(Array.from({ length }, (_, index) => entry(index)));
const stateAt = (i) => ({ after: { 10: 's' + ((i + 1) % ${states}) }, on: record(${events}, (j) => ['e' + j, 's' + ((i * 7 + j) % ${states})]) });
const machine = createMachine({ initial: 's0', states: record(${states}, (i) => ['s' + i, stateAt(i)]) });
export default defineProtocol({ id: 'ring', machine });`;

  it('runs a machine with the most states, also as it plays', async () => {
    const protocol = await loadSource(ringOf(100, 30));
    const run = Run.start(protocol, freePlayOf(protocol).scenario);
    run.advanceTo(seconds(0.055));
    run.live(() => run.advanceTo(seconds(0.105)));
    expect(run.world.node('n1').state.value).toBe('s10');
  });

  it.each([
    [101, /has 101 states, and the page’s limit is 100/],
    [2_000, /Loading the code.*100 million instructions.*more than 100 states/],
  ])('names the limit on states for a machine of %i', (states, message) =>
    expect(loadSource(ringOf(states, 1))).rejects.toThrow(message),
  );

  it('keeps a title and a sentence on one line', async () => {
    const run = await play({
      members: `title: 'One\\rtwo\\nthree', invariants: [invariant('i', () => false, { explain: () => 'Four\\r\\nfive.' })],`,
    });
    expect(run.protocol.title).toBe('One two three');
    expect(run.broken[0].violation.sentence).toBe('Four five.');
  });

  it('runs states and events with the names of an object’s own members', async () => {
    const source = machineFile({ action: "node.broadcast({ type: 'prototype' });" }).replace(
      'states: { idle: {',
      "states: { constructor: {}, idle: { on: { prototype: 'constructor' },",
    );
    const protocol = await loadSource(source);
    const run = Run.start(protocol, freePlayOf(protocol).scenario);
    run.advanceTo(seconds(0.25));
    expect(run.world.node('n1').state.value).toBe('constructor');
  });
});
