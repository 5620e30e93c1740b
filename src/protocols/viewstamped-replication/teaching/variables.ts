import { type ServerVariables, show } from '../../../kit/internal.ts';
import { formatEntry, primaryOf, type Replica } from '../algorithm/state.ts';

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Replica> = {
  read: (server) => ({
    view: server.view,
    members: show.servers(server.configuration.members),
    epoch: server.configuration.epoch,
    log: show.list(server.log, (entry, index) => show.entry(index, formatEntry(entry))),
    lastNormalView: server.lastNormalView,
    ...show.hidden('The State row shows it.', 'status'),
    commitNumber: server.commitNumber,
    store: show.store(server.store.values),
    clientTable: show.sessions(server.store.sessions),
  }),
  derive: (server) => ({ opNumber: server.log.length, primary: primaryOf(server) }),
  timerNames: { tick: 'heartbeat and resend tick' },
};
