import { type ServerVariables, show } from '../../../kit/internal.ts';
import { phaseOf, roundOf } from '../algorithm/rounds.ts';
import type { Server } from '../algorithm/state.ts';

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Server> = {
  read: (server) => ({
    r: roundOf(server),
    // A server that has decided begins no further step, so it is shown at the last one that it concluded.
    step: phaseOf(server, server.conclusions.length - (server.decision === null ? 0 : 1)),
    votes: show.map(server.votes, (votes, step) => [
      `(${roundOf(server, step)}, ${phaseOf(server, step)}): `,
      show.joined(votes.map(({ sender, value }) => [`${sender}\u00a0`, show.value(value, 'held')])),
    ]),
    decision: show.value(server.decision, 'applied'),
  }),
};
