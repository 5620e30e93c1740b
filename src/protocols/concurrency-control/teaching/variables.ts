import { type ServerVariables, show } from '../../../kit/internal.ts';
import { formatRange, MANAGER } from '../algorithm/keys.ts';
import type { Server } from '../algorithm/state.ts';

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Server> = {
  read: (server) => ({
    ...show.onlyOn('the manager', server.self.id === MANAGER, { counter: server.counter }),
    ...show.onlyOn('a data server', server.self.id !== MANAGER, {
      versions: show.list(server.versions, ({ committedAt, key, value, writer }) => [
        show.write({ key, value }, committedAt === null ? undefined : 'applied'),
        writer ? ` by ${writer.name}` : '',
        committedAt === null ? ' (uncommitted)' : '',
      ]),
      locks: show.list(
        server.locks,
        (lock) =>
          `${formatRange(lock)}: ${lock.transaction.name} (${lock.isExclusive ? 'exclusive' : 'shared'})`,
      ),
      queue: show.list(server.queue, (access) => [
        `${access.transaction.name}: `,
        access.type === 'write' ? show.write(access, 'held') : `read ${formatRange(access)}`,
      ]),
      readTS: show.list(
        server.readers,
        (range) => `${formatRange(range)}: ${range.transaction.timestamp}`,
      ),
    }),
  }),
};
