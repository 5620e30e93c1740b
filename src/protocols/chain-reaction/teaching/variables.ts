import { type ServerVariables, show } from '../../../kit/internal.ts';
import { checkVariables, showStreams, showVersioned } from '../../families/causal/variables.ts';
import type { Server } from '../algorithm/state.ts';

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Server> = {
  read: (server) => ({
    clock: server.clock,
    store: show.map(server.store, (write) => showVersioned(write, 'applied')),
    stable: showStreams(server.stable),
    waiting: show.list(server.waiting, (write) => showVersioned(write, 'held')),
    held: show.map(server.puts, (put) => show.write(put, 'held')),
    ...checkVariables(server),
  }),
};
