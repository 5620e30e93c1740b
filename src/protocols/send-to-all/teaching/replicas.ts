import {
  commandEntry,
  commandText,
  defineCopies,
  defineReplica,
  listData,
  operationCopies,
  storeHoldings,
  thresholdGroup,
} from '../../../kit/internal.ts';
import { sendToAllNode } from '../algorithm/send-to-all.ts';

/** Replicas are compared by the order in which they have executed writes. */
export const replicaData = defineReplica(sendToAllNode, ({ executed }) =>
  listData(executed, (write) => commandEntry(commandText(write.operation), write)),
);

/** A replica shows the values that its own order of writes has left. */
export const copyPresentation = defineCopies(sendToAllNode, {
  structure: (_, servers) => ({
    groups: [
      thresholdGroup(
        'Takes a write',
        1,
        servers,
        'replies without waiting',
        'sends each copy once',
      ),
    ],
  }),
  held: ({ values }) => storeHoldings(values),
  carried: (message) => operationCopies(message),
});
