import type { ServerVariables } from '../../../kit/internal.ts';
import { formatAmount } from '../algorithm/mass.ts';
import type { Aggregator } from '../algorithm/node.ts';

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Aggregator> = {
  read: (server) => ({
    x: server.input,
    epoch: server.epoch,
    s: formatAmount(server.mass.sum, 3),
    w: formatAmount(server.mass.weight, 3),
    round: server.round,
    result: server.result === null ? null : formatAmount(server.result),
  }),
  ticking: ['s', 'w', 'round'],
};
