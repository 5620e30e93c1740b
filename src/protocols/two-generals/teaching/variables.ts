import { formatTime, type ServerVariables, show } from '../../../kit/internal.ts';
import type { General } from '../algorithm/two-generals.ts';

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<General> = {
  read: (server) => ({
    battle: server.begunAt === null ? null : formatTime(server.begunAt),
    heard: server.heard,
    decision: show.value(server.decision, 'applied'),
  }),
};
