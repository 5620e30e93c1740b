import { type ServerVariables, show } from '../../../kit/internal.ts';
import { formatPriority, type Server } from '../algorithm/state.ts';

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Server> = {
  read: (server) => ({
    clock: server.clock,
    queue: show.list(server.queue, ({ isFinal, priority, update }) => [
      show.value(update.label, 'held'),
      ` ${formatPriority(priority)}${isFinal ? '' : ' proposed'}`,
    ]),
    latest: show.table(server.self.peers, (id) => server.latest.get(id) ?? 0),
  }),
};
