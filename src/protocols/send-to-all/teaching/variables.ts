import { commandText, type ServerVariables, show } from '../../../kit/internal.ts';
import type { Replica } from '../algorithm/send-to-all.ts';

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Replica> = {
  read: (server) => ({
    executed: show.list(server.executed, ({ operation }, index) =>
      show.entry(index, commandText(operation), undefined, 'applied'),
    ),
    store: show.store(server.values),
  }),
};
