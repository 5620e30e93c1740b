import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { protocols } from '../../protocols/index.ts';
import { huntCommand } from './command.ts';

// Test files share the registry.
const builtInCount = protocols.length;
afterEach(() => void (protocols as unknown[]).splice(builtInCount));

const search = async (id: string, members: string, target: string) => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-'));
  const file = join(folder, 'protocol.ts');
  writeFileSync(
    file,
    `import { defineProtocol, done } from 'quorate';
    export default defineProtocol({ id: '${id}', initialState: () => ({ seen: new Set() }), ${members} });`,
  );
  const out: string[] = [];
  const status = await huntCommand(
    [`${id}/playground`, '--protocol', file, ...`--for ${target} --seeds 8 --workers 1`.split(' ')],
    { write: (text) => out.push(text), writeError: () => {} },
  ).finally(() => rmSync(folder, { recursive: true }));
  return { status, out: out.join('') };
};

it.each([
  ['linearizable', 'No client operation ever succeeded'],
  ['guaranteed', 'no property to check'],
])('does not pass a server that never replies as %s', async (target, reason) => {
  expect(await search(`silent-${target}`, 'states: { running: { request() {} } }', target)).toEqual(
    {
      status: 3,
      out: expect.stringContaining(reason),
    },
  );
});

it('finds replicas that never converge', async () => {
  const members = `clients: { operations: ['broadcast(value)'] }, replicas: { fields: ['seen'] },
    states: { running: { request(node, { message }) {
      node.state.seen.add(message.operation.value);
      node.reply(message.request, done);
    } } }`;
  expect(await search('unsent', members, 'convergence')).toEqual({
    status: 1,
    out: expect.stringMatching(/^convergence breaks.*n\d holds \d+ in seen, which n\d lacks/s),
  });
});
