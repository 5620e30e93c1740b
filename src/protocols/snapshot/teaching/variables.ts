import { type ServerVariables, show } from '../../../kit/internal.ts';
import type { Recording, Server } from '../algorithm/state.ts';

const formatRecording = ({ balance, closed, initiator, inTransit, number }: Recording): string => {
  const channels = [...inTransit]
    .filter(([, amount]) => amount > 0)
    .map(([id, amount]) => `$${amount} from ${id}`);
  return `${initiator}’s snapshot ${number}: state $${balance}, channels ${channels.join(' and ') || 'empty'}, closed ${show.set(closed)}`;
};

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Server> = {
  read: (server) => ({
    balance: `$${server.balance}`,
    recordings: show.map(server.recordings, formatRecording),
    reports:
      server.collecting && show.map(server.collecting.reports, (amount, id) => `${id}: $${amount}`),
  }),
};
