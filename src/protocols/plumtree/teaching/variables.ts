import { type ServerVariables, show } from '../../../kit/internal.ts';
import { eagerPeers, type Peer } from '../algorithm/peer.ts';

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Peer> = {
  read: (server) => ({
    eagerPushPeers: show.servers(eagerPeers(server)),
    lazyPushPeers: show.servers(server.lazy),
    receivedMsgs: show.list(server.delivered, ({ value }) => show.value(value, 'applied')),
    missing: show.list(
      server.missing,
      ({ announcers, id }) =>
        `${id.origin}’s message ${id.number}: ${announcers.map(({ from, round }) => `(${from}, ${round})`).join(' ') || 'none'}`,
    ),
  }),
};
