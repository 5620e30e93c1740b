import { type FreePlayExperiment, formatDuration } from '../../../kit/internal.ts';
import type { Server } from '../algorithm/state.ts';
import { fate, type Stamped } from './endings.ts';

/** The experiments that free play offers. */
export const experiments: readonly FreePlayExperiment<Server>[] = [
  {
    id: 'read-through-a-slower-clock',
    title: 'Read through a slower clock',
    question: 'Does the client see its own write?',
    scene:
      'n2’s clock is behind n1’s, but within the error bound ε. c1 writes a=1 through n1, and will read a through n2 as soon as it has the reply.',
    setup: ['c1 put a=1 to n1, c1 get a to n2'],
    answer(cluster) {
      const [decided] = cluster.notes<Stamped>('decide');
      const [announced] = cluster.notes('commit');
      const [, read, other] = cluster.requests;
      if (!decided || !announced || announced.atMicros === decided.atMicros) return null;
      if (other || read?.outcome !== 'ok' || fate(read, cluster)?.kind === 'stale') return null;
      const value = decided.data.timestamp;
      return {
        kind: 'waited',
        nodes: [decided.node],
        value,
        text: `Yes. ${decided.node} held back its reply until ${value} had certainly passed, so even the slower clock gave the read a later timestamp.`,
      };
    },
    expects: { stops: ['decide', 'commit', 'start-read'], answer: 'waited', replies: ['ok', '1'] },
  },
  {
    id: 'commit-across-two-shards',
    title: 'Commit across two shards',
    question: 'Why does the coordinator wait before it replies?',
    scene: 'c1 has asked n1 to write a and b, which are on different shards.',
    setup: ['c1 transaction a=1 b=1 to n1'],
    answer(cluster) {
      const [decided] = cluster.notes<Stamped>('decide');
      const [announced] = cluster.notes('commit');
      if (
        !decided ||
        !announced ||
        announced.atMicros === decided.atMicros ||
        cluster.requests.length > 1
      )
        return null;
      const value = decided.data.timestamp;
      return {
        kind: 'waited',
        nodes: [decided.node],
        value,
        text: `Its clock is uncertain, so ${decided.node} waited ${formatDuration(announced.atMicros - decided.atMicros)} until ${value} had certainly passed. Any transaction that starts after the reply then finds TT.now().latest above ${value}, if clocks are within ε.`,
      };
    },
    expects: {
      stops: ['decide', 'commit'],
      answer: 'waited',
      notes: ['decide', 'commit'],
      replies: ['ok'],
    },
  },
  {
    id: 'set-a-clock-back-by-more-than-ε',
    title: 'Set a clock back by more than ε',
    question: 'Can a read miss a write that has completed?',
    scene: 'n2’s clock is 200 ms behind. The write a=1 has completed, and c2 reads a through n2.',
    setup: ['jump n2 back by 200 ms', 'c1 put a=1 to n1', { waitMillis: 80 }, 'c2 get a to n2'],
    answer(cluster) {
      const [, read, other] = cluster.requests;
      const result = read && !other ? fate(read, cluster) : null;
      return result?.kind === 'stale'
        ? { ...result, text: `Yes. ${result.text} Commit wait covers a clock error of at most ε.` }
        : null;
    },
    expects: {
      stops: ['start-read', 'snapshot-read'],
      answer: 'stale',
      replies: ['ok', 'none'],
      violates: ['spanner/strict-serializability'],
    },
  },
  {
    id: 'crash-the-coordinator-during-its-commit-wait',
    title: 'Crash during the commit wait',
    question: 'Can another client read what it has prepared?',
    isFolded: true,
    scene: 'n1 has chosen a commit timestamp and crashed, and c2 reads b from n2.',
    setup: [
      'c1 transaction a=1 b=1 to n1',
      { note: 'decide' },
      { waitMillis: 3 },
      'crash n1',
      { waitMillis: 60 },
      'c2 get b to n2',
    ],
    turns: [{ prompt: 'Restart n1.', action: 'restart n1' }],
    answer(cluster) {
      const [delayed] = cluster.notes('not-safe');
      const applied = cluster.notes<Stamped>('apply').find(({ node }) => node === delayed?.node);
      if (!applied || cluster.requests.length > 2) return null;
      const {
        node,
        data: { timestamp },
      } = applied;
      return {
        kind: 'delayed',
        nodes: [node],
        value: timestamp,
        text: `Not until the outcome was known. ${node} could return neither the old value nor the new one before n1 came back and reported the commit at ${timestamp} from its log.`,
      };
    },
    expects: { stops: ['not-safe'], answer: 'delayed', notes: ['not-safe'], copies: { 'b=1': 1 } },
  },
];
