import {
  carrierDescriber,
  defineWhyNot,
  describeObstacles,
  explainClientWait,
  explainWait,
  formatCount,
  formatList,
  formatTruncatedList,
  narrator,
  nodeDescription,
  type Protocol,
} from '../../../kit/internal.ts';
import { explainBacklog } from '../../families/causal/presentation.ts';
import { describeVersionedStore, formatWrite } from '../../families/causal/store.ts';
import { formatVector } from '../../families/causal/vectors.ts';
import { siteNode } from '../algorithm/site.ts';
import type { Message } from '../algorithm/state.ts';
import { awaitedSenders } from '../algorithm/updates.ts';
import { cite, rules } from '../paper.ts';
import { copyPresentation } from './replicas.ts';

const MAX_LISTED = 4;

/** Describes a site. Applied updates are filled cells, and held ones are outlined. */
export const describeNode: Protocol['describeNode'] = (state) => {
  const server = siteNode.of(state);
  const { applied, fetches, sent, store, waiting } = server;
  const waits = waiting.length + fetches.size > 0;
  return nodeDescription({
    ...describeVersionedStore(server, waiting),
    role: waits ? 'Waiting' : 'Site',
    ...(waits ? { tone: 'active' } : {}),
    belief: `stores ${formatCount(store.size, 'key')}`,
    fields: {
      applied: formatVector(applied),
      sent: formatVector(sent),
      waiting: formatTruncatedList(waiting.map(formatWrite), MAX_LISTED) || 'none',
    },
  });
};

/** Labels a message, colouring it by the write that it carries. */
export const describeMessage = carrierDescriber<Message>(copyPresentation, {
  update: ({ write }) => ['data', `UPDATE ${formatWrite(write)}`],
  fetch: ({ key }) => ['vote', `FETCH ${key}`],
  value: ({ write }) => [
    'acknowledgement',
    `VALUE ${write === null ? 'none' : formatWrite(write)}`,
  ],
  ack: () => ['heartbeat', 'ACK'],
});

/** Any site accepts writes, but a read needs a replica that is recent enough. */
export const describePart: Protocol['describePart'] = (size, total) => {
  if (size === 0) return { text: 'has no running site', brief: 'down', able: false };
  return size === total
    ? { text: 'can read and write', brief: 'available', able: true }
    : { text: 'can write; reads may wait', brief: 'can write', able: 'partly' };
};

/** Explains an event. */
export const narrate = narrator(rules, cite, {
  joinsNotes: true,
  onRestart: () => ({ text: 'restarts and recovers its keys, counters and queues from disk' }),
});

/** Explains held updates, delayed reads and unacknowledged updates. */
export const whyNot = defineWhyNot(siteNode.read, (server, around) => [
  ...server.waiting.slice(0, MAX_LISTED).map((write) => ({
    ...explainWait(
      `Why has ${around.id} not applied ${formatWrite(write)}?`,
      `its matrix counts earlier updates from ${formatList(awaitedSenders(server, write))} that ${around.id} has not applied`,
    ),
    statement: `for the updates that precede ${formatWrite(write)}`,
    peers: awaitedSenders(server, write),
  })),
  ...[...server.fetches].map(([client, { key, needs }]) => ({
    ...explainClientWait(
      client,
      `Why has ${around.id} not read ${key} for ${client}?`,
      `the client’s matrix requires ${formatVector(needs)} here, and ${around.id} has applied ${formatVector(server.applied)}`,
    ),
    statement: `for updates that ${client} depends on`,
  })),
  ...[...server.reads]
    .filter(([, { replicas }]) => !replicas.includes(around.id))
    .map(([client, { key, replicas }]) => ({
      ...explainClientWait(
        client,
        `Why has ${around.id} not replied to ${client}?`,
        `key ${key} is stored only on ${formatList(replicas)}, and ${describeObstacles(replicas, around)}`,
      ),
      statement: `for a replica’s value of ${key}`,
      peers: replicas,
    })),
  ...explainBacklog(server, around),
]);
