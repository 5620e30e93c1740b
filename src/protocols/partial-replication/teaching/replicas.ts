import { defineCopies, defineReplica } from '../../../kit/internal.ts';
import { carriedWrite, causalHoldings, storeData } from '../../families/causal/replicas.ts';
import { siteNode } from '../algorithm/site.ts';
import { replicasOf } from '../algorithm/state.ts';

/** The replicas of a key are compared by their newest writes. */
export const replicaData = defineReplica(siteNode, (site) => ({
  ...storeData(site, (key) => replicasOf(site.self, key).includes(site.self.id)),
  // A site that is no replica of a key keeps a write of it only in its outbox.
  queued: () =>
    [...site.outbox]
      .flatMap(([to, queue]) => queue.slice(site.acknowledged.get(to) ?? 0))
      .map(({ write: { id, key, value } }) => ({ key, value, request: id })),
}));

/** A replicated write stays outlined until its dependencies have arrived. */
export const copyPresentation = defineCopies(siteNode, {
  held: ({ waiting }, state) => causalHoldings(replicaData(state), waiting),
  carried: carriedWrite,
});
