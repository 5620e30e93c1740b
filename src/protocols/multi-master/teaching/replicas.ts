import {
  type Copy,
  defineCopies,
  defineReplica,
  keyCopy,
  keyHoldings,
  operationIdOf,
  versionData,
} from '../../../kit/internal.ts';
import { multiMasterNode } from '../algorithm/multi-master.ts';
import { dominates, type Item } from '../algorithm/versions.ts';

/** Servers are compared by their versions and version vectors. */
export const replicaData = defineReplica(multiMasterNode, ({ items }) =>
  versionData({
    versions: new Map([...items].map(([key, { versions }]) => [key, versions])),
    hasSeen: ({ vector }, key) => dominates(items.get(key)?.known ?? [], vector),
    describe: ({ request, stamp, value, vector }, key) => ({
      id: `${stamp.node} ${vector.join()}`,
      label: `${key}=${value ?? 'deleted'}`,
      detail: `written at ${stamp.node}`,
      operation: operationIdOf(request),
    }),
  }),
);

const itemCopies = ([key, { versions }]: readonly [
  string,
  Pick<Item, 'versions'>,
]): readonly Copy[] =>
  versions.map(({ request, stamp, value }) =>
    keyCopy(key, value, 'applied', {
      version: `written at ${stamp.node}`,
      request: operationIdOf(request),
    }),
  );

/** Concurrent versions share their key’s slot. */
export const copyPresentation = defineCopies(multiMasterNode, {
  held: ({ items }) => keyHoldings([...items].flatMap(itemCopies)),
  carried: (message) =>
    message.type === 'update'
      ? itemCopies([message.key, { versions: [message.version] }])
      : message.items.flatMap(itemCopies),
});
