import { writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { execute, findProgram, retry } from '../host/shell.ts';
import type { RealSystemProgram, ServerHost } from './program.ts';
import { exchange } from './socket.ts';

const PORT = 2_181;
const GET_DATA = 4;
const SET_DATA = 5;
const ANY_VERSION = -1;
/** Long enough that no session's expiry adds a transaction during an experiment. */
const SESSION_MILLIS = 600_000;

/** Encodes an integer, or bytes after their length, as ZooKeeper's Jute format does. */
const encode = (field: number | string | Buffer): Buffer => {
  if (typeof field !== 'number')
    return Buffer.concat([encode(Buffer.byteLength(field)), Buffer.from(field)]);
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(field);
  return bytes;
};

/** Opens a session, applies an operation to the root znode, and returns the reply's body. */
const send = async (
  { address }: ServerHost,
  operation: number,
  ...rest: Buffer[]
): Promise<Buffer> => {
  const session = [0, 0, 0, SESSION_MILLIS, 0, 0, Buffer.alloc(16)].map(encode);
  const request = [...[1, operation, '/'].map(encode), ...rest];
  const reply = await exchange(
    address,
    PORT,
    [session, request].map((fields) => encode(Buffer.concat(fields))),
    (part) => part.length >= 4 && part.length >= 4 + part.readInt32BE(),
  );
  const error = reply.readInt32BE(16);
  if (error !== 0) throw new Error(`ZooKeeper returned error ${error}.`);
  return reply.subarray(20);
};

const read = async (host: ServerHost): Promise<string> => {
  const body = await send(host, GET_DATA, Buffer.of(0));
  return body.toString('utf8', 4, 4 + body.readInt32BE());
};

/** Runs a class from Apache's or Debian's layout. `zkServer.sh` would use the machine's configuration and logs. */
const java = (name: string): readonly string[] => {
  const scripts = dirname(findProgram('zkServer.sh') ?? '');
  const classes = `${scripts}/../lib/*:${scripts}/../../java/zookeeper.jar`;
  const options = ['-Xmx128m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-XX:-UsePerfData'];
  return ['java', ...options, '-cp', classes, `org.apache.zookeeper.${name}`];
};

/** A ZooKeeper ensemble. */
export const zookeeper: RealSystemProgram = {
  id: 'zookeeper',
  needs: ['java', 'zkServer.sh'],
  settings: 'tickTime=800, syncLimit=5, initLimit=10, a new session for each request, no sync',
  timeoutMillis: 4_000,
  version: () => execute(java('Version')),
  configure: async ({ address, folder, number }, hosts) => {
    const lines = [
      'tickTime=800',
      'syncLimit=5',
      'initLimit=10',
      `maxSessionTimeout=${SESSION_MILLIS}`,
      'admin.enableServer=false',
      `dataDir=${folder}`,
      `clientPort=${PORT}`,
      `clientPortAddress=${address}`,
      ...hosts.map((each) => `server.${each.number}=${each.address}:2888:3888`),
    ];
    await writeFile(join(folder, 'zoo.cfg'), lines.join('\n'));
    await writeFile(join(folder, 'myid'), `${number}`);
  },
  commands: ({ folder }) => [[...java('server.quorum.QuorumPeerMain'), join(folder, 'zoo.cfg')]],
  initialize: async (hosts) => {
    for (const host of hosts) await retry(() => read(host));
  },
  status: async ({ address }) => {
    const isComplete = (part: Buffer): boolean => /Node count|not currently/.test(`${part}`);
    const text = `${await exchange(address, PORT, ['srvr'], isComplete)}`;
    const zxid = BigInt(/Zxid: (\w+)/.exec(text)?.[1] ?? 0);
    return { leads: text.includes('Mode: leader'), epoch: Number(zxid >> 32n) };
  },
  write: (host, value) => send(host, SET_DATA, encode(value), encode(ANY_VERSION)),
  read,
};
