import { type ServerVariables, show } from '../../../kit/internal.ts';
import type { Server } from '../algorithm/state.ts';

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Server> = {
  read: (server) => ({
    rnd: server.promised,
    vrnd: server.vote?.round ?? null,
    vval: show.value(server.vote?.value),
    proposal: show.value(server.proposal),
    crnd: server.started,
    cval: show.value(server.picked),
    learned: show.value(server.learned?.value, 'applied'),
  }),
};
