import { type FreePlayExperiment, formatDuration } from '../../../kit/internal.ts';
import { answerFromFate, returnedValue } from '../../families/stores/fates.ts';
import type { Server } from '../algorithm/state.ts';
import { fate } from './endings.ts';
import type { PrefixRead } from './notes.ts';

/** The experiments that free play offers. */
export const experiments: readonly FreePlayExperiment<Server>[] = [
  {
    id: 'read-before-a-write-reaches-the-tail',
    title: 'Read before a write reaches the tail',
    question: 'Do the writer and another client see the same value?',
    scene: 'x=1 is acknowledged, but delayed on its way to the tail n3. Both clients read from n3.',
    setup: [
      'link n2>n3 latency 400 ms',
      'c1 put x=1 to n1',
      { waitMillis: 80 },
      'c1 get x to n3, c2 get x to n3',
    ],
    answer: answerFromFate(
      fate,
      'stale-read',
      ({ cluster }) => {
        const [, own] = cluster.requests;
        const [detour] = cluster.notes<PrefixRead>('prefix-read');
        return own && detour && returnedValue(own) === '1'
          ? `No. c1’s chain index sent its read to ${detour.data.replica}, which had x=1. c2 had seen nothing, so n3 could answer with nothing: causal, but not linearizable.`
          : null;
      },
      2,
    ),
    expects: {
      stops: ['prefix-read', 'return'],
      answer: 'stale-read',
      replies: ['ok', '1', 'none'],
    },
  },
  {
    id: 'write-again-before-the-first-write-is-stable',
    title: 'Write again before a write is stable',
    question: 'Why does the second write wait?',
    scene: 'x=1 is delayed on its way to the tail n3, and the same client writes y=2.',
    setup: [
      'c1 put x=1 to n1, delay propagate from n2 to n3 by 150 ms',
      { waitMillis: 70 },
      'c1 put y=2 to n2',
    ],
    answer: answerFromFate(
      fate,
      'replicated',
      ({ cluster }) => {
        const [held] = cluster.notes('put-held');
        const [released] = cluster.notes('put-released');
        return held && released
          ? `y=2 depends on x=1, so ${held.node} held it for ${formatDuration(released.atMicros - held.atMicros)}, until x=1 was stable. Otherwise a client could read y=2 and then miss x=1 at the tail.`
          : null;
      },
      1,
    ),
    expects: {
      stops: ['hold', 'stable'],
      answer: 'replicated',
      notes: ['put-held', 'stable'],
      replies: ['ok', 'ok'],
    },
  },
];
