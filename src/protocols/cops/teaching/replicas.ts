import { defineCopies, defineReplica } from '../../../kit/internal.ts';
import { globalReplicas, layoutOf } from '../../families/causal/data-centres.ts';
import { carriedWrite, causalHoldings, storeData } from '../../families/causal/replicas.ts';
import { copsNode } from '../algorithm/server.ts';

/** The replicas of a key are compared by their newest writes. */
export const replicaData = defineReplica(copsNode, (server) => {
  const { self } = server;
  return storeData(server, (key) => globalReplicas(layoutOf(self), key, 1).includes(self.id));
});

/** A replicated write stays outlined until its dependencies have arrived. */
export const copyPresentation = defineCopies(copsNode, {
  held: ({ waiting }, state) => causalHoldings(replicaData(state), waiting),
  carried: carriedWrite,
});
