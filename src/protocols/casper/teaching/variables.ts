import { type ServerVariables, show } from '../../../kit/internal.ts';
import type { Validator } from '../algorithm/state.ts';
import { blockName, formatLink } from '../algorithm/votes.ts';

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Validator> = {
  read: (server) => ({
    slot: server.slot,
    log: show.list(server.log, (item) =>
      item.type === 'block'
        ? show.joined([
            `block ${blockName(item.id)}`,
            ...item.transactions.map((each) => show.command(each)),
          ])
        : `${item.validator} votes ${formatLink(item)}`,
    ),
    head: blockName(server.head.id),
    justified: blockName(server.justified.id),
    finalised: blockName(server.finalised.id),
    signed: show.list(server.signed.votes, formatLink),
    evidence: show.map(
      server.evidence,
      (votes, id) => `${id} voted ${votes.map(formatLink).join(' and ')}`,
    ),
    state: show.store(server.store.values),
    mempool: show.map(server.mempool, (transaction) => show.command(transaction, 'held')),
  }),
  ticking: ['slot', 'log', 'head', 'justified', 'finalised', 'signed'],
};
