import type { ServerVariables } from '../../../kit/internal.ts';
import { formatVector, type Server } from '../algorithm/process.ts';

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Server> = {
  read: (server) => ({
    L: server.latest.lamport,
    V: formatVector(server.latest.vector),
  }),
};
