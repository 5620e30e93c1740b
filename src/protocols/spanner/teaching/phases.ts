import {
  type EmittedNote,
  formatAtOnce,
  formatServers,
  type PhaseStep,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import type { MessageOf, Server } from '../algorithm/state.ts';
import { charts } from './charts.ts';
import { condition, fate, type Stamped } from './endings.ts';
import { formatReads } from './notes.ts';

type Step<Data = unknown> = PhaseStep<Server, Stamped & Data>;
type Note = EmittedNote<Server, Stamped>;
type Interval = Record<'earliest' | 'latest', number>;

const byAttempt = ({ data }: Note): string => data.id;
const byTimestamp = ({ data }: Note): number => data.timestamp;

/** The phases of read-write and read-only transactions. */
export const phases: TypedPhases<Server> = {
  charts,
  fate,
  condition,
  horizonMicros: seconds(4),
  commonStops: [],
  skippedNotes: ['snapshot'],
  play: { decide: 'whole', commit: 'brief', 'not-safe': 'whole' },
  stops: {
    'start-commit': {
      subject: byAttempt,
      text: ({ data, node }: Step<Interval>) =>
        `The coordinator ${node} asks each shard of ${data.name} to prepare. Its TrueTime clock gives only an interval for the time: [${data.earliest}, ${data.latest}].`,
    },
    prepare: {
      subject: byAttempt,
      when: ({ data, node }: Note) => !data.id.startsWith(`${node}.`),
      text: ({ nodes }) =>
        `${formatServers(nodes, 'locks its keys, logs the write and replies', 'lock their keys, log the writes and reply')} PREPARED, with a lower bound for the commit timestamp.`,
    },
    decide: {
      subject: byAttempt,
      text: ({ cluster, data, node, server }: Step) =>
        server.transactions.has(data.id)
          ? `${node} logs commit timestamp ${data.timestamp}, which may still be in the future. Commit wait: it tells no one until TT.now().earliest has passed ${data.timestamp}.`
          : `${node} logs commit timestamp ${data.timestamp} and announces it ${formatAtOnce({ cluster, node })}${server.self.rules['spanner/commit-wait'] === false ? ', without checking that this time has passed' : ', because TT.now().earliest has already passed it'}.`,
    },
    commit: {
      subject: byAttempt,
      when: ({ before, data }: Note) => before.transactions.get(data.id)?.phase === 'commit wait',
      text: ({ data, node }: Step) =>
        `By ${node}’s TrueTime, ${data.timestamp} is now certainly in the past, so a transaction that starts later must get a higher timestamp. It replies, and lets the shards unlock.`,
    },
    'start-read': {
      subject: byTimestamp,
      text: ({ data, node }: Step<Interval>) =>
        `${node}’s TrueTime interval is [${data.earliest}, ${data.latest}]. It reads at ${data.timestamp}, ${data.timestamp === data.latest ? 'which follows every completed commit if the clocks and commit waits are correct' : 'which may precede a completed commit'}.`,
    },
    'snapshot-read': {
      subject: byTimestamp,
      text: ({ data, nodes, notes }: Step<MessageOf<'values'>>) =>
        `${formatServers(nodes, 'looks', 'look')} up the newest version with a timestamp of at most ${data.timestamp}: ${notes.map((each) => formatReads(each.data)).join(' ')}. Keeping old versions makes locks unnecessary.`,
    },
    'not-safe': {
      subject: byTimestamp,
      text: ({ data, node }: Step<{ blocker: string }>) =>
        `${node} delays the read at ${data.timestamp}, which is past its safe time: the prepared transaction ${data.blocker} may commit with a lower timestamp.`,
    },
    'lock-wait': {
      text: ({ data, node }: Step<{ blocker: string }>) =>
        `${node} queues ${data.name} behind ${data.blocker}, which needs the same lock. Read-write transactions use two-phase locking.`,
    },
    wounded: {
      subject: byAttempt,
      text: ({ data, node }: Step) =>
        `${node} restarts ${data.name}, which must give up a lock. Under wound-wait it keeps its age, so it cannot starve.`,
    },
    timeout: {
      subject: byAttempt,
      text: ({ before, data, node }: Step) => {
        const transaction = [...before.transactions.values()].find(
          ({ attempt }) => attempt.id === data.id,
        );
        return transaction
          ? `${node} times out waiting for the keys at ${formatServers([...transaction.awaited.keys()])}, and aborts ${transaction.request.client}’s transaction ${data.name}, which needs an answer from every shard that it uses.`
          : null;
      },
    },
  },
};
