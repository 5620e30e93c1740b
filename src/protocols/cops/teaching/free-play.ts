import { type FreePlayExperiment, formatDuration } from '../../../kit/internal.ts';
import { formatWrite } from '../../families/causal/store.ts';
import { answerFromFate } from '../../families/stores/fates.ts';
import type { Server } from '../algorithm/state.ts';
import { fate } from './endings.ts';
import { type Committed, type Conflict, formatStamp } from './notes.ts';

/** The experiments that free play offers. */
export const experiments: readonly FreePlayExperiment<Server>[] = [
  {
    id: 'let-a-write-overtake-its-dependency',
    title: 'Let a write overtake its dependency',
    question: 'Does the other data centre show y before x?',
    scene:
      'c1 has written x=1 and then y=2, but x=1 is delayed on its way to the other data centre.',
    setup: [
      'c1 put x=1 to n1',
      { sent: 'putAfter' },
      'delay putAfter by 400 ms',
      { waitMillis: 20 },
      'c1 put y=2 to n2',
    ],
    answer: answerFromFate(fate, 'replicated', ({ cluster }) => {
      const [first, second] = cluster.notes<Committed>('commit-remote');
      const [held] = cluster.notes('waited');
      if (!first || !second || cluster.requests.length !== 2) return null;
      if (first.data.write.key === 'y')
        return `Yes. ${first.node} did not wait for x=1, so y=2 was visible ${formatDuration(second.atMicros - first.atMicros)} earlier.`;
      return held
        ? `No. y=2 carried its dependency on x=1, so ${held.node} held it back for ${formatDuration(second.atMicros - held.atMicros)}, until ${first.node} confirmed that x=1 had arrived.`
        : null;
    }),
    expects: {
      stops: ['hold', 'check-blocked', 'commit-remote'],
      answer: 'replicated',
      notes: ['check-blocked', 'commit-remote'],
      replies: ['ok', 'ok'],
    },
  },
  {
    id: 'write-in-both-data-centres-during-a-partition',
    title: 'Write on both sides of a partition',
    needs: ['nodes', 'dataCentres'],
    question: 'Both writes are acknowledged, but which one survives?',
    scene: 'The two data centres cannot reach each other.',
    setup: ['partition n1 n2 c1 | n3 n4 c2'],
    turns: [
      { prompt: 'Write on the side of n1.', action: 'c1 put x=1 to n1' },
      { prompt: 'Write on the other side.', action: 'c2 put x=2 to n3' },
      { prompt: 'Heal the network.', action: 'heal' },
    ],
    answer: answerFromFate(
      fate,
      'discarded',
      ({ cluster }) => {
        const conflict = cluster.notes<Conflict>('conflict')[0]?.data;
        return conflict && cluster.requests.length === 2
          ? `${formatWrite(conflict.winner)} survives. Each data centre keeps the higher version, by Lamport time and then server ID: ${formatStamp(conflict.winner)} beats ${formatStamp(conflict.loser)}. The acknowledged ${formatWrite(conflict.loser)} is lost.`
          : null;
      },
      0,
    ),
    expects: {
      stops: ['commit-local', 'conflict'],
      answer: 'discarded',
      notes: ['conflict'],
      replies: ['ok', 'ok'],
    },
  },
];
