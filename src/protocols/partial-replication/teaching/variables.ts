import { type ServerVariables, show } from '../../../kit/internal.ts';
import { showVersioned } from '../../families/causal/variables.ts';
import { formatVector } from '../../families/causal/vectors.ts';
import type { Server } from '../algorithm/state.ts';

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Server> = {
  read: (server) => ({
    sent: formatVector(server.sent),
    applied: formatVector(server.applied),
    clock: server.clock,
    store: show.map(server.store, (write) => [
      showVersioned(write, 'applied'),
      ` from ${write.origin}`,
    ]),
    waiting: show.list(server.waiting, (write) => [
      showVersioned(write, 'held'),
      ` from ${write.origin}`,
    ]),
    fetches: show.map(
      server.fetches,
      ({ key, needs }, client) => `${client}: get ${key} needs ${formatVector(needs)}`,
    ),
  }),
};
