import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { LIMITS } from '../../sandbox/limits.ts';
import { decode, encode } from '../../sim/data/tagged-json.ts';
import { isSoak } from '../../sim/testing/soak.ts';
import { withRuntime } from './file.ts';
import { readPyFiles } from './py-files.ts';
import { startInterpreter } from './sandbox/interpreter.ts';

const interpreter = await startInterpreter();
const folder = mkdtempSync(join(tmpdir(), 'quorate-python-'));
afterAll(() => rmSync(folder, { recursive: true }));

const hasPython =
  spawnSync('python3', ['-c', 'import sys; assert sys.version_info >= (3, 9)']).status === 0;

const inSandbox = (source, requests) =>
  requests.map((request) => decode(interpreter.answer(interpreter.load(source), encode(request))));

const asCommand = (source, requests) => {
  writeFileSync(join(folder, 'lab.py'), source);
  const { stdout } = spawnSync('python3', ['-B', join(folder, 'lab.py')], {
    input: requests.map(encode).join('\n'),
    encoding: 'utf8',
    maxBuffer: 2 ** 27,
    env: { ...process.env, QUORATE_COMMAND: '1', PYTHONPATH: join(import.meta.dirname, 'runtime') },
  });
  return stdout.trim().split('\n').map(decode);
};

const step = (message = { type: 'go' }, state = {}, node = {}) => ({
  kind: 'step',
  node: { id: 'n1', peers: ['n2'], role: 'a', incarnation: 0, nowMs: 0, seed: 1, ...node },
  event: { kind: 'message', from: 'n2', message },
  state,
});

/** Returns a server whose handler's body is line 4. */
const server = (top, body) =>
  withRuntime(
    `class State: pass\ndef on_go(node, sender, message, memo=[]):\n    ${body}\n${top}\n`,
  );

describe.each([['the sandbox', inSandbox], ...(hasPython ? [['a command', asCommand]] : [])])(
  'Python in %s',
  (_, ask) => {
    it('gets generated values back from state and messages, with their types and attributes', () => {
      const { values } = readPyFiles('testing');
      const seeds = Array.from({ length: isSoak ? 3_000 : 200 }, (_, seed) => seed);
      const stored = ask(
        values,
        seeds.map((seed) => step({ type: 'store', seed })),
      );
      expect(stored.find(({ error }) => error)).toBeUndefined();
      const compared = ask(
        values,
        stored.map(({ effects, state }) => step(effects[0].message, state)),
      );
      expect(compared.map(({ error, output }) => error ?? output[0])).toEqual(
        seeds.map(() => 'equal'),
      );
    });

    it.each([
      ['node.state.a = {"k": [map(str, [])]}', /^state\.a\['k'\]\[0\] has the type map.*list\(/],
      ['node.broadcast({"type": "a", "b": {}.keys()})', /^message\['b'\] has the type dict_keys/],
      ['node.state.a = []; node.state.a.append(node.state.a)', /^state\.a contains itself/],
      ['node.state.a = type("Local", (), {})()', /^state\.a uses Local.*top level/],
      ['from datetime import datetime; datetime.now()', /Use node\.now/],
      ['while True: node.note("")', new RegExp(`more than ${LIMITS.stepEffects} messages`)],
    ])('names the problem and the fix for %s', (body, message) => {
      expect(ask(server('', body), [step()])[0].error.message).toMatch(message);
    });

    it.each([
      ['N', 'import itertools; N = itertools.count()', 'next(N)'],
      ['N', 'import itertools; N = itertools.cycle("ab")', 'next(N)'],
      ['N', 'N = (n for n in range(9))', 'next(N)'],
      ['N', 'import collections; N = {"a": (collections.deque(),)}', 'N["a"][0].append(1)'],
      ['N', 'N = State()', 'N.a = 1'],
      ['N', '', 'global N; N = 1'],
      ['A.seen', 'class A: seen = set()', 'A().seen.add(1)'],
      ['on_go.calls', '', 'on_go.calls = 1'],
      ['A default argument of on_go', '', 'memo.append(1)'],
    ])('notices that %s changes: %s; %s', (name, top, body) => {
      const error = { message: expect.stringContaining(`${name} is a global variable`), line: 4 };
      expect(ask(server(top, body), [step(), step()])).toMatchObject([{ error }, { error }]);
    });

    it('allows caches, copies, roles that are enums and a class named like the runtime’s', () => {
      const top = `import copy, enum, functools
class Message: pass
ROLES = enum.Enum("Role", "A B")
twice = functools.cache(lambda n: 2 * n)`;
      const body =
        'copy.deepcopy(Message()); print(twice(2), node.role is ROLES.A); node.become(ROLES.B)';
      expect(ask(server(top, body), [step()])).toMatchObject([
        { output: ['4 True'], effects: [{ role: 'b' }] },
      ]);
    });

    it('captures logging and standard error', () => {
      const top = 'import logging, sys; logging.basicConfig(stream=sys.stdout)';
      const [{ output }] = ask(server(top, 'logging.error("a"); print("b", file=sys.stderr)'), [
        step(),
      ]);
      expect(output).toEqual(['ERROR:root:a', 'b']);
    });

    it('seeds random by the step and the server, alike on both routes', () => {
      const source = server(
        '',
        'import random, uuid; print(random.randint(0, 999), random.Random().random(), uuid.uuid4())',
      );
      const steps = [{}, { seed: 2 }, { id: 'n3' }, {}].map((node) => step(undefined, {}, node));
      const answers = ask(source, steps);
      expect(new Set(answers.map(({ output }) => output[0])).size).toBe(3);
      expect(answers[3]).toEqual({ ...answers[0], reusable: false });
      expect(answers).toEqual(inSandbox(source, steps));
      const constant = server('import random; N = random.random()', 'print(N)');
      expect(ask(constant, [step()])[0].output[0]).toBe(inSandbox(constant, [step()])[0].output[0]);
    });
  },
);
