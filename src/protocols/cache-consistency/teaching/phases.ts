import {
  type EmittedNote,
  formatDuration,
  formatList,
  formatServers,
  type PhaseStep,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { type Fill, type Host, type Item, needsApproval, ORIGIN } from '../algorithm/state.ts';
import { charts } from './charts.ts';
import { condition, fate } from './endings.ts';
import { type Commit, formatItem, type Invalidation } from './notes.ts';

type Step<Data = Item> = PhaseStep<Host, Data>;
type Note = EmittedNote<Host, Item>;

const byKey = ({ data }: Note): string => data.key;
const byItem = ({ data }: Note): string => formatItem(data);

const describeGrant = ({ data, node, server }: Step<Fill>): string => {
  const { lifetime, method } = server.self.parameters;
  const sends = `${node} sends ${formatItem(data)}`;
  if (!data.isCacheable)
    return `${sends} for this read only. A write is waiting, so the value may not be cached.`;
  return {
    leases: `${sends} with a lease: for ${formatDuration(lifetime)}, it will not change ${data.key} without the cache’s approval.`,
    expiry: `${sends}, which may be cached for ${formatDuration(lifetime)}. It keeps no record of the copy.`,
    callbacks: `${sends}, and promises to call the cache back before ${data.key} changes.`,
    lookAside: `${sends}. The fill carries the token that the cache issued when the read missed.`,
  }[method];
};

const describeCommit = ({ data, node, server }: Step<Commit>): string => {
  const { method } = server.self.parameters;
  const stores = `${node} stores ${formatItem(data)}`;
  if (method === 'expiry')
    return `${stores} and invalidates nothing. A cache that has not seen the write uses its old copy until that expires.`;
  if (method === 'lookAside')
    return `${stores} and sends INVALIDATE to every cache. It confirms the write without waiting for them.`;
  if (data.silent.length === 0)
    return `${stores}, because it knows of no remaining ${method === 'leases' ? 'lease on' : 'copy of'} ${data.key}.`;
  const silent = formatList(data.silent);
  if (data.isEarly) return `${stores} without waiting for ${silent} to approve.`;
  return method === 'leases'
    ? `By the server’s clock, every lease on ${data.key} has expired, so ${stores} without approval from ${silent}. A cache ends its lease by its own clock, and needs no message.`
    : `${stores} without an acknowledgement from ${silent}. This breaks its callback promise.`;
};

/** The stops of a read, of a write and of the server's recovery. A stop at expiry would leave the user no copy to hit. */
export const phases: TypedPhases<Host> = {
  decisions: ['miss', 'recover', 'reject-fill'],
  charts,
  commonStops: ['lost'],
  play: { commit: 'brief', invalidate: 'brief', hit: 'brief' },
  stops: {
    hit: {
      subject: byItem,
      text: ({ data, nodes }: Step) =>
        `The read is a hit: ${formatServers(nodes, 'returns', 'return')} the cached ${formatItem(data)} without asking the server.`,
    },
    miss: {
      subject: byKey,
      text: ({ data, nodes }: Step) =>
        `The read is a miss: ${formatServers(nodes, 'has', 'have')} no valid copy of ${data.key}, and must fetch it from ${ORIGIN}.`,
    },
    grant: { subject: byItem, text: describeGrant },
    fill: {
      subject: byItem,
      text: ({ data, nodes }: Step) =>
        `${formatServers(nodes, 'answers the read and keeps', 'answer the reads and keep')} ${formatItem(data)}, so that later reads need not reach the server.`,
    },
    'reject-fill': {
      subject: byKey,
      text: ({ data, node }: Step) =>
        `The fill ${formatItem(data)} reaches ${node} with a cancelled token. ${node} answers the waiting read, but does not keep the value.`,
    },
    forward: {
      subject: byItem,
      text: ({ data, node }: Step) =>
        `${node} passes the write ${formatItem(data)} to ${ORIGIN}, because only the server can change a value.`,
    },
    invalidate: {
      subject: byItem,
      when: ({ before, server }: Note) =>
        before.role !== 'invalidating' || before.store !== server.store,
      text: ({ data, node }: Step<Invalidation>) =>
        `Before it stores ${formatItem(data)}, ${node} sends INVALIDATE to ${formatList(data.caches)}, which may still be serving the old value.`,
    },
    discard: {
      subject: byKey,
      text: ({ data, nodes, server }: Step) =>
        needsApproval(server.self.parameters)
          ? `${formatServers(nodes, 'approves', 'approve')} the write after discarding any copy of ${data.key}.`
          : `${formatServers(nodes, 'discards', 'discard')} any copy of ${data.key}. The invalidation also cancels the tokens of earlier misses.`,
    },
    'discard-written': {
      subject: byKey,
      text: ({ data, node }: Step) =>
        `${node} discards its copy of ${data.key} before it confirms the write, so the writer cannot read an older value there.`,
    },
    commit: {
      subject: byItem,
      // Queued writes of one key are stored in one step, after which the stage shows only the last.
      when: ({ data, server }: Note) => server.store.get(data.key)?.version === data.version,
      text: describeCommit,
    },
    recover: {
      text: ({ node }) =>
        `${node} has its data on disk, but has forgotten which leases it granted. It serves reads, and delays writes for one term.`,
    },
    defer: {
      text: ({ data, node }: Step) =>
        `${node} delays ${formatItem(data)}, because a lease from before its restart may still be valid.`,
    },
    resume: {
      text: ({ node }) =>
        `One term has passed since ${node} restarted, so by its clock any forgotten lease has expired, and writes can go ahead.`,
    },
  },
  fate,
  condition,
};
