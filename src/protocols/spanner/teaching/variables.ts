import { type Phrase, type ServerVariables, show } from '../../../kit/internal.ts';
import { showWrites } from '../../families/commit/variables.ts';
import type { Server, ShardRequest } from '../algorithm/state.ts';

const showRequest = (request: ShardRequest): Phrase => [
  `${request.attempt.name}: `,
  request.type === 'prepare'
    ? ['prepare ', showWrites(request.writes, 'held')]
    : `read ${request.keys.join(' ')}`,
  request.type === 'readAt' ? ` at ${request.timestamp}` : '',
];

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Server> = {
  read: (server) => ({
    versions: show.concat(
      ...[...server.versions].map(([key, versions]) =>
        show.list(versions, ({ timestamp, value }) => [
          showWrites([{ key, value }], 'applied'),
          ` at ${timestamp}`,
        ]),
      ),
    ),
    prepared: show.list(server.prepared, ({ attempt, timestamp, writes }) => [
      `${attempt.name}: `,
      showWrites(writes, 'locked'),
      ` at ${timestamp}`,
    ]),
    committed: show.map(server.committed, (timestamp) => `commit at ${timestamp}`),
    last: server.lastTimestamp,
    reserved: server.reserved,
    readLocks: show.list(server.readLocks, ({ attempt, key }) => `${key}: ${attempt.name}`),
    queue: show.list(server.queue, showRequest),
  }),
  ticking: ['reserved'],
};
