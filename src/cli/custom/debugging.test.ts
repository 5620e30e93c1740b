import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { loadProtocol, protocols } from '../../protocols/index.ts';
import { huntCommand } from '../hunt/command.ts';
import { simCommand } from '../sim/command.ts';
import { temporaryFolder } from '../testing/temporary-folder.ts';

// Test files share the registry.
const builtInCount = protocols.length;
afterEach(() => void (protocols as unknown[]).splice(builtInCount));

const toolkit = readFileSync(new URL('../../docs/api.md', import.meta.url), 'utf8');
const livenessExample =
  /```ts\n(import \{ isInState, leaderLiveness[^`]*)```/.exec(toolkit)?.[1] ?? '';

/** Runs a command on a protocol whose line 9 is `onPing`. */
const run = async (
  command: typeof simCommand,
  flags: string,
  { onPing = '', options = '', delay = 'ms(100)' },
) => {
  const source = `import { defineProtocol, invariant, ms } from 'quorate';
    import { electsLeader } from './liveness.ts';
    export default defineProtocol({
      id: 'mine',
      initialState: () => ({ pings: {}, unread: 0 }),
      start: (node) => node.setTimer('tick', ${delay}),
      states: { running: {
        tick: (node) => node.broadcast({ type: 'ping', round: 1, text: 'longer than a label has room for' }),
        ping(node, { from }) { node.state.pings[from] = 1; ${onPing} },
      } },
      ${options}
    });`;
  const folder = temporaryFolder({ 'mine.ts': source, 'liveness.ts': livenessExample });
  const out: string[] = [];
  const write = (text: string): void => void out.push(text);
  const args = ['mine/playground', '--protocol', join(folder, 'mine.ts'), ...flags.split(' ')];
  const status = await command(args, { write, writeError: write });
  return { status, out: out.join('') };
};

it('records console output once per step, without changing the run or its captions', async () => {
  const onPing = "console.log('pings', node.state.pings, new Set([1]));";
  const plain = JSON.parse((await run(simCommand, '--json', {})).out);
  const logged = JSON.parse((await run(simCommand, '--json', { onPing })).out);
  expect(logged.fingerprint).toBe(plain.fingerprint);
  expect(logged.console).toHaveLength(6);
  const { out } = await run(simCommand, '--trace', { onPing });
  expect(out).toMatch(/"text":"","console":\["pings \{n\d: 1\} \[1\]"\]/);
});

it('prints the step and the states that violate an invariant', async () => {
  const options = "invariants: [invariant('few', (all) => all.every((n) => !n.state.pings.n3))],";
  const { out, status } = await run(simCommand, '--until 1s', { options });
  expect(status).toBe(1);
  expect(out).toMatch(/"few" is violated after n\d receives ping from n3\./);
  expect(out).toMatch(/Step: n\d receives ping from n3: round=1 text=longer than .* room for\n/);
  expect(out).toMatch(/Changed: pings\.n3 added 1\n +n1: pings=\{.*\}\n +n2: /);
  expect(out).not.toContain('unread');
});

it('names the line at which an invariant throws', async () => {
  const options = "invariants: [invariant('odd', (all) => all[9].up)],";
  expect((await run(simCommand, '--until 1s', { options })).out).toMatch(
    /mine\.ts:11\): TypeError/,
  );
});

it('links the shrunk run of an exception that a search finds, and exits with 2', async () => {
  const onPing = "if (node.incarnation > 0) { console.log('again'); throw new Error('oops'); }";
  const { out, status } = await run(huntCommand, '--for any --seeds 32 --workers 1', { onPing });
  expect(status).toBe(2);
  expect(out).toMatch(
    /^exception: n\d failed .*mine\.ts:9\): Error: oops\. It had just logged "again"/,
  );
  expect(out).toMatch(/2 interventions.*\n\n#/);
});

it('warns of a delay in milliseconds, but not of a correct one', async () => {
  const warning = 'The timer "tick" is set to less than a millisecond';
  expect((await run(simCommand, '--until 1s', { delay: '[150, 300]' })).out).toContain(warning);
  expect((await run(simCommand, '--until 1s', {})).out).not.toContain(warning);
});

it.each([
  ['nobody leads', 'running', 'violated'],
  ['a server leads', 'leader', 'holds'],
])('judges the manual’s liveness example when %s', async (_, role, status) => {
  const options = `monitors: [electsLeader], states: {
    running: { tick: [(node) => { node.become('${role}'); node.setTimer('tick', ms(100)); }, { leader: '' }] },
    leader: {},
  },`;
  const { verdicts } = JSON.parse((await run(simCommand, '--until 2s --json', { options })).out);
  expect(verdicts[0]).toMatchObject({ id: 'my-raft/elects-leader', status });
});

it.each([
  ['reply', ''],
  ['request', ''],
  ['reply', "durable: ['pings'],"],
])('refuses a server’s own message of the type %s %s', async (type, options) => {
  const onPing = `node.send(from, { type: '${type}' });`;
  const { out, status } = await run(simCommand, '--until 1s', { onPing, options });
  expect(status).not.toBe(0);
  expect(out).toContain(`The message type "${type}" is reserved for clients.`);
});

it('still runs a protocol whose servers pass on a reply that names its request', async () => {
  const reply = "{ type: 'reply', request: { client: 'c1', sequence: 1 }, value: 7 }";
  const { out, status } = await run(simCommand, '--trace', {
    onPing: `node.send(from, ${reply});`,
  });
  expect(out).toContain('"value":7');
  const protocol = await loadProtocol('mine');
  const message = { type: 'reply', request: { client: 'c1', sequence: 1 }, value: 7 };
  expect(protocol?.describeMessage(message).longLabel).toContain('value=7');
  expect(status).toBe(0);
});
