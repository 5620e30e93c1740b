import { defineCopies, defineReplica } from '../../../kit/internal.ts';
import {
  commitMessages,
  lastRole,
  outcomeData,
  partCopies,
  shardHoldings,
} from '../../families/commit/replicas.ts';
import { twoPhaseNode } from '../algorithm/two-phase-commit.ts';

/** Servers store different keys, so they are compared by the outcomes of the transactions that they share. */
export const replicaData = defineReplica(twoPhaseNode, ({ log }) => outcomeData(log, 'prepare'));

/** A server shows its own keys. A write is locked from its Yes vote until the decision. */
export const copyPresentation = defineCopies(twoPhaseNode, {
  contactRole: 'Coordinator',
  held: ({ coordinated, log, prepared, role, self, servers, values }) => {
    const voting = [...coordinated.values()].filter(({ phase }) => phase === 'voting');
    return {
      ...shardHoldings(
        [...values].map(([key, { value }]) => [key, value]),
        [...voting, ...prepared.values()].flatMap((part) => partCopies(part, 'locked')),
        self.id,
        servers,
      ),
      role: role === 'idle' && coordinated.size === 0 ? lastRole(self.id, log) : undefined,
    };
  },
  ...commitMessages,
});
