import {
  byNodeNumber,
  defineWhyNot,
  describeObstacles,
  explainWait,
  formatCount,
  formatDuration,
  formatList,
  formatPreview,
  formatTruncatedList,
  inKeyOrder,
  lazyNodeDescription,
  messageDescriber,
  type NodeState,
  narrator,
  operationText,
  type Protocol,
} from '../../../kit/internal.ts';
import { formatObject, readElements, readKey, typeOf } from '../algorithm/objects.ts';
import { peersBehind, replicaNode } from '../algorithm/replica.ts';
import type { Message, Update } from '../algorithm/state.ts';
import { contains, formatTag, formatVector } from '../algorithm/vectors.ts';
import { cite, rules } from '../paper.ts';

/** Returns what reads of each key would see at a replica. */
export const replicaContent = (state: NodeState) => {
  const { objects, self } = replicaNode.of(state);
  return inKeyOrder(
    new Map([...objects.values()].map(({ key }) => [key, readKey(objects, key, self.parameters)])),
  );
};

/** Lists the entries of a replica's only object if it is a counter, because different counters can have the same total. */
const counterEntries = (state: NodeState): string | undefined => {
  const { objects, self } = replicaNode.of(state);
  const [object] = objects.values();
  if (objects.size > 1 || object?.family !== 'Counter') return undefined;
  return typeOf(object.family, self.parameters)
    .entries(object.payload)
    .toSorted((one, other) => byNodeNumber(one.id, other.id))
    .map(({ id, value }) => `${id}: ${value}`)
    .join(', ');
};

/** Describes a replica for the stage and the inspector. */
export const describeNode: Protocol['describeNode'] = (state) => {
  const { objects, vector, heldBack, self } = replicaNode.of(state);
  const count = Object.values(vector).reduce((sum, each) => sum + each, 0);
  return lazyNodeDescription(
    {
      role: 'Replica',
      belief: `has applied ${formatCount(count, 'update')}`,
      detail: counterEntries(state),
    },
    () => {
      const values = inKeyOrder(objects).map(
        ([, object]) => `${object.key}=${formatObject(object, self.parameters)}`,
      );
      return {
        items: values,
        value: formatPreview(values.toSorted()),
        replica: replicaContent(state),
        elements: new Map(
          [...objects.values()].map(({ key }) => [
            key,
            readElements(objects, key, self.parameters),
          ]),
        ),
        fields: {
          objects: values.join('; ') || 'none',
          'version vector': formatVector(vector),
          'held back': heldBack.map(formatTag).join(' ') || null,
        },
      };
    },
  );
};

const formatEdit = ({ edit }: Update): string => {
  if (edit.kind === 'insert' || edit.kind === 'remove')
    return `${edit.kind === 'insert' ? 'add' : 'remove'} ${edit.value}`;
  if (edit.kind === 'insertAt') return `insert ${edit.value}`;
  return edit.kind === 'deleteAt' ? 'delete' : operationText(edit);
};

const labelMessage = messageDescriber<Message>({
  state: ({ objects }) => [
    'data',
    `STATE ${formatPreview(
      [...objects.values()].map(({ key }) => key),
      2,
    )}`,
  ],
  operation: ({ update }) => ['data', `OP ${formatEdit(update)}`],
  probe: () => ['heartbeat', 'PROBE'],
  version: () => ['acknowledgement', 'VERSION'],
});

/** Describes a message. The exchange of version vectors is routine. */
export const describeMessage: Protocol['describeMessage'] = (message) => ({
  ...labelMessage(message),
  isRoutine: message.type === 'probe' || message.type === 'version',
});

/** Any running replica can serve clients. */
export const describePart: Protocol['describePart'] = (size) =>
  size > 0
    ? { text: 'can read and write', brief: 'available', able: true }
    : { text: 'has no running replica', brief: 'down', able: false };

/** Explains held-back operations and unconfirmed updates. */
export const whyNot = defineWhyNot(replicaNode.read, (server, around) => {
  const waits = server.heldBack.slice(0, 3).map((update) => {
    const missing = Object.entries(update.past)
      .map(([replica, sequence]) => ({ replica, sequence }))
      .filter((tag) => !contains(server.vector, tag));
    return {
      ...explainWait(
        `Why has ${around.id} not applied “${formatEdit(update)}”?`,
        `causal delivery requires it to apply ${formatList(missing.map(formatTag))} first`,
      ),
      statement: `for the updates that precede “${formatEdit(update)}”`,
    };
  });
  const behind = peersBehind(server);
  return behind.length === 0
    ? waits
    : [
        ...waits,
        {
          ...explainWait(
            `Why are ${around.id}’s updates not confirmed everywhere?`,
            `replicas synchronise every ${formatDuration(server.self.parameters.syncInterval)}, and ${describeObstacles(behind, around)}`,
          ),
          statement: 'for its updates to be confirmed',
          peers: behind,
        },
      ];
});

/** Narrates events. A restart names the values on disk. */
export const narrate = narrator(rules, cite, {
  onRestart: ({ after }) => {
    const replica = replicaNode.read(after);
    if (replica === null) return null;
    const values = [...replica.objects.values()].map(
      (each) => `${each.key}=${formatObject(each, replica.self.parameters)}`,
    );
    return { text: `restarts with ${formatTruncatedList(values, 2) || 'no updates'} on disk` };
  },
});
