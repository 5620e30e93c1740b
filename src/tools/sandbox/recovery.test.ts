import { describe, expect, it } from 'vitest';
import { judgeRun } from '../../check/run/judge-run.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { connectProtocol } from '../../sandbox/protocol/load.ts';
import { startSandbox } from '../../sandbox/protocol/sandbox.ts';
import { milliseconds, seconds } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';

/** A store whose write of `slow`, `large` or `deep` reaches a limit. Its monitor objects to a value that it has seen before. */
const SOURCE = `
import { defineProtocol, done, nodeDescription } from 'quorate';
const fill = (list) => { for (;;) list.push('x'.repeat(1_000_000)); };
const nest = () => 1 + nest();
const busy = () => /(a+)+b/.test('a'.repeat(60));
export default defineProtocol({
  id: 'store',
  initialState: () => ({ value: null }),
  states: {
    running: {
      request(node, { message: { request, operation: { value } } }) {
        if (value === 'slow') busy();
        if (value === 'large') fill([]);
        if (value === 'deep') nest();
        if (value === 'roomy') 'x'.repeat(30_000_000);
        if (value === 'heavy') for (let count = 0; count < 9; count++) 'a'.repeat(1_000_000).indexOf('b');
        if (value === 'wordy') node.broadcast({ type: 'text', text: ['x'.repeat(300_000)] });
        node.state.value = value;
        node.reply(request, done);
      },
    },
  },
  presentation: {
    describeNode: ({ context: { value } }) =>
      nodeDescription({ role: value === 'slow words' ? busy() : 'running', belief: 'waits', fields: {} }),
  },
  monitors: [{
    id: 'store/new-values', kind: 'always', title: 'New values', claim: 'No value is written twice.', citation: { paper: 'None' },
    watch() {
      const seen = [];
      const kept = [];
      return ({ after, before, node }) => {
        const { value } = after?.context ?? {};
        if (!value || value === before?.context.value) return null;
        if (value === 'slow monitor') busy();
        if (value.startsWith('hoard')) kept.push('x'.repeat(40_000_000));
        if (seen.includes(value)) return { nodes: [node], sentence: 'It follows ' + seen.join() + '.' };
        seen.push(value);
        return null;
      };
    },
  }],
});`;

const load = async (): Promise<Protocol> => connectProtocol(await startSandbox(SOURCE), SOURCE);

const start = (protocol: Protocol): Run =>
  Run.start(protocol, { ...freePlayOf(protocol).scenario, untilMicros: seconds(60) });

const write = (run: Run, ...values: readonly string[]): Run => {
  for (const value of values) {
    const operation = { kind: 'put', key: 'x', value } as const;
    run.intervene({ kind: 'operation', client: 'c1', operation, to: 'n1' });
    run.advanceTo(run.nowMicros + milliseconds(200));
  }
  return run;
};

const findingsOf = (run: Run): readonly string[] =>
  run.broken.map(({ violation }) => violation.sentence);

describe('a limit of the sandbox', () => {
  it.each([
    ['slow', /does not end within/],
    ['large', /out of memory/],
    ['wordy', /too large for the page.*256,000 characters/],
    ['deep', /recursion is too deep/],
    ['slow monitor', /could not be checked.*does not end within/],
  ])(
    'ends only the run that writes "%s", and other runs keep their monitors',
    async (value, error) => {
      const protocol = await load();
      const other = write(start(protocol), 'a', 'b');
      const failing = write(start(protocol), 'c');
      expect(() => write(failing, value)).toThrow(error);
      expect(judgeRun(failing).find(({ id }) => id === 'store/new-values').status).not.toBe(
        'broken',
      );
      expect(findingsOf(write(other, 'c', 'a'))).toEqual(['It follows a,b,c.']);
      expect(findingsOf(write(start(protocol), 'a', 'd'))).toEqual([]);
    },
  );

  it('counts each step by itself, however many long ones come without a break', async () => {
    const protocol = await load();
    const run = write(start(protocol), 'a', 'heavy', 'b', 'heavy');
    expect(() => write(start(protocol), 'large')).toThrow(/out of memory/);
    expect(findingsOf(run)).toEqual(['It follows a,heavy,b.']);
  });

  it('becomes the description of a server that cannot be described', async () => {
    const { protocol, world } = write(start(await load()), 'slow words');
    const [failed, other] = ['n1', 'n2'].map((id) => protocol.describeNode(world.node(id).state));
    expect(failed.fields).toEqual([
      { name: 'error', value: expect.stringContaining('does not end') },
    ]);
    expect(other.role).toBe('running');
  });

  it('leaves a step all the memory, whatever the monitors hold', async () => {
    const run = write(start(await load()), 'hoard', 'roomy', 'a', 'roomy');
    expect(findingsOf(run)).toEqual(['It follows hoard,roomy,a.']);
  });

  it('frees the memory of a monitor that has filled it', async () => {
    const protocol = await load();
    const failing = start(protocol);
    expect(() => write(failing, 'hoard 1', 'hoard 2')).toThrow(/out of memory/);
    expect(findingsOf(write(start(protocol), 'hoard', 'a', 'b', 'a'))).toHaveLength(1);
    expect(failing.uncheckedReason('store/new-values')).not.toBeNull();
  });
});
