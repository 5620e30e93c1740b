/** A replica that has lost its disk numbers its updates from 1 again, so version vectors confuse two of them. */
import {
  type ClusterView,
  type EmittedNote,
  type Fate,
  isSameValue,
  type NodeId,
  type OperationRecord,
  say,
} from '../../../kit/internal.ts';
import { userWrite } from '../../families/stores/fates.ts';
import { reachOf, serversWhere } from '../../families/stores/reach.ts';
import { objectIdOf, valuesOf } from '../algorithm/objects.ts';
import type { Replica, Update } from '../algorithm/state.ts';
import { contains, formatTag } from '../algorithm/vectors.ts';

type Arrival = EmittedNote<Replica, { readonly update?: Update; readonly from?: NodeId }>;

/** Returns the update that each replica has under a tag: the one that brought the tag into its vector. */
const traceTag = (cluster: ClusterView<Replica>, tag: Update): ReadonlyMap<NodeId, Update> => {
  const known = new Map<NodeId, Update>();
  const notes: readonly Arrival[] = cluster.notes('apply', 'merge-newer', 'concurrent');
  for (const { before, data, node, server } of notes) {
    const update = data.update ?? known.get(data.from ?? '');
    const isNew = !contains(before.vector, tag) && contains(server.vector, tag);
    if (isNew && update && formatTag(update) === formatTag(tag)) known.set(node, update);
  }
  return known;
};

/** Reports an update that some replicas lack although their vectors include its tag. Returns null if there are none. */
export const reusedTagFate = (
  request: OperationRecord,
  cluster: ClusterView<Replica>,
  update: Update,
): Fate | null => {
  const { edit, replica: source, sequence } = update;
  const made = cluster
    .notes<{ readonly update: Update }>('apply')
    .filter(
      ({ before, data, node }) =>
        node === source &&
        data.update.replica === source &&
        data.update.sequence === sequence &&
        !contains(before.vector, update),
    );
  const own = made.find(({ data }) => data.update === update);
  const twin = made.findLast(({ data }) => data.update !== update);
  if (!own || !twin) return null;
  const traced = traceTag(cluster, update);
  const objectAt = ({ objects }: Replica) => objects.get(objectIdOf(edit));
  const has = (replica: Replica): boolean => {
    // A later STATE message merges the payloads, whatever the vectors say.
    const [isOwn, isTwin] = [own, twin].map(({ server }) =>
      edit.kind === 'put' || edit.kind === 'insert'
        ? new Set(
            [server, replica].map((each) =>
              valuesOf(objectAt(each), each.self.parameters).includes(edit.value),
            ),
          ).size === 1
        : isSameValue(objectAt(server), objectAt(replica)),
    );
    return isOwn === isTwin ? traced.get(replica.self.id) === update : isOwn === true;
  };
  const nodes = serversWhere(cluster, (each) => contains(each.vector, update) && !has(each));
  if (nodes.length === 0) return null;
  const holders = serversWhere(cluster, (each) => contains(each.vector, update) && has(each));
  const isLater = own.atMicros > twin.atMicros;
  return {
    kind: 'tag-reused',
    ...(isLater
      ? { effect: 'lost', label: 'Lost', holders, keepsCopies: true }
      : reachOf(cluster, 'Replicated', holders, nodes)),
    nodes,
    value: request.id,
    ...say`${userWrite(request)} is ${isLater ? 'lost to' : 'missing at'} ${{ nodes }}, because ${{ source }} lost its disk and gave two updates the same tag. Version vectors cannot tell them apart.`,
  };
};
