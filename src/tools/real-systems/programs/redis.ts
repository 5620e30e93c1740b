import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execute, retry } from '../host/shell.ts';
import type { RealSystemProgram, ServerHost } from './program.ts';
import { exchange } from './socket.ts';

const PORT = 6_379;
const SENTINEL_PORT = 26_379;

/** Returns the lines of a reply, without those that give lengths. A PING marks its end. */
const send = async ({ address }: ServerHost, command: string, port = PORT): Promise<string[]> => {
  const isComplete = (reply: Buffer): boolean => /^-|\+PONG\r\n$/.test(`${reply}`);
  const reply = `${await exchange(address, port, [`${command}\r\nPING\r\n`], isComplete)}`;
  if (reply.startsWith('-')) throw new Error(reply);
  return reply
    .split('\r\n')
    .slice(0, -2)
    .filter((line) => !/^[$*]/.test(line));
};

const askSentinel = async (host: ServerHost, field: string): Promise<number> => {
  const lines = await send(host, 'SENTINEL MASTER main', SENTINEL_PORT);
  return Number(lines[lines.indexOf(field) + 1]);
};

/** Redis, with a Sentinel on each host that shares its faults. */
export const redis: RealSystemProgram = {
  id: 'redis',
  needs: ['redis-server'],
  settings:
    'a Sentinel on each host, a majority as quorum, down-after-milliseconds 4000, failover-timeout 8000, default persistence (no append-only file)',
  timeoutMillis: 4_000,
  version: () => execute(['redis-server', '--version']),
  configure: async ({ address, folder, number }, hosts) => {
    const primary = `${hosts[0].address} ${PORT}`;
    const write = (name: string, lines: readonly string[]): Promise<void> =>
      writeFile(join(folder, name), [`bind ${address}`, 'protected-mode no', ...lines].join('\n'));
    await write('redis.conf', number === 1 ? [] : [`replicaof ${primary}`]);
    await write('sentinel.conf', [
      `sentinel monitor main ${primary} ${Math.floor(hosts.length / 2) + 1}`,
      'sentinel down-after-milliseconds main 4000',
      'sentinel failover-timeout main 8000',
    ]);
  },
  commands: () => [
    ['redis-server', 'redis.conf'],
    ['redis-server', 'sentinel.conf', '--sentinel'],
  ],
  initialize: async (hosts) => {
    for (const host of hosts)
      for (const field of ['num-slaves', 'num-other-sentinels'])
        await retry(async () => (await askSentinel(host, field)) === hosts.length - 1);
    for (const host of hosts.slice(1))
      await retry(async () => (await send(host, 'ROLE')).includes('connected'));
  },
  status: async (host) => ({
    leads: (await send(host, 'ROLE'))[0] === 'master',
    epoch: await askSentinel(host, 'config-epoch'),
  }),
  write: (host, value) => send(host, `SET x ${value}`),
  read: async (host) => (await send(host, 'GET x'))[0] ?? '',
};
