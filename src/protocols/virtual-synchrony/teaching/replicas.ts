import {
  type Copy,
  defineCopies,
  defineReplica,
  keyCopy,
  operationCopies,
  type ReplicaLog,
  slotPlace,
  storeHoldings,
  valueCopy,
  variableCopy,
} from '../../../kit/internal.ts';
import { groupNode } from '../algorithm/node.ts';
import { formatUpdate, type HistoryEntry, type Server, type Update } from '../algorithm/state.ts';
import { subscriptionsOf } from '../algorithm/topics.ts';

/**
 * Under total order, views and deliveries form one sequence. A member that delivered a multicast where
 * the others installed the next view is therefore in conflict with them, not behind.
 */
const sequenceOf = ({ history, replica, self, view }: Server): ReplicaLog<HistoryEntry> => {
  // A joiner's state was transferred, so its own deliveries before this view do not lead up to it.
  const firstView = view.survivors.includes(self.id) ? view.id - 1 : view.id;
  const known = history.filter((entry) => entry.view >= firstView);
  const length = view.id + replica.applied;
  const compactedLength = length - known.length;
  return {
    kind: 'log',
    axis: 'position',
    length,
    committedLength: length,
    compactedLength,
    entryAt: (index) => known[index - compactedLength - 1],
    describe: (entry) => ({
      id: `${entry.view} ${entry.position} ${entry.label}`,
      label: entry.position === 0 ? `view ${entry.view}` : entry.label,
    }),
  };
};

/** A view is stored with the state at its start, from which the group resumes if every member has restarted. */
const listSavedWrites = ({ accepted, hasRestarted, view }: Server) =>
  [...(hasRestarted ? view.replica.entries : []), ...(accepted?.next.replica.entries ?? [])].map(
    ([key, value]) => ({ key, value }),
  );

/** Members are compared by their view and the multicasts that they have delivered in it. */
export const replicaData = defineReplica(groupNode, (server) => {
  const { inbox, self, view } = server;
  if (!view.members.includes(self.id)) return [];
  const queued = () => listSavedWrites(server);
  if (self.parameters.order === 'total') return [{ ...sequenceOf(server), queued }];
  const delivered = view.members.flatMap((sender, rank) =>
    Array.from(
      { length: inbox.delivered[rank] ?? 0 },
      (_, index) => [`${sender}’s multicast ${index + 1}`, ''] as const,
    ),
  );
  return {
    kind: 'decisions',
    subject: 'the view and the multicasts delivered in it',
    verb: 'deliver',
    round: view.id,
    queued,
    decisions: new Map([[`view ${view.id}`, view.members.join(' ')], ...delivered]),
  };
});

const TOPICS = slotPlace('topics');

const updateCopy = (update: Update): Copy =>
  update.action === undefined
    ? keyCopy(update.key, update.value, 'held', { request: update.id.split('.').at(-1) })
    : valueCopy(formatUpdate(update), 'held', {
        place: TOPICS,
        isVariable: update.action !== 'publish',
      });

/** A member shows its replica, the multicasts that it has yet to deliver, and its topics. */
export const copyPresentation = defineCopies(groupNode, {
  requestCopies: (operation) =>
    operation.kind === 'publish(key+value)'
      ? [updateCopy({ ...operation, id: '', action: 'publish' })]
      : operationCopies({ operation }),
  held: (server) => {
    const { inbox, outbox, replica, self, topicHistory, view } = server;
    const waiting = new Map(
      [...outbox, ...inbox.held].map(({ update }) => [update.id, updateCopy(update)]),
    );
    const topics = subscriptionsOf(server).map(({ topic }) =>
      variableCopy(`#${topic}`, 'subscribed', { label: `#${topic}` }),
    );
    const published = topicHistory
      .filter(({ topicView }) => !topicView)
      .slice(-1)
      .map(({ label }) => valueCopy(label, 'applied', { place: TOPICS }));
    return storeHoldings(
      replica.entries,
      [...topics, ...published, ...waiting.values()],
      (key) =>
        view.members.includes(self.id) && !replica.topics?.some(({ topic }) => topic === key),
    );
  },
  carried: (message) => {
    if (message.type === 'data') return updateCopy(message.multicast.update);
    if (message.type === 'submit') return updateCopy(message.update);
    if (message.type === 'flushOk')
      return message.report.memory?.inbox.unstable.map(({ update }) => updateCopy(update)) ?? null;
    if (!('next' in message)) return null;
    const { flushed, members, replica, survivors } = message.next;
    const hasJoiner = members.some((id) => !survivors.includes(id));
    return storeHoldings(
      hasJoiner ? replica.entries : [],
      flushed.map(({ update }) => updateCopy(update)),
    ).copies;
  },
});
