import { describe, expect, it } from 'vitest';
import { instrument } from '../../../sandbox/wasm/instrument.ts';
import { decode } from '../../../sim/data/tagged-json.ts';
import { loadPython } from './program.ts';

/** Returns a Python function with this body, which starts on line 2. */
const functionWith = async (...body) => {
  const program = await loadPython(
    `def f(x=None):\n${body.map((line) => `    ${line}\n`).join('')}`,
  );
  return (...args) => decode(program.run({ kind: 'call', path: ['f'], args }).results[0]);
};

const errorOf = (call) => {
  try {
    return call();
  } catch ({ location, message, output }) {
    return { message, line: location?.line, output };
  }
};

describe('the Python sandbox', () => {
  it.each([
    ['the page', 'import js', /No module named 'js'/],
    ['Pyodide’s bridge', 'import pyodide_js', /No module named/],
    ['files', `open(${JSON.stringify(import.meta.filename)})`, /FileNotFoundError/],
    ['folders', 'import os; os.listdir("/")', /FileNotFoundError/],
    ['new files', 'open("notes.txt", "w")', /FileNotFoundError/],
    ['sockets', 'import _socket; _socket.socket()', /such as the network/],
    ['processes', 'import os; os.system("exit 0")', /the sandbox does not have/],
    ['threads', 'import _thread; _thread.start_new_thread(id, (1,))', /can't start new thread/],
    ['input', 'input()', /EOFError/],
  ])('has no access to %s', async (_, code, message) => {
    expect(errorOf(await functionWith(code))).toMatchObject({
      message: expect.stringMatching(message),
      line: 2,
    });
  });

  it('has no clock, randomness or environment, and a fixed hash', async () => {
    const f = await functionWith(
      'import os, posix, time',
      'return [time.clock_gettime(0), time.clock_gettime(1), posix.urandom(4).hex(), "PATH" in os.environ, hash("a")]',
    );
    expect(f()).toEqual([0, 0, '00000000', false, -468_864_544]);
  });

  it('keeps nothing from one call to the next, even in a module or in raw memory', async () => {
    const f = await functionWith(
      'import math, sys',
      'math.calls = getattr(math, "calls", 0) + 1',
      'f.__defaults__ = ((x or 0) + 1,)',
      'return [math.calls, x, id(object()), sys.getrefcount(math), sys.getallocatedblocks()]',
    );
    const first = f();
    expect(first.slice(0, 2)).toEqual([1, null]);
    const other = await functionWith('return len([[n] * 50 for n in range(20_000)])');
    expect([f(), other(), f()]).toEqual([first, 20_000, first]);
  });

  it.each([
    'while True: x = 1',
    'sum(range(10**12))',
    'x = 7 ** 10**7',
    'import time; eval("sleep(1)", vars(time))',
    'import re; re.match("(a+)+b", "a" * 99)',
    'while True: x = bytes(2**24) + b"x"',
  ])('counts the work of %s, even inside a built-in, and works afterwards', async (code) => {
    const f = await functionWith(
      'if x: return x',
      'print("before")',
      'try:',
      `    ${code}`,
      'except BaseException: pass',
    );
    expect(errorOf(f)).toEqual({
      message: expect.stringContaining('does not end'),
      line: 5,
      output: ['before'],
    });
    expect(f(7)).toBe(7);
  });

  it('stops an endless loop after the same number of iterations every time', async () => {
    const f = await functionWith('for n in range(10**9):', '    if n % 20_000 == 0: print(n)');
    const { output } = errorOf(f);
    expect(output.length).toBeGreaterThan(10);
    expect(errorOf(f).output).toEqual(output);
  });

  it('limits memory', async () => {
    const f = await functionWith('return len(bytearray(x * 2**20))');
    expect(errorOf(() => f(70))).toMatchObject({ message: 'The code ran out of memory.', line: 2 });
    expect(f(50)).toBe(50 * 2 ** 20);
  });

  it('refuses a module with an instruction whose writes it could not see', () => {
    const vectorStore = [0xfd, 0x0b, 0, 0];
    const sections = [1, 4, 1, 0x60, 0, 0, 3, 2, 1, 0, 10, 8, 1, 6, 0, ...vectorStore, 0x0b];
    expect(() => instrument(Uint8Array.of(0, 97, 115, 109, 1, 0, 0, 0, ...sections))).toThrow(
      'unknown instruction 0xfd',
    );
  });
});
