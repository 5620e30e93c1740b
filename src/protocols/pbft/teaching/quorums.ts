import {
  countAmong,
  defineQuorums,
  isRead,
  type NodeId,
  type QuorumProgress,
} from '../../../kit/internal.ts';
import { primaryOf, requestText } from '../algorithm/certificates.ts';
import { pbftNode } from '../algorithm/pbft.ts';
import type { PbftNode } from '../algorithm/replica.ts';
import { openEntry, quorumsOf } from './explain.ts';
import type { Execution, note, Slot } from './notes.ts';

const about = (words: string, { number, request }: Slot) => ({
  subject: `${number} ${requestText(request)}`,
  title: `${words} ${requestText(request)}`,
  noun: 'replicas',
  copy: requestText(request),
  isBookkeeping: request === null,
  hasNoWrite: request === null || isRead(request.operation.kind),
});

/** The primary sends no PREPARE: its PRE-PREPARE is its part of the certificate. */
const preparing = (
  words: string,
  slot: Slot,
  { group, view }: PbftNode,
  backups: readonly NodeId[],
): QuorumProgress => {
  const primary = primaryOf(group, view);
  return {
    ...about(words, slot),
    phase: 'prepare',
    counts: [
      {
        ...countAmong(group.replicas, group.prepares + 1, [primary, ...backups]),
        note: `${primary} by its PRE-PREPARE`,
      },
    ],
    epoch: view,
  };
};

const committing = (
  words: string,
  slot: Slot,
  { group }: PbftNode,
  epoch: number,
  by: readonly NodeId[],
): QuorumProgress => ({
  ...about(words, slot),
  phase: 'commit',
  decides: { slot: slot.number, value: requestText(slot.request) },
  counts: [countAmong(group.replicas, group.quorum, by)],
  epoch,
});

const changing = (
  words: string,
  { group, view }: PbftNode,
  by: readonly NodeId[],
): QuorumProgress => ({
  phase: 'view-change',
  title: `${words} view ${view}`,
  noun: 'replicas',
  counts: [countAmong(group.replicas, group.quorum, by)],
  epoch: view,
  maxFaulty: group.faulty,
});

const executed = (data: Execution, node: PbftNode): QuorumProgress =>
  committing('Committed', data, node, data.view, data.commits);

/** A view change's quorum shares f + 1 replicas with a commit's, so one of them is correct (§4.5.1). */
export const quorumPairing = defineQuorums<PbftNode, typeof note>(pbftNode.read, {
  pairs: [{ later: 'view-change', earlier: 'commit', order: 'epoch' }],
  pending: (node) => {
    const [meter] = quorumsOf(node);
    if (meter === undefined) return [];
    if (node.entered !== node.view) return [changing('Changing to', node, meter.have)];
    const open = openEntry(node);
    if (open === null) return [];
    const slot = { number: open.order.of.number, request: open.request };
    return open.prepared?.order.of.view === node.view
      ? [committing('COMMITs for', slot, node, node.view, meter.have)]
      : [preparing('Preparing', slot, node, meter.have)];
  },
  completed: {
    prepared: (data, node) =>
      preparing(
        'Prepared',
        data,
        node,
        data.prepares.map(({ signer }) => signer),
      ),
    'execute-write': executed,
    'execute-without-write': executed,
    'new-view': (_, node) =>
      node.newView &&
      changing(
        'Started',
        node,
        node.newView.changes.map(({ signer }) => signer),
      ),
  },
});
