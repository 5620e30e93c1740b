import { formatTime, type ServerVariables, show } from '../../../kit/internal.ts';
import type { Server } from '../algorithm/multi-master.ts';

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Server> = {
  read: (server) => ({
    versions: show.flatMap(server.items, ({ versions }, key) =>
      versions.map(({ stamp, value, vector }) =>
        show.tuple(
          show.write({ key, value }, 'applied'),
          `${formatTime(stamp.time)} at ${stamp.node}`,
          `[${vector}]`,
        ),
      ),
    ),
    known: show.map(server.items, ({ known }, key) => `${key}: [${known}]`),
    clock: formatTime(server.clock),
    written: show.counts(server.written),
  }),
};
