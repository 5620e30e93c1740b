import { readFileSync } from 'node:fs';
import { appendFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { execute, findProgram, retry } from '../host/shell.ts';
import { REQUEST_MILLIS, type RealSystemProgram, type ServerHost } from './program.ts';

/** Returns the path of a program from the server's own release. */
const pathOf = (name: string): string => join(dirname(findProgram('postgres') ?? ''), name);

/** PostgreSQL must not run as root, so it runs as the user who started the tool, or else as nobody. */
const unprivileged = (name: string, { folder }: ServerHost): readonly string[] => {
  const [, user] = readFileSync('/proc/self/uid_map', 'utf8').trim().split(/\s+/);
  const prefix =
    user === '0'
      ? ['setpriv', '--reuid=65534', '--regid=65534', '--clear-groups']
      : ['unshare', `--map-user=${user}`];
  return [...prefix, pathOf(name), '-D', join(folder, 'data')];
};

const connectionTo = ({ address }: ServerHost): string =>
  `--dbname=host=${address} port=5432 user=postgres dbname=postgres connect_timeout=${REQUEST_MILLIS / 1_000}`;

const query = (host: ServerHost, statement: string): Promise<string> =>
  execute([pathOf('psql'), '-XAtq', connectionTo(host), '-c', statement]);

/** PostgreSQL with streaming replication. */
export const postgresql: RealSystemProgram = {
  id: 'postgresql',
  needs: ['postgres'],
  settings:
    'asynchronous streaming to hot standbys made by pg_basebackup -R, no failover manager or operator',
  timeoutMillis: 2_000, // it has no failure detector, so this only paces the experiments
  version: () => execute(['postgres', '--version']),
  configure: async (host, [primary]) => {
    if (host.number > 1) {
      await retry(() => query(primary, "create table if not exists x as select '' as value"));
      await execute([
        ...unprivileged('pg_basebackup', host),
        '-R',
        '--checkpoint=fast',
        connectionTo(primary),
      ]);
      return;
    }
    await execute([...unprivileged('initdb', host), '--username=postgres', '--no-locale']);
    await appendFile(
      join(host.folder, 'data/pg_hba.conf'),
      'host all,replication all 10.0.0.0/8 trust\n',
    );
  },
  commands: (host) => [
    [
      ...unprivileged('postgres', host),
      `--listen_addresses=${host.address}`,
      '--unix_socket_directories=',
      '--dynamic_shared_memory_type=mmap', // a killed server would leave files in /dev/shm
    ],
  ],
  initialize: ([primary, ...standbys]) =>
    retry(
      async () =>
        (await query(
          primary,
          "select count(*) from pg_stat_replication where state = 'streaming'",
        )) === `${standbys.length}`,
    ),
  status: async (host) => {
    const row = await query(
      host,
      'select pg_is_in_recovery(), timeline_id from pg_control_checkpoint()',
    );
    return { leads: row.startsWith('f'), epoch: Number(row.slice(2)) };
  },
  write: (host, value) => query(host, `update x set value = '${value}'`),
  read: (host) => query(host, 'select value from x'),
};
