import {
  colouredByValue,
  defineWhyNot,
  describeItems,
  describeObstacles,
  explainWait,
  formatCount,
  formatList,
  formatTruncatedList,
  type MessageStyle,
  messageDescriber,
  type NodeState,
  narrator,
  nodeDescription,
  type Protocol,
  type Surroundings,
  spellNumber,
} from '../../../kit/internal.ts';
import { pathOf } from '../../families/epidemic/merkle.ts';
import {
  type Entry,
  entriesIn,
  formatChecksum,
  formatEntry,
  formatShortEntry,
  isLater,
  isSameUpdate,
} from '../algorithm/database.ts';
import { gossipNode } from '../algorithm/gossip.ts';
import {
  type Feedback,
  type Message,
  type Rumour,
  type Site,
  updatesIn,
} from '../algorithm/site.ts';
import { cite, type Parameters, rules } from '../paper.ts';

/** The most items that an inspector field lists. */
const MAX_FIELD_ITEMS = 12;

const roles = {
  susceptible: { role: 'Susceptible' },
  infective: { role: 'Infective', tone: 'active' },
  removed: { role: 'Removed', tone: 'done' },
} as const;

/** Returns each site's state for the latest update of the keys, as the infection curve counts them. */
export const rolesForKeys: NonNullable<Protocol['rolesForKeys']> = (keys, states) => {
  const sites = states.map((state) => gossipNode.of(state));
  const [first, ...others] = sites.flatMap(({ database }) =>
    keys.flatMap((key) => database.entries.get(key) ?? []),
  );
  if (first === undefined) return sites.map(({ role }) => roles[role]);
  const update = others.reduce((a, b) => (isLater(b, a) ? b : a), first);
  return sites.map(({ database, rumours, self }) => {
    const held = database.entries.get(update.key);
    if (held === undefined || isLater(update, held)) return roles.susceptible;
    const isHot = rumours.some(({ entry }) => isSameUpdate(entry, update));
    return isHot || self.parameters.rumours === 'none' ? roles.infective : roles.removed;
  });
};

const beliefOf = ({ database, role, rumours, self }: Site): string => {
  const held = formatCount(database.entries.size, 'entry', 'entries');
  if (role === 'susceptible')
    return database.entries.size === 0
      ? 'has received no updates'
      : `stores ${held} and has had no update since it started`;
  if (role === 'removed') return `stores ${held} and has no hot rumours`;
  return self.parameters.rumours === 'none'
    ? `stores ${held} and runs anti-entropy`
    : `stores ${held} and spreads ${rumours.map(({ entry }) => formatEntry(entry)).join(', ')}`;
};

const rumourText = ({ k, removal }: Parameters, rumour: Rumour): string => {
  const { counter, entry, needed, unneeded } = rumour;
  const cooled = removal === 'counter' ? `, counter ${counter} of ${k}` : '';
  return `${formatShortEntry(entry)}${cooled}${needed ? ', new to a peer' : unneeded ? ', already known to a peer' : ''}`;
};

const comparisonText = ({ comparison, database, self }: Site): string | null => {
  if (self.parameters.comparison !== 'merkle') return null;
  if (comparison === null) return 'none';
  const { differing, level, partner } = comparison;
  if (differing.length === 0) return `with ${partner}: identical`;
  const place = 2 ** level === database.leaves.length ? 'leaves' : `level ${level}`;
  const paths = differing.map((index) => pathOf(level, index));
  return `with ${partner}: differs at ${place} ${formatTruncatedList(paths, MAX_FIELD_ITEMS)}`;
};

/** The cluster sizes that the stage would draw as concentric rings, whose partitions are hard to see. */
const GRID_SIZES = { minimum: 13, maximum: 60 } as const;

/** Arranges a medium-sized complete graph in rows, so that consecutive sites are next to each other. */
export const topology: NonNullable<Protocol['topology']> = ({ servers }) => {
  const { length } = servers;
  const isComplete =
    gossipNode.read(servers[0]?.state ?? null)?.self.parameters.topology === 'complete';
  return isComplete && length >= GRID_SIZES.minimum && length <= GRID_SIZES.maximum
    ? { kind: 'graph', isDirected: false, edges: [], columns: Math.ceil(Math.sqrt(length)) }
    : null;
};

/** Describes a site for the stage and the inspector. */
export const describeNode = (state: NodeState) => {
  const site = gossipNode.of(state);
  const { cycle, database, neighbours, role, rumours, self } = site;
  const entries = entriesIn(database);
  const items = entries.map(formatShortEntry);
  const dead = entries.filter(({ value }) => value === null);
  const stamps = entries.map(({ key, site, timestamp }) => `${key} ${timestamp} µs by ${site}`);
  return nodeDescription({
    ...roles[role],
    belief: beliefOf(site),
    ...describeItems(items),
    replica: entries.map(({ key, value, timestamp, site }) => [key, value, timestamp, site]),
    fields: {
      cycle,
      'hot rumours':
        rumours.map((rumour) => rumourText(self.parameters, rumour)).join('; ') || 'none',
      entries: entries.length - dead.length,
      'death certificates':
        dead.map(({ key, timestamp, site }) => `${key} (${timestamp} µs, ${site})`).join(', ') ||
        'none',
      checksum: formatChecksum(database.checksum),
      'last tree comparison': comparisonText(site),
      timestamps: formatTruncatedList(stamps, MAX_FIELD_ITEMS) || 'none',
      neighbours: formatTruncatedList(neighbours, MAX_FIELD_ITEMS) || 'none',
    },
  });
};

