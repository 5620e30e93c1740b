import {
  type EmittedNote,
  formatDuration,
  formatServers,
  type NodeId,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { formatValue, type Server } from '../algorithm/state.ts';
import { condition, fate } from './endings.ts';

type Note<Data = unknown> = EmittedNote<Server, { token: number; worker: NodeId } & Data>;
type Access = Note<{ key: string; value: string | null }>;

const hasFencing = ({ self }: Pick<Access['server'], 'self'>): boolean =>
  self.rules['leases/fencing'] !== false;

const perLease = { subject: ({ data }: Note): number => data.token, maxStops: 2 };

/** The phases of one job under a lease. The node's own states are its chart. */
export const phases: TypedPhases<Server> = {
  decisions: ['queue', 'expired'],
  fate,
  condition,
  horizonMicros: seconds(10),
  commonStops: [],
  play: { grant: 'whole', fenced: 'whole', expired: 'brief', 'serve-read': 'brief' },
  stops: {
    acquire: {
      text: ({ nodes }) =>
        `${formatServers(nodes, 'sends', 'send')} ACQUIRE to the lock service, because a worker may use storage only while it holds the lease.`,
    },
    queue: {
      text: ({ data, node, server }: Note) =>
        `${node} queues ${data.worker}, because ${server.holder ? `the lease is granted to ${server.holder.worker}` : 'a lease from before its restart may still be valid'}.`,
    },
    grant: {
      ...perLease,
      text: ({ data, node, server: { self } }: Note) =>
        `${node} sends GRANT to ${data.worker} with ${hasFencing({ self }) ? 'fencing ' : ''}token ${data.token}. ${self.rules['leases/expiry'] === false ? 'It never expires, so a crashed holder would keep the lock.' : `The lease expires after ${formatDuration(self.parameters.leaseDuration)}, so a crashed holder cannot keep the lock.`}`,
    },
    'serve-read': {
      maxStops: 2,
      subject: ({ server }) => server.fence,
      text: ({ before, data, node, server }: Access) =>
        `The storage server ${node} answers READ with ${data.value === null ? `no value for ${data.key}` : formatValue(data.key, data.value)}${hasFencing(server) && server.fence > before.fence ? `, and remembers token ${server.fence} so that it can recognise an earlier holder` : ''}.`,
    },
    'send-write': {
      ...perLease,
      text: ({ data, node }: Access) =>
        `${node} sends WRITE ${formatValue(data.key, data.value)} with token ${data.token}. It cannot be sure that its lease will still be valid when the message arrives.`,
    },
    store: {
      ...perLease,
      isResult: true,
      text: ({ data, node, server }: Access) =>
        `${node} ${hasFencing(server) ? `accepts token ${data.token}` : 'checks no token,'} and stores ${formatValue(data.key, data.value)} for ${data.worker}.`,
    },
    fenced: {
      ...perLease,
      text: ({ data, node }: Note<{ fence: number; type: string }>) =>
        `${node} rejects ${data.worker}’s ${data.type}: its token ${data.token} is lower than ${data.fence}, which storage has already seen. This is fencing.`,
    },
    expired: {
      text: ({ data, node }: Note) =>
        `${data.worker}’s lease expires without a RELEASE. ${node} frees the lock, although it cannot tell whether ${data.worker} has crashed or is only slow.`,
    },
    resume: {
      text: ({ node }) =>
        `${node} has waited for one lease period since its restart, so any lease that it has forgotten has expired. It can grant again.`,
    },
  },
};
