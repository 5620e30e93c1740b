import {
  formatTime,
  type Micros,
  type Phrase,
  type ServerVariables,
  show,
} from '../../../kit/internal.ts';
import { type Host, type Item, ORIGIN } from '../algorithm/state.ts';

const showItem = ({ key, value }: Item): Phrase =>
  show.write({ key, value: value ?? 'nothing' }, 'applied');

const formatExpiry = (until: Micros | null): string =>
  until === null ? '' : ` until ${formatTime(until)}`;

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Host> = {
  read: (server) => ({
    ...show.onlyOn('the server', server.self.id === ORIGIN, {
      store: show.map(server.store, showItem),
      applied: show.counts(server.applied),
      holders: show.list(
        server.holders,
        ({ cache, key, until }) => `${key}: ${cache}${formatExpiry(until)}`,
      ),
      queue: show.list(server.queue, (write) => show.write(write, 'held')),
    }),
    ...show.onlyOn('a cache', server.self.id !== ORIGIN, {
      copy: show.map(server.copies, (copy) => [showItem(copy), formatExpiry(copy.until)]),
      tokens: show.flatMap(server.misses, ({ isCancelled, key, token }) =>
        isCancelled ? [] : [`${key}: token ${token}`],
      ),
    }),
  }),
  unusedStates: ({ self: { parameters } }) =>
    ({
      leases: [],
      callbacks: ['recovering', 'expiring'],
      expiry: ['recovering', 'invalidating'],
      lookAside: ['recovering', 'invalidating', 'expiring'],
    })[parameters.method],
};
