import {
  type EvidencePlace,
  keyPlace,
  type NodeId,
  type Violation,
} from '../../../kit/internal.ts';
import type { TransactionId, Write } from './transactions.ts';

/** A record that a server has logged, even if a crash has erased it since. */
export interface LoggedPart {
  readonly node: NodeId;
  readonly record: {
    readonly kind: string;
    readonly transaction: TransactionId;
    readonly writes?: readonly Write[];
  };
}

/** Returns the label and evidence for a transaction that only one of two servers commits. */
export const describeSplit = (
  all: readonly LoggedPart[],
  transaction: TransactionId | undefined,
  nodes: readonly NodeId[],
  committer?: NodeId,
): Pick<Violation, 'label' | 'at'> => {
  const logged = all.filter(({ record }) => record.transaction === transaction);
  const nodesWith = (kind: string): readonly NodeId[] =>
    logged.flatMap(({ node, record }) => (record.kind === kind ? node : []));
  const partAt = (node: NodeId): EvidencePlace => {
    const [write] = logged.flatMap((each) => (each.node === node && each.record.writes) || []);
    return write ? { node, place: keyPlace(write.key) } : { node };
  };
  const aborted = nodesWith('abort');
  const committed = nodesWith('commit').filter((node) => !aborted.includes(node));
  const [kept, dropped] = [committed, aborted].map((side) =>
    side.map(partAt).findLast(({ place }) => place),
  );
  // A participant's write is better evidence than a coordinator without data.
  const at = nodes
    .map(partAt)
    .map((part) =>
      part.place ? part : ((committed.includes(part.node) ? kept : dropped) ?? part),
    );
  if (kept && (dropped || aborted.length === 0)) return { label: 'Only partly committed', at };
  if (aborted.length > 0 || logged.length === 0) {
    // A coordinator or a crashed server has no chip that shows its decision.
    const roles = nodes.map((node) =>
      (committer ? node === committer : committed.includes(node)) ? 'Committed' : 'Aborted',
    );
    const withRole = (part: EvidencePlace, index: number): EvidencePlace => ({
      ...part,
      role: roles[index] ?? '',
    });
    return {
      label: 'Both committed and aborted',
      at: new Set(roles).size > 1 ? at.map(withRole) : at,
    };
  }
  // A ring would accuse the coordinator, which has done nothing wrong.
  return { label: 'Participant lacks a committed write', at: at.slice(-1) };
};
