import { operationIdOf, type ServerVariables, show } from '../../../kit/internal.ts';
import { formatTransactionOutcome, operationOf } from '../../families/commit/transactions.ts';
import { showRecord, showWrites } from '../../families/commit/variables.ts';
import type { TwoPhaseNode } from '../algorithm/state.ts';

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<TwoPhaseNode> = {
  read: (server) => ({
    log: show.list(server.log, (record) =>
      showRecord(record, server.prepared.has(record.transaction)),
    ),
    store: show.map(server.values, ({ value }, key) => showWrites([{ key, value }], 'applied')),
    locks: show.map(server.locks, (id, key) => `${key} for ${operationOf(id)}`),
    // The code empties `yes` when it decides, which would read as a commit without votes.
    ...show.onlyOn(
      'a coordinator that collects votes',
      [...server.coordinated.values()].some(({ phase }) => phase === 'voting'),
      {
        yes: show.flatMap(server.coordinated, ({ phase, yes }, id) =>
          phase === 'voting' ? [`${operationOf(id)}: ${show.set(yes)}`] : [],
        ),
      },
    ),
    acked: show.flatMap(server.coordinated, ({ acknowledged, phase }, id) =>
      phase === 'voting' ? [] : [`${operationOf(id)}: ${show.set(acknowledged)}`],
    ),
    taken: show.map(
      server.lastRequests,
      ({ outcome, sequence }, client) =>
        `${operationIdOf({ client, sequence })}${outcome ? `: ${formatTransactionOutcome(outcome)}` : ''}`,
    ),
    voted: show.map(server.lastTransactions, ({ transaction }) => operationOf(transaction)),
  }),
};
