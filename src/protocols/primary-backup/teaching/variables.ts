import { type ServerVariables, show } from '../../../kit/internal.ts';
import { entryText } from '../algorithm/log.ts';
import { ownerOf, type Server } from '../algorithm/state.ts';

const showLog = ({ log }: Server) => ({
  ...show.list(log.entries, (entry, position) =>
    show.entry(
      log.base + position,
      entry.command === null ? 'no-op' : entryText(entry),
      entry.epoch,
    ),
  ),
  sources: [log],
});

/** The store reflects the whole log, so a value in it may not be committed yet. */
const showStore = ({ log, stable, store }: Server) =>
  show.map(store.values, (value, key) => {
    const isPending = log
      .after(Math.max(stable, log.base))
      .some(({ changes }) => changes.some((change) => change.key === key));
    return show.write({ key, value }, isPending ? 'held' : 'applied');
  });

/**
 * Whether this server has been the primary of the current epoch. The pseudocode has a flag for that, but the code
 * does not. It shows in the log, which ends in that epoch, or for an appointed primary in a replicationId other
 * than 0.
 */
const hasLed = ({ appointed, epoch, log, order, replicationId, self }: Server): boolean =>
  ownerOf(order, epoch) === self.id &&
  (log.epochAt(log.length) === epoch || (appointed && replicationId !== 0));

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Server> = {
  read: (server) => ({
    ...show.onlyOn('a cluster without a controller', server.controller === null, {
      hasLed: hasLed(server),
    }),
    metadata:
      server.metadata &&
      show.tuple(
        `epoch ${server.metadata.epoch}`,
        ['primary ', server.metadata.primary],
        `ISR ${show.set(server.metadata.isr)}`,
        `version ${server.metadata.version}`,
      ),
    ...show.hidden('The State row shows it.', 'role'),
    ...show.onlyOn('a replica', server.controller !== server.self.id, {
      epoch: server.epoch,
      log:
        server.log.base > 0
          ? show.concat(show.items([`state up to index ${server.log.base}`]), showLog(server))
          : showLog(server),
      store: showStore(server),
      commitIndex: server.stable,
      ...show.onlyOn('a backup', server.role !== 'primary', { matched: server.matched }),
      replicationId: server.replicationId,
      preVotes: show.servers(server.preVotes),
    }),
    ...show.onlyOn('the primary', server.role === 'primary', {
      acked: show.table(server.backups, (_, position) => server.acknowledged[position] ?? 0),
    }),
  }),
  unusedStates: ({ self: { parameters } }) => [
    ...(parameters.failover === 'election' ? [] : ['candidate']),
    ...(parameters.failover === 'controller' ? [] : ['controller']),
  ],
};