const rumourStyle = (updates: readonly Entry[], otherwise: string): MessageStyle =>
  updates.length === 0
    ? ['heartbeat', otherwise]
    : ['data', `RUMOUR ${formatTruncatedList(updates.map(formatShortEntry), 1)}`];

const feedbackStyle = (verdicts: readonly Feedback[]): MessageStyle => {
  const needed = verdicts.filter((verdict) => verdict.needed).length;
  const all = verdicts.length;
  if (needed === 0) return ['acknowledgement', 'FEEDBACK known'];
  return ['acknowledgement', needed === all ? 'FEEDBACK new' : `FEEDBACK ${needed}/${all} new`];
};

const labelMessage = messageDescriber<Message>({
  rumours: ({ updates }) => rumourStyle(updates, 'PULL rumours'),
  pull: () => ['heartbeat', 'PULL rumours'],
  answer: ({ feedback, updates }) =>
    updates.length === 0 && feedback.length > 0
      ? feedbackStyle(feedback)
      : rumourStyle(updates, 'NO RUMOURS'),
  feedback: ({ verdicts }) => feedbackStyle(verdicts),
  askEntries: ({ leaves }) => [
    'heartbeat',
    leaves === null ? 'PULL database' : `PULL ${formatCount(leaves.length, 'leaf', 'leaves')}`,
  ],
  entries: ({ entries }) => [
    'data',
    `SYNC ${entries.length === 1 && entries[0] ? formatShortEntry(entries[0]) : formatCount(entries.length, 'entry', 'entries')}`,
  ],
  checksum: ({ checksum }) => ['heartbeat', `CHECKSUM ${formatChecksum(checksum)}`],
  recent: ({ updates }) => [
    updates.length === 0 ? 'heartbeat' : 'data',
    `RECENT ${formatCount(updates.length, 'update')}`,
  ],
  hashes: ({ level }) =>
    level === 0 ? ['heartbeat', 'MERKLE root'] : ['vote', `MERKLE level ${level}`],
});

const colourMessage = colouredByValue<Message>(labelMessage, (message) => {
  const [first, second] = updatesIn(message);
  return first !== undefined && second === undefined ? formatShortEntry(first) : undefined;
});

/** Describes a message for the stage and the inspector. Feedback is routine. */
export const describeMessage: Protocol['describeMessage'] = (message) => {
  const description = colourMessage(message);
  const isFeedback = description.family === 'acknowledgement' && message.type !== 'reply';
  return isFeedback ? { ...description, isRoutine: true } : description;
};

/** Describes one side of a partition. Gossip needs no quorum, so every side stays available. */
export const describePart = (size: number) => ({
  text: size === 1 ? 'accepts writes alone' : 'accepts and spreads writes',
  brief: 'available',
  able: true,
});

/** Narrates events for the event list. */
export const narrate = narrator(rules, cite, {
  onRestart: ({ after }) => {
    const held = formatCount(
      gossipNode.read(after)?.database.entries.size ?? 0,
      'entry',
      'entries',
    );
    const text = `restarts with ${held} on disk and no hot rumours`;
    return { text, citation: cite('§1.4') };
  },
});

/** Longer lists of sites are replaced by a count. */
const MAX_LISTED_SITES = 5;
const sitesText = (sites: readonly string[]): string =>
  sites.length > MAX_LISTED_SITES ? formatCount(sites.length, 'site') : formatList(sites);

/** Explains why an update has not reached a site. */
const delayText = (site: Site, holders: readonly string[], around: Surroundings): string => {
  const informed = holders.filter((id) => site.neighbours.includes(id));
  const near = informed.filter((id) => around.reach(id) === 'open');
  if (near.length > 0)
    return `it can arrive by a hot rumour or anti-entropy in a contact with a neighbour that has it (${sitesText(near)})`;
  if (informed.length === 0) return 'no neighbour has it yet';
  const many = `${spellNumber(informed.length)} links are cut or sites down`;
  const why = informed.length > MAX_LISTED_SITES ? many : describeObstacles(informed, around);
  return `every neighbour that has it is unreachable: ${why}`;
};

/** Explains each update that another site has and this site lacks. */
export const whyNot = defineWhyNot(gossipNode.read, (site, around) => {
  const missed = new Map<string, { readonly entry: Entry; readonly holders: string[] }>();
  for (const other of around.others) {
    for (const entry of gossipNode.read(around.stateOf(other))?.entries ?? []) {
      const own = site.database.entries.get(entry.key);
      if (own !== undefined && !isLater(entry, own)) continue;
      const known = missed.get(entry.key);
      if (known === undefined || isLater(entry, known.entry))
        missed.set(entry.key, { entry, holders: [other] });
      else if (!isLater(known.entry, entry)) known.holders.push(other);
    }
  }
  return [...missed.values()].map(({ entry, holders }) =>
    explainWait(
      `Why has ${around.id} not received ${formatEntry(entry)}?`,
      `${sitesText(holders)} ${holders.length === 1 ? 'stores' : 'store'} it`,
      delayText(site, holders, around),
    ),
  );
});
