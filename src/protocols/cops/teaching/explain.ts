import {
  carrierDescriber,
  defineWhyNot,
  describeObstacles,
  explainClientWait,
  explainWait,
  formatCount,
  formatTruncatedList,
  narrator,
  nodeDescription,
  type Protocol,
} from '../../../kit/internal.ts';
import { formatCentre, formatVersion } from '../../families/causal/data-centres.ts';
import { explainBacklog } from '../../families/causal/presentation.ts';
import { describeVersionedStore, formatWrite } from '../../families/causal/store.ts';
import { copsNode } from '../algorithm/server.ts';
import { type Message, ownCentre, primaryOf } from '../algorithm/state.ts';
import { checks } from '../algorithm/store.ts';
import { cite, rules } from '../paper.ts';
import { copyPresentation } from './replicas.ts';

const MAX_LISTED = 4;

/** Describes a server. Committed writes are filled cells, and those being checked are outlined. */
export const describeNode: Protocol['describeNode'] = (state) => {
  const server = copsNode.of(state);
  const { clock, store, waiting } = server;
  const centre = formatCentre(ownCentre(server));
  return nodeDescription({
    ...describeVersionedStore(server, waiting),
    role: waiting.length > 0 ? 'Holding back' : 'Replica',
    ...(waiting.length > 0 ? { tone: 'active' } : {}),
    belief: `stores ${formatCount(store.size, 'key')} in ${centre}`,
    fields: {
      'data centre': centre,
      'Lamport clock': clock,
      waiting: formatTruncatedList(waiting.map(formatWrite), MAX_LISTED) || 'none',
    },
  });
};

/** Labels a message, colouring it by the write that it carries. */
export const describeMessage = carrierDescriber<Message>(copyPresentation, {
  put: (put) => ['data', `PUT ${formatWrite(put)}`],
  get: ({ key, version }) => ['vote', `GET ${version === null ? key : formatVersion(version)}`],
  result: ({ key, write }) => [
    'acknowledgement',
    write === null ? `no ${key}` : formatWrite(write),
  ],
  putAfter: ({ write }) => ['data', `PUT_AFTER ${formatWrite(write)}`],
  depCheck: ({ version }) => ['vote', `DEP_CHECK ${formatVersion(version)}`],
  depDone: ({ version }) => ['commit', `HAVE ${formatVersion(version)}`],
  ack: () => ['heartbeat', 'ACK'],
});

/** Explains an event. */
export const narrate = narrator(rules, cite, {
  joinsNotes: true,
  onRestart: () => ({
    text: 'restarts and recovers its versions and replication queues from disk',
  }),
});

/** Explains held writes, unanswered clients and unacknowledged replication. */
export const whyNot = defineWhyNot(copsNode.read, (server, around) => [
  ...server.waiting.slice(0, MAX_LISTED).map((write) => {
    const reasons = checks
      .unmet(server, write.nearest)
      .map(
        (version) =>
          `it depends on ${formatVersion(version)} from ${version.origin}, which is not known to be committed on ${primaryOf(server, version.key)}`,
      );
    return {
      ...explainWait(
        `Why has ${around.id} not committed ${formatWrite(write)}?`,
        ...(reasons.length > 0
          ? reasons
          : [`an earlier write of ${write.key} from ${write.origin} is still waiting`]),
      ),
      statement: `for the writes that precede ${formatWrite(write)}`,
    };
  }),
  ...[...server.calls].map(([client, { context, outstanding }]) => ({
    ...explainClientWait(
      client,
      `Why has ${around.id} not replied to ${client}?`,
      `the request needs each key’s primary in ${formatCentre(context.centre)}, and ${describeObstacles([...new Set(outstanding.map(({ key }) => primaryOf(server, key, context.centre)))], around)}`,
    ),
    statement: `for the primaries of ${client}’s keys`,
    peers: outstanding.map(({ key }) => primaryOf(server, key, context.centre)),
  })),
  ...explainBacklog(server, around),
]);
