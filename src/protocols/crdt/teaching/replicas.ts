import {
  byNodeNumber,
  type Copy,
  commandText,
  defineCopies,
  defineReplica,
  keyCopy,
  keyHoldings,
  type Operation,
  operationCopies,
  thresholdGroup,
  versionData,
} from '../../../kit/internal.ts';
import {
  formatObject,
  type ReplicatedObject,
  type TypeChoice,
  typeOf,
} from '../algorithm/objects.ts';
import { replicaNode } from '../algorithm/replica.ts';
import type { Timestamp } from '../algorithm/types/data-type.ts';
import type { Vector } from '../algorithm/vectors.ts';

/** An object, with what its replica had applied. */
interface Version extends ReplicatedObject {
  readonly objectId: string;
  readonly vector: Vector;
  /** Whether the replica has no other object. */
  readonly isAlone: boolean;
}

/** Replicas are compared by their objects. One has seen another’s state if merging it changes nothing. */
export const replicaData = defineReplica(replicaNode, ({ objects, self, vector }) => {
  const { parameters } = self;
  const site = { now: 0, parameters, ruleEnabled: () => true };
  const isLastWriterWins = ({ family }: ReplicatedObject): boolean =>
    family === 'Register' && parameters.registerType === 'lww';
  const idOf = ({ family, payload }: ReplicatedObject): string =>
    typeOf(family, parameters)
      .entries(payload)
      .map(({ id, isDeleted, value }) => `${id} ${value} ${isDeleted}`)
      .sort()
      .join();
  const hasSeen = (other: Version): boolean => {
    const own = objects.get(other.objectId);
    if (own === undefined) return false;
    const payload = typeOf(own.family, parameters).merge(own.payload, other.payload, site, [
      vector,
      other.vector,
    ]);
    if (idOf({ ...own, payload }) !== idOf(own)) return false;
    if (!isLastWriterWins(own)) return true;
    // A later timestamp also wins over a write that has not arrived. The vector tells, if it counts only that write's object.
    const { replica } = other.payload as Timestamp; // the payload of a register that has been written
    return (vector[replica] ?? 0) >= (other.isAlone ? (other.vector[replica] ?? 0) : 1);
  };
  const versions = new Map<string, readonly Version[]>();
  for (const [objectId, object] of objects)
    versions.set(object.key, [
      ...(versions.get(object.key) ?? []),
      { ...object, objectId, vector, isAlone: objects.size === 1 },
    ]);
  return versionData({
    versions,
    hasSeen,
    describe: (object) => ({
      id: idOf(object),
      label: `${object.key}=${formatObject(object, parameters)}`,
      // Concurrent counters can have the same total.
      ...(object.family === 'Counter' && {
        detail: typeOf(object.family, parameters)
          .entries(object.payload)
          .map(({ id, value }) => `${value} at ${id}`)
          .join(', '),
      }),
      isMerged: !isLastWriterWins(object),
    }),
  });
});

const objectCopies = (object: ReplicatedObject): readonly Copy[] => {
  const { family, key, payload } = object;
  // A message does not name its data type, but only the tagged types have a list as their payload.
  const types: TypeChoice = Array.isArray(payload)
    ? { counterType: 'grow', registerType: 'mv', setType: 'observed' }
    : { counterType: 'grow', registerType: 'lww', setType: 'grow' };
  const type = typeOf(family, types);
  const entries = type.entries(payload);
  if (family === 'Register' && entries.length > 1)
    return entries.map(({ id, value }) => keyCopy(key, value, 'applied', { version: id }));
  const values = type.values(payload);
  const copy = keyCopy(key, formatObject(object, types), 'applied', { value: values.join() });
  if (family === 'Set' || family === 'Text')
    return [
      {
        ...copy,
        elements: values,
        contains: values.map((value) => commandText({ kind: 'insert', key, value })),
      },
    ];
  if (family !== 'Counter') return [copy];
  // Concurrent counters can have the same total.
  const version = entries
    .toSorted((a, b) => byNodeNumber(a.id, b.id))
    .map(({ id, value }) => `${id}:${value}`)
    .join(' ');
  return [{ ...copy, version, note: version }];
};

/** An increment or a removal leaves no value of its own at a replica, so it has no hue that a reader would look for there. */
const editCopies = (operation: Operation, more?: Partial<Copy>): readonly Copy[] =>
  operationCopies({ operation }, 'held', {
    ...(['add', 'remove', 'deleteAt'].includes(operation.kind) && { colour: 'neutral' }),
    ...more,
  });

/** A replica shows each object’s merged state, and the operations that wait for their causal predecessors. */
export const copyPresentation = defineCopies(replicaNode, {
  structure: ({ self }, servers) => ({
    groups: [
      thresholdGroup(
        'Takes an edit',
        1,
        servers,
        'needs no quorum',
        `the others ${self.parameters.propagation === 'state' ? 'merge' : 'apply'} it later`,
      ),
    ],
  }),
  requestCopies: editCopies,
  held: ({ heldBack, objects }) =>
    keyHoldings(
      [...objects.values()].flatMap(objectCopies),
      heldBack.flatMap(({ edit }) => editCopies(edit, { note: 'held back' })),
    ),
  carried: (message) => {
    if (message.type === 'state') return [...message.objects.values()].flatMap(objectCopies);
    return message.type === 'operation' ? editCopies(message.update.edit) : null;
  },
});
