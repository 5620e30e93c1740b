import { type ServerVariables, show } from '../../../kit/internal.ts';
import { startOf } from '../algorithm/compacted-log.ts';
import { entryLabel } from '../algorithm/log.ts';
import type { Server } from '../algorithm/state.ts';

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Server> = {
  read: (server) => ({
    currentTerm: server.currentTerm,
    votedFor: server.votedFor,
    log: show.list(
      server.log,
      (entry, index) => show.entry(index, entryLabel(entry), entry.term),
      startOf(server.log),
    ),
    snapshot: server.snapshot && `up to index ${server.snapshot.lastIncludedIndex}`,
    wiped: server.hasForgotten,
    ...show.hidden('The State row shows it.', 'role'),
    leader: server.leaderId,
    votes: show.servers(server.votesGranted),
    commitIndex: server.commitIndex,
    lastApplied: server.lastApplied,
    store: show.store(server.store.values),
    sessions: show.sessions(server.store.sessions),
    ...show.onlyOn('the leader', server.role === 'leader', {
      nextIndex: show.table(server.nextIndex.keys(), (id) => server.nextIndex.get(id)),
      matchIndex: show.table(server.matchIndex.keys(), (id) => server.matchIndex.get(id)),
    }),
  }),
};
