import { defineCopies, defineReplica, keyCopy, versionData } from '../../../kit/internal.ts';
import { formatShortEntry, hadSeen } from '../algorithm/database.ts';
import { gossipNode } from '../algorithm/gossip.ts';
import { updatesIn } from '../algorithm/site.ts';

/** Sites are compared by their entries. Two entries are concurrent if neither writer had seen the other’s. */
export const replicaData = defineReplica(gossipNode, ({ database: { entries } }) =>
  versionData({
    versions: new Map([...entries].map(([key, entry]) => [key, [entry]])),
    // A rumour spreads only what the database holds.
    queued: () => [],
    hasSeen: (entry, key) => {
      const own = entries.get(key);
      return own !== undefined && hadSeen(own, entry);
    },
    describe: (entry) => ({
      id: `${entry.site} ${entry.timestamp}`,
      label: formatShortEntry(entry),
      detail: `written at ${entry.site}`,
      value: entry.value,
      isDeletion: entry.value === null,
    }),
  }),
);

/** Rumours and anti-entropy carry whole entries. */
export const copyPresentation = defineCopies(gossipNode, {
  carried: (message) =>
    updatesIn(message).map(({ key, site, value }) =>
      keyCopy(key, value, 'applied', { version: `written at ${site}` }),
    ),
});
