import { execute } from '../host/shell.ts';
import { REQUEST_MILLIS, type RealSystemProgram, type ServerHost } from './program.ts';

interface Reply {
  readonly header: { readonly member_id: string };
  readonly leader?: string;
  readonly raftTerm?: string;
  readonly kvs?: readonly { readonly value: string }[];
}

const clientUrl = ({ address }: ServerHost): string => `http://${address}:2379`;
const peerUrl = ({ address }: ServerHost): string => `http://${address}:2380`;

const post = async (host: ServerHost, path: string, body: object): Promise<Reply> => {
  const response = await fetch(`${clientUrl(host)}/v3/${path}`, {
    method: 'POST',
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(REQUEST_MILLIS),
  });
  if (!response.ok) throw new Error(await response.text());
  return response.json();
};

/** Asks the leader to hand over to another member. */
export const moveLeader = async (leader: ServerHost, to: ServerHost): Promise<void> => {
  const { header } = await post(to, 'maintenance/status', {});
  await post(leader, 'maintenance/transfer-leadership', { targetID: header.member_id });
};

/** Returns etcd, whose members reach each other at the given addresses. */
export const etcdAt = (advertisedUrl: (host: ServerHost) => string): RealSystemProgram => ({
  id: 'etcd',
  needs: ['etcd'],
  settings: '--pre-vote (the default since 3.5), --election-timeout=2000, --heartbeat-interval=200',
  timeoutMillis: 2_000,
  version: () => execute(['etcd', '--version']),
  commands: (host, hosts) => [
    [
      'etcd',
      `--name=n${host.number}`,
      '--pre-vote',
      '--election-timeout=2000',
      '--heartbeat-interval=200',
      `--listen-client-urls=${clientUrl(host)}`,
      `--advertise-client-urls=${clientUrl(host)}`,
      `--listen-peer-urls=${peerUrl(host)}`,
      `--initial-advertise-peer-urls=${advertisedUrl(host)}`,
      `--initial-cluster=${hosts.map((each) => `n${each.number}=${advertisedUrl(each)}`).join(',')}`,
    ],
  ],
  status: async (host) => {
    const { header, leader, raftTerm } = await post(host, 'maintenance/status', {});
    return { leads: leader === header.member_id, epoch: Number(raftTerm) };
  },
  write: (host, value) => post(host, 'kv/put', { key: btoa('x'), value: btoa(value) }),
  read: async (host) =>
    atob((await post(host, 'kv/range', { key: btoa('x') })).kvs?.[0]?.value ?? ''),
});

/** etcd, through its JSON gateway. */
export const etcd: RealSystemProgram = etcdAt(peerUrl);
