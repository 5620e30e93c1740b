import { execute, retry } from '../host/shell.ts';
import { decode, encode, int32 } from './bson.ts';
import type { RealSystemProgram, ServerHost } from './program.ts';
import { exchange } from './socket.ts';

const OP_MSG = 2_013;
const HEADER_BYTES = 21;

interface Reply {
  readonly ok?: number;
  readonly writeErrors?: object;
  readonly writeConcernError?: object;
  readonly isWritablePrimary?: boolean;
  readonly setName?: string;
  readonly secondary?: boolean;
  readonly lastWrite?: { readonly opTime: { readonly t: number } };
  readonly cursor?: { readonly firstBatch: Readonly<Record<number, { readonly value: string }>> };
}

const send = async ({ address }: ServerHost, command: object, $db = 'test'): Promise<Reply> => {
  const body = encode({ ...command, $db });
  const header = [HEADER_BYTES + body.length, 1, 0, OP_MSG, 0].map(int32);
  const bytes = await exchange(
    address,
    27_017,
    [Buffer.concat([...header, Buffer.of(0), body])],
    (part) => part.length >= 4 && part.length >= part.readInt32LE(),
  );
  const reply: Reply = decode(bytes.subarray(HEADER_BYTES));
  if (!reply.ok || reply.writeErrors || reply.writeConcernError)
    throw new Error(JSON.stringify(reply));
  return reply;
};

/** A MongoDB replica set. */
export const mongodb: RealSystemProgram = {
  id: 'mongodb',
  needs: ['mongod'],
  settings:
    'electionTimeoutMillis 4000, heartbeatIntervalMillis 800, default write concern (majority), read concern (local) and read preference (primary)',
  timeoutMillis: 4_000,
  version: () => execute(['mongod', '--version']),
  commands: ({ address, folder }) => [
    [
      'mongod',
      '--replSet=main',
      `--bind_ip=${address}`,
      `--dbpath=${folder}`,
      '--nounixsocket',
      '--quiet',
      '--oplogSize=50',
      '--wiredTigerCacheSizeGB=0.25',
      '--setParameter=diagnosticDataCollectionEnabled=false',
    ],
  ],
  initialize: async (hosts) => {
    const members = hosts.map(({ address, number }) => ({ _id: number, host: address }));
    const settings = { electionTimeoutMillis: 4_000, heartbeatIntervalMillis: 800 };
    // An attempt that times out may still succeed.
    await retry(
      async () =>
        (await send(hosts[0], { hello: 1 })).setName ??
        send(hosts[0], { replSetInitiate: { _id: 'main', members, settings } }, 'admin'),
    );
    for (const host of hosts)
      await retry(async () => {
        const { isWritablePrimary, secondary } = await send(host, { hello: 1 });
        return isWritablePrimary === true || secondary === true;
      });
  },
  status: async (host) => {
    const { isWritablePrimary = false, lastWrite } = await send(host, { hello: 1 });
    return { leads: isWritablePrimary, epoch: lastWrite?.opTime.t ?? 0 };
  },
  write: (host, value) =>
    send(host, { update: 'keys', updates: [{ q: { _id: 'x' }, u: { value }, upsert: true }] }),
  read: async (host) => (await send(host, { find: 'keys' })).cursor?.firstBatch[0]?.value ?? '',
};
