import type { FreePlayExperiment } from '../../../kit/internal.ts';
import { formatList, siblingsIn } from '../../../kit/internal.ts';
import { answerFromFate } from '../../families/stores/fates.ts';
import type { Server } from '../algorithm/multi-master.ts';
import { fate } from './endings.ts';
import { type Conflict, formatWrite } from './notes.ts';

/** The experiments that free play offers. */
export const experiments: readonly FreePlayExperiment<Server>[] = [
  {
    id: 'write-on-both-sides-of-a-partition',
    title: 'Write on both sides of a partition',
    question: 'Both writes are acknowledged, but which one survives?',
    scene: 'The masters n1 and n2 cannot reach each other.',
    setup: ['partition n1 c1 | n2 n3 c2'],
    turns: [
      { prompt: 'Write on the side of n1.', action: 'c1 put x=1 to n1' },
      { prompt: 'Write on the other side.', action: 'c2 put x=2 to n2' },
      { prompt: 'Heal the network.', action: 'heal' },
    ],
    answer: answerFromFate(
      fate,
      'discarded',
      ({ cluster }) => {
        const conflict = cluster.notes<Conflict>('resolve-conflict')[0]?.data;
        return conflict && cluster.requests.length === 2
          ? `${formatWrite(conflict.key, conflict.winner)} survives, because it has the higher timestamp. Last writer wins discards the acknowledged ${formatWrite(conflict.key, conflict.loser)}, and its client is never told.`
          : null;
      },
      0,
    ),
    expects: {
      stops: ['accept', 'resolve-conflict'],
      answer: 'discarded',
      notes: ['resolve-conflict'],
      replies: ['ok', 'ok'],
      copies: { 'x=1': 0, 'x=2': 3 },
    },
  },
  {
    id: 'keep-both-versions-of-a-conflict',
    title: 'Keep both versions of a conflict',
    question: 'What does a read return after the partition?',
    scene:
      'The masters keep concurrent versions. n1 has accepted x=1 and n2 has accepted x=2, on opposite sides of a partition.',
    parameters: { conflicts: 'keep-both' },
    setup: [
      'partition n1 c1 | n2 n3 c2',
      'c1 put x=1 to n1, c2 put x=2 to n2',
      { waitMillis: 100 },
    ],
    turns: [
      { prompt: 'Heal the network.', action: 'heal' },
      { prompt: 'Read x.', action: 'c1 get x to n1' },
    ],
    answer: answerFromFate(fate, 'read', ({ cluster, request }) =>
      cluster.notes('conflict-shown').some(({ operation }) => operation === request.id)
        ? `It returns the siblings ${formatList(siblingsIn(request.result) ?? [])}. The version vectors show that the writes were concurrent, so none is discarded, and the client must reconcile them.`
        : null,
    ),
    expects: {
      stops: ['keep-siblings'],
      answer: 'read',
      notes: ['keep-siblings', 'conflict-shown'],
    },
  },
];
