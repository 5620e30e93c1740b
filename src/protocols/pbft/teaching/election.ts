import { defineElection } from '../../../kit/internal.ts';
import { primaryOf } from '../algorithm/certificates.ts';
import { pbftNode } from '../algorithm/pbft.ts';
import type { PbftNode } from '../algorithm/replica.ts';

const nextPrimaryOf = ({ entered, group, view }: PbftNode) =>
  entered === view ? null : primaryOf(group, view);

/** The view number names the next primary, which needs 2f + 1 VIEW-CHANGE messages (§4.4). */
export const election = defineElection<PbftNode>(pbftNode.read, {
  supportWords: 'Supports',
  candidacy: (node) =>
    nextPrimaryOf(node) === node.self.id ? { role: 'Next primary', noun: 'view change' } : null,
  supported: (node) => (nextPrimaryOf(node) === node.self.id ? null : nextPrimaryOf(node)),
});
