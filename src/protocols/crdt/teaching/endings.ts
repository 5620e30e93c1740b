import {
  type ClusterView,
  type Condition,
  type Fate,
  isSameValue,
  type NoteReader,
  type OperationRecord,
  readNotes,
  say,
} from '../../../kit/internal.ts';
import {
  type FateReader,
  freshnessOf,
  readFate,
  returnedValue,
} from '../../families/stores/fates.ts';
import { precedesRequest } from '../../families/stores/judge-read.ts';
import { serversWhere } from '../../families/stores/reach.ts';
import {
  compareStores,
  discardedFate,
  ownSuccessorsOf,
  spreadFate,
} from '../../families/stores/spread.ts';
import { isEdit, objectIdOf, readKey, valuesOf } from '../algorithm/objects.ts';
import type { Replica, Update } from '../algorithm/state.ts';
import { contains, formatVector } from '../algorithm/vectors.ts';
import type { note } from './notes.ts';
import { reusedTagFate } from './reused-tags.ts';

/** Returns the recent notes with these IDs. */
export const notesIn: NoteReader<Replica, typeof note> = readNotes;

type View = ClusterView<Replica>;

const updateOf = ({ id }: OperationRecord, cluster: View): Update | undefined =>
  notesIn(cluster, 'apply').find(
    ({ data, node, operation }) => operation === id && data.update.replica === node,
  )?.data.update;

const describeRead = (read: OperationRecord, key: string, cluster: View): Fate | null => {
  const served = notesIn(cluster, 'read').find(({ operation }) => operation === read.id);
  if (!served || read.outcome !== 'ok') return null;
  const edits = cluster.requests.filter(
    ({ operation }) => isEdit(operation) && operation.key === key,
  );
  const isUnknown = (edit: OperationRecord): boolean => {
    const update = updateOf(edit, cluster);
    return update !== undefined && !contains(served.server.vector, update);
  };
  const local = say`${{ server: served.node }} answered from its own copy, without coordination.`;
  if (edits.length > 0 && freshnessOf(read, cluster))
    return readFate(read, cluster, (write) =>
      write && updateOf(write, cluster) && !isUnknown(write)
        ? say`${{ server: served.node }} had received it, but kept another write in the merge.`
        : local,
    );
  // The value of a counter or a set does not show which updates it includes.
  const missed = edits.filter((edit) => precedesRequest(edit, read) && isUnknown(edit));
  // A replica that has never heard of a counter has its initial value.
  const value =
    returnedValue(read) ??
    (edits.some(({ operation }) => operation.kind === 'add') ? '0' : 'nothing');
  const returned = say`Your read of ${{ key }} returned ${{ result: value }}`;
  return missed.length === 0
    ? {
        kind: 'read',
        effect: 'done',
        label: 'Answered',
        holders: null,
        value: read.id,
        ...say`${returned}. ${local}`,
      }
    : {
        kind: 'stale-read',
        effect: 'inconsistent',
        label: 'Stale',
        holders: null,
        value: read.id,
        ...say`${returned} and missed ${{ count: missed.length }} acknowledged ${missed.length > 1 ? 'updates' : 'update'}, which had not reached ${{ server: served.node }}. A replica answers from its own copy.`,
      };
};

/** Whether an edit is meant to undo one that it follows. */
const replaces = (later: Update['edit'], edit: Update['edit']): boolean =>
  later.key === edit.key &&
  (edit.kind !== 'insert' || (later.kind === 'remove' && later.value === edit.value));

/** Says which replicas have merged an update, or which updates a read has missed. */
export const fate: FateReader<Replica> = (request, cluster) => {
  const { operation } = request;
  if (operation.kind === 'get') return describeRead(request, operation.key, cluster);
  const update = updateOf(request, cluster);
  if (!update) return null;
  const successors = notesIn(cluster, 'apply')
    .map(({ data }) => data.update)
    .filter((other) => replaces(other.edit, update.edit) && contains(other.past, update));
  const isOverwritten =
    successors.length > 0 ||
    ownSuccessorsOf(request, cluster).some((later) => updateOf(later, cluster));
  const confused = isOverwritten ? null : reusedTagFate(request, cluster, update);
  if (confused) return confused;
  const hasApplied = ({ vector }: Replica): boolean => contains(vector, update);
  const stores = (replica: Replica): boolean => {
    if (operation.kind !== 'put' && operation.kind !== 'insert') return hasApplied(replica);
    const { objects, self, vector } = replica;
    const object = objects.get(objectIdOf(operation));
    if (!hasApplied(replica) || !valuesOf(object, self.parameters).includes(operation.value))
      return false;
    // A set compares its elements, but a register may hold another write of the same value.
    if (operation.kind === 'insert') return true;
    return self.parameters.registerType === 'lww'
      ? isSameValue(object?.payload, update.effect)
      : !successors.some((each) => contains(vector, each));
  };
  const isInsert = operation.kind === 'insert';
  const canLose = ({ self: { parameters } }: Replica): boolean =>
    isInsert ? parameters.setType === 'twoPhase' : parameters.registerType === 'lww';
  const losers = cluster.where(
    (replica) => canLose(replica) && hasApplied(replica) && !stores(replica),
  );
  return losers.length > 0 && !isOverwritten
    ? discardedFate(
        request,
        cluster,
        losers,
        serversWhere(cluster, stores),
        isInsert
          ? 'a two-phase set can never add an element again once it is removed'
          : 'a last-writer-wins register keeps only one of two writes',
      )
    : spreadFate(request, cluster, { hasApplied, stores });
};

/** Says whether the replicas have converged. Equal values can hide different updates. */
export const condition = (cluster: View): Condition | null => {
  const { running } = cluster;
  const haveSameUpdates = new Set(running.map(({ state }) => formatVector(state.vector))).size <= 1;
  const known = running.flatMap(({ state }) => [...state.objects.values()]);
  const comparison = compareStores(cluster, {
    entries: ({ objects, self }) =>
      known.map(
        ({ family, key }) =>
          [
            key,
            readKey(objects, key, self.parameters) ?? (family === 'Counter' ? '0' : 'empty'),
          ] as const,
      ),
    siblingKeys: ({ objects, self }) =>
      [...objects.values()]
        .filter((each) => each.family === 'Register' && valuesOf(each, self.parameters).length > 1)
        .map(({ key }) => key),
    repair: haveSameUpdates
      ? 'Their version vectors are equal, so this violates strong convergence.'
      : 'Replicas need to agree only once they have the same updates.',
    availability: 'Each accepts updates on its own, because a CRDT needs no quorum.',
    alone:
      'The only running replica still accepts updates, which the others merge when they return.',
  });
  return comparison?.kind === 'agree' && !haveSameUpdates
    ? {
        kind: 'unmerged',
        label: 'Not merged',
        harm: 'divergence',
        text: 'The running replicas show the same values, but have not received the same updates.',
      }
    : comparison;
};
