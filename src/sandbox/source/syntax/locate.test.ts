import { describe, expect, it } from 'vitest';
import { CompileError } from '../../errors.ts';
import { compile } from '../compile.ts';
import { tokenize } from './tokens.ts';

const SOLUTION = `import { defineProtocol, done, found, ms } from 'quorate';
interface State {
  values: Record<string, number>;
  last: Record<string, number>;
}
function isNew(state: State, client: string, sequence: number): boolean {
  return sequence > (state.last[client] ?? 0);
}
export default defineProtocol<{ state: State; message: never }>({
  initialState: () => ({ values: {}, last: {} }),
  durable: ['values', 'last'],
  states: {
    running: {
      tick: [(node) => {
        node.setTimer('tick', [ms(1), ms(2)]);
        node.become('idle');
      }, { idle: '' }],
      request(node, { message: { request, operation } }) {
        const { values } = node.state;
        if (operation.kind === 'get') {
          node.reply(request, found(values[operation.key]));
        } else if (isNew(node.state, request.client, request.sequence)) {
          for (const key of [operation.key]) {
            values[key] = (values[key] ?? 0) + operation.amount;
          }
          node.reply(request, done);
        }
      },
    },
  },
});
`;

const errorOf = (source: string): CompileError | null => {
  try {
    compile(source, 'code', false);
    return null;
  } catch (error) {
    if (error instanceof CompileError) return error;
    throw error;
  }
};

describe('a syntax error', () => {
  it('is reported on the line from which any one token was deleted', () => {
    const errors = tokenize(SOLUTION).tokens.flatMap(({ end, line, start, text }) => {
      const error = errorOf(SOLUTION.slice(0, start) + SOLUTION.slice(end));
      return error?.message.startsWith('Syntax')
        ? { text, line, reported: error.location?.line }
        : [];
    });
    expect(errors.length).toBeGreaterThan(200);
    expect(errors.filter(({ line, reported }) => line !== reported)).toEqual([]);
  });

  it.each([
    ['done);', 'done;', 26, '")" is missing'],
    ['done);', 'done));', 26, /"[()]"/],
    ["'last'],", "'last']", 11, '"," is missing at the end of the line'],
    ["'get')", "'get)", 20, 'Unterminated string'],
    ["'idle');", '`idle);', 16, '"`" is missing'],
    ['const { values }', 'cnst values', 19, /Unexpected/],
    ['node.reply(request, done);', 'node.', 26, 'A name is missing'],
    ['          }\n', '', 25, '"}" is missing'],
    ["node.become('idle');", 'const a = 1; const a = 2;', 16, 'already been declared'],
  ])('names the mistake when %j becomes %j', (from, to, line, message) => {
    const error = errorOf(SOLUTION.replace(from, to));
    expect([error?.location?.line, error?.message]).toEqual([
      line,
      expect.stringMatching(
        typeof message === 'string' ? message.replace(/[()]/g, '\\$&') : message,
      ),
    ]);
  });

  it('is the first of several', () => {
    const source = SOLUTION.replace('=== ', '=== === ').replace('done);', 'done;');
    expect(errorOf(source)?.location?.line).toBe(20);
  });

  it.each(['('.repeat(49_000), `f(${'[],'.repeat(15_000)}`, '`', '/*'])(
    'is reported for odd input (%#)',
    (source) => {
      expect(errorOf(source)?.location?.line).toBe(1);
    },
  );
});
