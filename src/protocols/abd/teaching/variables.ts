import { type ServerVariables, show } from '../../../kit/internal.ts';
import type { Server } from '../algorithm/state.ts';
import { formatTimestamp } from '../algorithm/timestamps.ts';

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Server> = {
  read: (server) => ({
    value: show.map(server.copies, ({ value }, key) => show.write({ key, value })),
    ts: show.map(server.copies, ({ stamp }, key) => `${key}: ${formatTimestamp(stamp)}`),
    written: show.counts(server.written),
    operations: show.map(server.operations, ({ answered, key, phase, write }) => [
      write === undefined ? `get ${key}` : show.write({ key, value: write }, 'held'),
      ` in phase ${phase === 'query' ? 1 : 2}, replies ${show.set(answered)}`,
    ]),
  }),
};
