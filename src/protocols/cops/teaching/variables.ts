import { type Phrase, type ServerVariables, show } from '../../../kit/internal.ts';
import { formatVersion } from '../../families/causal/data-centres.ts';
import { checkVariables, showVersioned } from '../../families/causal/variables.ts';
import type { Write } from '../algorithm/context.ts';
import type { Server } from '../algorithm/state.ts';

const showWithNearest = (write: Write, state: 'held' | 'applied'): Phrase => [
  showVersioned(write, state),
  write.nearest.length > 0 ? ` after ${write.nearest.map(formatVersion).join(' ')}` : '',
];

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Server> = {
  read: (server) => ({
    clock: server.clock,
    // The code's `committed` is only an index of the log.
    committed: show.list(server.log, (write) => showWithNearest(write, 'applied')),
    latest: show.map(server.store, (write) => showVersioned(write, 'applied')),
    waiting: show.list(server.waiting, (write) => showWithNearest(write, 'held')),
    ...checkVariables(server),
    calls: show.map(server.calls, ({ keys, kind, results }, client) => [
      `${client}: ${kind} ${keys.join(' ')}`,
      [...results].map(([key, write]) => [', got ', write ? show.write(write) : `no ${key}`]),
    ]),
  }),
};
