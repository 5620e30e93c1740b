import { type ServerVariables, show } from '../../../kit/internal.ts';
import { showVersioned } from '../../families/causal/variables.ts';
import { formatVector } from '../../families/causal/vectors.ts';
import type { Server } from '../algorithm/state.ts';

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Server> = {
  read: (server) => ({
    DB: show.list(server.log, (write) => [
      showVersioned(write, 'applied'),
      ` from ${write.origin}`,
    ]),
    vector: formatVector(server.vector),
    clock: server.clock,
    waiting: show.map(server.waiting, (request, client) => [
      `${client}: `,
      show.command(request, 'held'),
    ]),
    // The code keeps a position among the peers, and the last server starts beyond them.
    partner: server.self.peers[server.partner] ?? server.self.id,
  }),
  ticking: ['partner'],
};
