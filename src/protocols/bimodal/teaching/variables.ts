import { type ServerVariables, show } from '../../../kit/internal.ts';
import { formatId, type Member } from '../algorithm/member.ts';

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Member> = {
  read: (server) => ({
    round: server.round,
    retransmitted: server.retransmitted,
    buffer: show.list(server.buffer, ({ id, lastRound, value }) => [
      show.value(value),
      ` as ${formatId(id)}, until round ${lastRound}`,
    ]),
    next: show.map(server.positions, (delivered, sender) => `${sender}: ${delivered + 1}`),
  }),
  ticking: ['round', 'retransmitted'],
};
