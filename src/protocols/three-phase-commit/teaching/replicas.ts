import { defineCopies, defineReplica } from '../../../kit/internal.ts';
import {
  commitMessages,
  lastRole,
  outcomeData,
  partCopies,
  shardHoldings,
} from '../../families/commit/replicas.ts';
import { threePhaseNode } from '../algorithm/three-phase-commit.ts';

/** Servers store different keys, so they are compared by the outcomes of the transactions that they share. */
export const replicaData = defineReplica(threePhaseNode, ({ log }) => outcomeData(log, 'yes'));

/** A site shows its own keys. A write is locked from its Yes vote until the decision. */
export const copyPresentation = defineCopies(threePhaseNode, {
  contactRole: 'Coordinator',
  held: ({ log, open, role, self, servers, values }) => ({
    ...shardHoldings(
      values,
      [...open.values()].flatMap((part) => partCopies(part, 'locked')),
      self.id,
      servers,
    ),
    role: role === 'idle' ? lastRole(self.id, log) : undefined,
  }),
  ...commitMessages,
});
