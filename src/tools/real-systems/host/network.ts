import { writeFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { execute } from './shell.ts';

/*
 * Each server has a network namespace, and the tool's own namespace routes between them. Nothing
 * connects these to the machine's network.
 */

/** The options of `unshare`. When its child ends, the kernel removes all servers, files and routes. */
export const NAMESPACES = ['--net', '--ipc', '--pid', '--mount-proc', '--kill-child'];

/** A folder in memory that only the tool sees. `ip netns` keeps its names here too. */
export const PRIVATE_FOLDER = '/run';

/** The tool's own address. */
export const ROUTER = '10.0.0.1';

const ip = (commands: readonly string[], ...options: readonly string[]): Promise<string> =>
  execute(['ip', ...options, '-batch', '-'], commands.map((each) => `${each}\n`).join(''));

/** Prepares the tool's namespaces. Throws anywhere else, before it changes anything. */
export const startRouter = async (): Promise<void> => {
  if (process.pid !== 1 || Object.keys(networkInterfaces()).length > 0)
    throw new Error('This file needs namespaces of its own. Use `npm run real-systems`.');
  await execute(['mount', '-n', '-t', 'tmpfs', 'tmpfs', PRIVATE_FOLDER]);
  await ip(['link set lo up', 'netns add first']); // concurrent first uses would race to mount its folder
  writeFileSync('/proc/sys/net/ipv4/ip_forward', '1');
};

/** Adds a namespace that is named after its address. */
export const addHost = async (address: string): Promise<void> => {
  const link = `v${address}`;
  await ip([
    `netns add ${address}`,
    `link add name ${link} type veth peer name eth0 netns ${address}`,
    `address add ${ROUTER} peer ${address} dev ${link}`,
    `link set ${link} up`,
  ]);
  // Reverse path filtering would turn a one-way cut into a two-way cut.
  for (const each of ['all', link]) writeFileSync(`/proc/sys/net/ipv4/conf/${each}/rp_filter`, '0');
  await ip(
    [
      'link set lo up',
      `address add ${address} peer ${ROUTER} dev eth0`,
      'link set eth0 up',
      `route add 10.0.0.0/8 via ${ROUTER}`,
    ],
    '-netns',
    address,
  );
};

/** Signals every process of a host. */
export const signalHost = async (address: string, signal: NodeJS.Signals): Promise<void> => {
  for (const id of (await ip([`netns pids ${address}`])).match(/\d+/g) ?? []) {
    try {
      process.kill(Number(id), signal);
    } catch {
      // It has ended since the list was made.
    }
  }
};

/** Adds or deletes rules that drop the packets from one address to another. */
export const changeCuts = async (
  change: 'add' | 'delete',
  links: readonly (readonly string[])[],
): Promise<void> => {
  await ip(links.map(([from, to]) => `rule ${change} from ${from} to ${to} priority 1 blackhole`));
};
