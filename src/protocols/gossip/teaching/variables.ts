import { formatTime, type ServerVariables, show } from '../../../kit/internal.ts';
import type { Site } from '../algorithm/site.ts';

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Site> = {
  read: (server) => ({
    ValueOf: show.map(server.database.entries, (entry) => [
      show.write(entry, 'applied'),
      ` at ${formatTime(entry.timestamp)}`,
    ]),
    rumours: show.list(server.rumours, ({ counter, entry }) => [
      show.write(entry),
      ` counter ${counter}`,
    ]),
    cycle: server.cycle,
  }),
  ticking: ['cycle'],
  unusedStates: ({ self: { parameters } }) => (parameters.rumours === 'none' ? ['removed'] : []),
};
