import {
  type Count,
  countAmong,
  defineQuorums,
  isRead,
  type NodeId,
  type QuorumProgress,
} from '../../../kit/internal.ts';
import {
  type Entry,
  formatEntry,
  primaryOf,
  quorumSize,
  type Replica,
} from '../algorithm/state.ts';
import { vrNode } from '../algorithm/viewstamped-replication.ts';
import { pendingQuorum } from './explain.ts';
import type { Commit, note } from './notes.ts';

/** View numbers start again in each configuration. */
const tallyOf = (
  { configuration, view }: Replica,
  phase: string,
  title: string,
  count: Count,
): QuorumProgress => ({
  phase,
  title,
  noun: 'replicas',
  counts: [count],
  epoch: view,
  scope: configuration.epoch,
});

const countOf = (replica: Replica, replied: readonly NodeId[]): Count =>
  countAmong(replica.configuration.members, quorumSize(replica), replied);

const committed = (
  { entry, loggedBy, opNumber, update = entry }: Commit & { readonly update?: Entry },
  _: Replica,
  before: Replica,
): QuorumProgress => ({
  ...tallyOf(before, 'commit', `Committed ${formatEntry(update)}`, countOf(before, loggedBy)),
  subject: opNumber,
  decides: { slot: opNumber, value: formatEntry(entry) },
  copy: formatEntry(update),
  hasNoWrite: 'members' in update || isRead(update.operation.kind),
});

/** The f + 1 logs of a view change include one from each f + 1 that prepared an operation (§4.2). */
export const quorumPairing = defineQuorums<Replica, typeof note>(vrNode.read, {
  pairs: [{ later: 'do-view-change', earlier: 'commit', order: 'epoch' }],
  pending: (replica) => {
    const { commitNumber, role, self, view } = replica;
    const meter = pendingQuorum(replica);
    if (meter === null) return [];
    if (role === 'normal')
      return [
        {
          ...tallyOf(replica, 'commit', `PREPAREOKs for ${meter.label}`, meter),
          subject: commitNumber + 1,
          copy: meter.label,
        },
      ];
    if (role !== 'viewChange') return [tallyOf(replica, role, `Replies for ${meter.label}`, meter)];
    if (primaryOf(replica) === self.id)
      return [tallyOf(replica, 'do-view-change', `Logs for view ${view}`, meter)];
    const count =
      meter.have.length < meter.needed
        ? meter
        : { ...meter, note: `waits for STARTVIEW from ${primaryOf(replica)}` };
    return [
      {
        ...tallyOf(replica, 'start-view-change', `Changing to view ${view}`, count),
        isBookkeeping: true,
      },
    ];
  },
  completed: {
    'view-started': ({ offeredBy, view }, _, before) => ({
      ...tallyOf(before, 'do-view-change', `Started view ${view}`, countOf(before, offeredBy)),
      epoch: view,
    }),
    commit: committed,
    'commit-read': committed,
  },
});
