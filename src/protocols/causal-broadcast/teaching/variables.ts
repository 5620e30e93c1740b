import { type ServerVariables, show } from '../../../kit/internal.ts';
import { formatVector } from '../../families/causal/vectors.ts';
import type { Server } from '../algorithm/state.ts';

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Server> = {
  read: (server) => ({
    VT: formatVector(server.clock),
    delivered: show.list(server.log, ({ value }, index) =>
      show.entry(index, value, undefined, 'applied'),
    ),
    holdBack: show.list(server.holdBack, ({ sender, timestamp, value }) => [
      show.value(value, 'held'),
      timestamp ? ` ${formatVector(timestamp)}` : '',
      ` from ${sender}`,
    ]),
    buffer: show.list(server.buffer, ({ value }) => show.value(value)),
    confirmed: show.table(server.self.peers, (id) => server.confirmed.get(id) ?? 0),
  }),
};
