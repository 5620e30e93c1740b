import { describe, expect, it } from 'vitest';
import { BLANK_LAB, LABS } from '../../labs/catalogue.ts';
import { loadLab } from '../../labs/load.ts';
import { API } from '../../sandbox/lab/guest/api.ts';
import { createNodeFactory } from '../../sandbox/lab/guest/node.ts';
import { createTypeChecker } from './type-checker.ts';

const checker = createTypeChecker('lab');

const inHandler = (body: string): string => `import { defineProtocol } from 'quorate';
type Message = { type: 'ping'; round: number } | { type: 'pong' | 'bye' };
export default defineProtocol<{ state: { count: number }; message: Message }>({
  initialState: () => ({ count: 0 }),
  states: { running: { ping: [(node, { from, message }) => { ${body} }, { running: 'stays' }] } },
});`;

const errorsIn = async (source: string) =>
  (await checker.findErrors(source)).map(
    ({ from, to, message }) => `${source.slice(from, to)}: ${message}`,
  );

const completionsAt = async (marked: string) =>
  (await checker.complete({ source: marked.replace('^', ''), position: marked.indexOf('^') })).map(
    ({ label }) => label,
  );

describe('the type checker of labs', () => {
  it.each([...LABS.map(({ id }) => id), BLANK_LAB])('accepts the starter of %s', async (id) => {
    expect(await errorsIn((await loadLab(id)).starter)).toEqual([]);
  });

  it.each([
    '',
    "import type { Operation } from 'quorate'; export const keyOf = (op: Operation): string => op.key;",
    inHandler(
      "node.state.count += message.round; node.send(from, { type: 'bye' }); console.log([1].at(-1));",
    ),
  ])('accepts correct code %#', async (source) => expect(await errorsIn(source)).toEqual([]));

  it.each([
    ['node.state.cuont = 1;', /^cuont: /],
    ['message.term;', /^term: /],
    ["node.send(from, { type: 'ping' });", /'round' is missing/],
    ['document.title;', /^document: /],
    ['const = 1;', /declaration expected/],
  ])('reports the mistake in %s', async (body, expected) => {
    expect((await errorsIn(inHandler(body)))[0]).toMatch(expected);
  });

  it('completes the fields of the state and of the handler’s own message', async () => {
    expect(await completionsAt(inHandler('node.state.^'))).toEqual(['count']);
    expect(await completionsAt(inHandler('message.^'))).toEqual(['round', 'type']);
  });

  it('declares exactly the functions that the sandbox has', async () => {
    const { methods } = createNodeFactory({}, {});
    const fields = ['state', 'id', 'peers', 'role', 'now', 'incarnation'];
    expect((await completionsAt("import * as q from 'quorate'; q.^")).sort()).toEqual(
      Object.keys(API).sort(),
    );
    // Only a lab file's own server may use `call`; the sandbox refuses it to a student's code.
    const offered = Object.keys(methods).filter((name) => name !== 'call');
    expect((await completionsAt(inHandler('node.^'))).sort()).toEqual(
      [...fields, ...offered].sort(),
    );
  });

  it('describes a name with its documentation', async () => {
    const source = inHandler('node.peers;');
    const remark = await checker.describe({ source, position: source.indexOf('peers') });
    expect(remark?.message).toMatch(/readonly string\[\]\s+The other servers\./);
  });
});
