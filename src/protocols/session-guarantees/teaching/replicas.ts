import {
  defineCopies,
  defineReplica,
  operationCopies,
  replicaHoldings,
  thresholdGroup,
} from '../../../kit/internal.ts';
import { storeData, versionedCopy } from '../../families/causal/replicas.ts';
import { replicaNode } from '../algorithm/replica.ts';

/** The replicas of a key are compared by their newest writes. */
export const replicaData = defineReplica(replicaNode, (server) => storeData(server));

/** A client’s write waits until anti-entropy has brought the writes that its session has seen. */
export const copyPresentation = defineCopies(replicaNode, {
  structure: ({ self }, servers) => ({
    groups: [
      thresholdGroup(
        'Takes a request',
        1,
        servers,
        `${self.parameters.whenBehind === 'wait' ? 'waits' : 'refuses'} if behind the client`,
      ),
    ],
  }),
  held: ({ waiting }, state) =>
    replicaHoldings(
      replicaData(state),
      [...waiting.values()].flatMap((request) =>
        operationCopies(request, 'held', { note: 'waits' }),
      ),
    ),
  carried: (message) =>
    message.type === 'writes' ? message.writes.map((write) => versionedCopy(write)) : null,
});
