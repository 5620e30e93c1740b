import { spawn } from 'node:child_process';
import { chmodSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import type { ClusterUnderTest } from '../cluster.ts';
import type { RealSystemProgram, ServerHost } from '../programs/program.ts';
import { addHost, changeCuts, PRIVATE_FOLDER, signalHost } from './network.ts';
import { retry } from './shell.ts';

const LOG_CHARACTERS = 1_500;

/** Starts a program's servers in an unused subnet, passes them to `use`, and removes them. */
export const withRealCluster = async <Result>(
  program: RealSystemProgram,
  { nodes, subnet }: { readonly nodes: number; readonly subnet: number },
  use: (cluster: ClusterUnderTest) => Promise<Result>,
): Promise<Result> => {
  const servers = Array.from({ length: nodes }, (_, index) => `n${index + 1}`);
  const hostOf = (server: NodeId): ServerHost => {
    const number = servers.indexOf(server) + 1;
    const address = `10.${1 + (subnet >> 8)}.${subnet & 255}.${number}`;
    return { number, address, folder: join(PRIVATE_FOLDER, address) };
  };
  const hosts = [hostOf('n1'), ...servers.slice(1).map(hostOf)] as const;
  const exits = new Map<number, readonly Promise<unknown>[]>();
  const cuts: string[][] = [];
  let log = '';

  const start = (host: ServerHost): void => {
    const running = program.commands(host, hosts).map((command) => {
      const child = spawn('ip', ['netns', 'exec', host.address, ...command], { cwd: host.folder });
      for (const output of [child.stdout, child.stderr])
        output.on('data', (text) => {
          log = `${log}${text}`.slice(-LOG_CHARACTERS);
        });
      return new Promise((resolve) => child.on('close', resolve).on('error', resolve));
    });
    exits.set(host.number, running);
  };
  const kill = async ({ address, number }: ServerHost): Promise<void> => {
    const ended = Promise.all(exits.get(number) ?? []);
    // A process can fork while the others are being killed.
    do await signalHost(address, 'SIGKILL');
    while (!(await Promise.race([ended, setTimeout(1_000, false)])));
  };

  try {
    for (const host of hosts) {
      await addHost(host.address);
      mkdirSync(host.folder);
      chmodSync(host.folder, 0o777); // PostgreSQL runs as another user
      await program.configure?.(host, hosts);
      start(host);
    }
    for (const host of hosts) await retry(() => program.status(host));
    await program.initialize?.(hosts);
    return await use({
      servers,
      status: (server) => program.status(hostOf(server)).catch(() => null),
      read: (server) => program.read(hostOf(server)).catch(() => null),
      write: (server, value) =>
        program.write(hostOf(server), value).then(
          () => true,
          () => false,
        ),
      apply: async (action, server) => {
        const host = hostOf(server);
        if (action === 'kill') return kill(host);
        if (action !== 'restart')
          return signalHost(host.address, action === 'pause' ? 'SIGSTOP' : 'SIGCONT');
        start(host);
        await retry(() => program.status(host));
      },
      cut: (links) => {
        const added = links.map((link) => link.map((server) => hostOf(server).address));
        cuts.push(...added);
        return changeCuts('add', added);
      },
      heal: () => changeCuts('delete', cuts.splice(0)),
      sleep: (timeouts) => setTimeout(timeouts * program.timeoutMillis),
    });
  } catch (error) {
    throw new Error(`${error instanceof Error ? error.message : error}\nLast output:\n${log}`);
  } finally {
    for (const host of hosts) {
      if (exits.has(host.number)) await kill(host);
      rmSync(host.folder, { recursive: true, force: true });
    }
  }
};
