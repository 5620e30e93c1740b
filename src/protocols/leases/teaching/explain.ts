import {
  cannot,
  defineWhyNot,
  describeObstacles,
  describeValues,
  explainWait,
  messageDescriber,
  narrator,
  nodeDescription,
  type Protocol,
} from '../../../kit/internal.ts';
import { leaseNode } from '../algorithm/node.ts';
import { formatValue, LOCK_SERVICE, type Message, STORAGE } from '../algorithm/state.ts';
import { cite, rules } from '../paper.ts';
import { lockStatus } from './replicas.ts';

/** Describes a server for the stage and the inspector. */
export const describeNode: Protocol['describeNode'] = (state) => {
  const server = leaseNode.of(state);
  const { fence, hasLease, jobs, lastToken, role, self, token, values, waiters } = server;
  if (self.id === LOCK_SERVICE)
    return nodeDescription({
      role: 'Lock service',
      epoch: lastToken || null,
      belief: `reports the lock as ${lockStatus(server)}`,
      value: lockStatus(server),
      replica: undefined,
      fields: { queue: waiters.map(({ worker }) => worker).join(', ') || 'empty' },
    });
  if (self.id === STORAGE)
    return nodeDescription({
      role: 'Storage',
      epoch: fence || null,
      belief: fence === 0 ? 'has seen no token' : `has seen tokens up to ${fence}`,
      ...describeValues(values),
      fields: { 'highest token': fence },
    });
  return nodeDescription({
    role: hasLease ? 'Holder' : 'Worker',
    leads: hasLease,
    epoch: token || null,
    belief: hasLease ? `believes it holds the lease with token ${token}` : 'holds no lease',
    value: role,
    replica: undefined,
    fields: { jobs: jobs.length },
  });
};

/** Labels a message and colours it by its token. */
export const describeMessage = messageDescriber<Message>(
  {
    acquire: ({ isRetry }) => [isRetry ? 'heartbeat' : 'vote', 'ACQUIRE'],
    grant: ({ token }) => ['commit', `GRANT token ${token}`],
    release: () => ['acknowledgement', 'RELEASE'],
    read: ({ key, token }) => ['vote', `READ ${key} token ${token}`],
    value: ({ key, value }) => ['acknowledgement', formatValue(key, value)],
    write: ({ key, token, value }) => ['data', `WRITE ${key}=${value} token ${token}`],
    written: () => ['acknowledgement', 'OK'],
    rejected: ({ fence, token }) => ['refusal', `REJECT ${token} < ${fence}`],
  },
  (message) => ('token' in message ? message.token : null),
);

/** A side of a partition needs the lock service, storage and a worker. */
export const describePart: Protocol['describePart'] = (size, total, live = []) => {
  const ids = live.map((state) => leaseNode.of(state).self.id);
  return size > 2 && (size === total || (ids.includes(LOCK_SERVICE) && ids.includes(STORAGE)))
    ? { able: true, text: 'can lock and write', brief: 'available' }
    : { able: false, ...cannot('complete a job'), brief: 'unavailable' };
};

export const narrate = narrator(rules, cite, {
  joinsNotes: true,
  onRestart: ({ node }) => ({
    text:
      node === STORAGE
        ? 'restarts with the data on its disk'
        : 'restarts with no record of who holds the lease',
  }),
});

/** Explains what a worker is waiting for. */
export const whyNot = defineWhyNot(leaseNode.read, ({ role }, around) => {
  if (role === 'reading' || role === 'writing')
    return [
      {
        ...explainWait(
          `Why is ${around.id} still ${role}?`,
          `it needs a reply from storage, and ${describeObstacles([STORAGE], around)}`,
        ),
        statement: 'for a reply from storage',
        peers: [STORAGE],
      },
    ];
  if (role !== 'acquiring') return [];
  const question = `Why does ${around.id} not hold the lease?`;
  const service =
    around.reach(LOCK_SERVICE) === 'open' ? leaseNode.read(around.stateOf(LOCK_SERVICE)) : null;
  if (service?.role === 'recovering')
    return [
      explainWait(
        question,
        'the lock service has restarted and is waiting for any earlier lease to expire',
      ),
    ];
  if (service?.holder && service.holder.worker !== around.id)
    return [
      explainWait(
        question,
        `${service.holder.worker} has not released the lock, and its lease has not expired`,
      ),
    ];
  return [
    {
      ...explainWait(
        question,
        `it needs a grant, and ${describeObstacles([LOCK_SERVICE], around)}`,
      ),
      statement: 'for the lease',
      peers: [LOCK_SERVICE],
    },
  ];
});
