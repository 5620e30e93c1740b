import { type ServerVariables, show } from '../../../kit/internal.ts';
import { formatInput } from '../algorithm/programs.ts';
import type { Server } from '../algorithm/state.ts';

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Server> = {
  read: (server) => ({
    inputs: show.list(server.inputs, (input) => show.value(formatInput(input), 'applied')),
    received: show.table([server.self.id, ...server.self.peers], (id) => server.received[id] ?? 0),
    queries: show.map(server.queries, ({ key, kind }, client) => `${client}: ${kind} ${key}`),
    acknowledged: show.table(server.self.peers, (id) => server.acknowledged[id] ?? 0),
  }),
};
