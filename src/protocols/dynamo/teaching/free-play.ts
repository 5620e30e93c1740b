import {
  type FreePlayExperiment,
  formatList,
  inNodeOrder,
  say,
  siblingsIn,
  withVerb,
} from '../../../kit/internal.ts';
import { answerFromFate, returnedValue } from '../../families/stores/fates.ts';
import type { Server } from '../algorithm/replica.ts';
import { fate } from './endings.ts';
import { notesIn } from './read-notes.ts';

/** The experiments that free play offers. */
export const experiments: readonly FreePlayExperiment<Server>[] = [
  {
    id: 'write-while-two-replicas-are-down',
    title: 'Write while two replicas are down',
    needs: ['N'],
    question: 'Where does the write go, and how does it get home?',
    scene: 'n2 and n3, two of the three replicas of x, have crashed.',
    setup: ['crash n2 n3'],
    turns: [
      { prompt: 'Write a value.', action: 'c1 put x=1 to n1' },
      { prompt: 'Restart n2.', action: 'restart n2' },
    ],
    answer: answerFromFate(fate, 'partly-replicated', ({ cluster, nodes }) => {
      const handoff = notesIn(cluster, 'hint-delivered').at(-1);
      const holders = inNodeOrder([
        ...new Set(notesIn(cluster, 'hint-kept').map(({ node }) => node)),
      ]);
      const repair = notesIn(cluster, 'synchronise').at(-1);
      if (!handoff && repair && holders.length > 0 && cluster.requests.length === 1)
        return say`${{ holders }} stored it in place of the unreachable replicas, with a hint. Anti-entropy brought it to ${{ home: repair.node }} before a handoff did; ${withVerb({ lacking: nodes }, 'still lacks', 'still lack')} it.`;
      return handoff && cluster.requests.length === 1
        ? say`${{ holders }} stored it in place of the unreachable replicas, with a hint. ${{ from: handoff.data.from }} handed it off when ${{ home: handoff.node }} returned; ${withVerb({ lacking: nodes }, 'still lacks', 'still lack')} it.`
        : null;
    }),
    expects: {
      stops: ['fallback', 'hint', 'handoff'],
      answer: 'partly-replicated',
      notes: ['hint-kept', 'hint-delivered'],
      replies: ['ok'],
    },
  },
  {
    id: 'write-on-both-sides-of-a-partition',
    title: 'Write on both sides of a partition',
    question: 'What does a read return afterwards?',
    scene: 'n1 and n2 are cut off from the other three nodes.',
    setup: ['partition n1 n2 c1 | n3 n4 n5 c2'],
    turns: [
      { prompt: 'Write on the side of n1.', action: 'c1 put x=1 to n1' },
      { prompt: 'Write on the other side.', action: 'c2 put x=2 to n3' },
      { prompt: 'Heal the network.', action: 'heal' },
      { prompt: 'Read x.', action: 'c1 get x to n1' },
    ],
    answer: answerFromFate(fate, 'read', ({ cluster, request }) =>
      notesIn(cluster, 'siblings-read').some(({ operation }) => operation === request.id)
        ? say`It returns the siblings ${{ result: formatList(siblingsIn(request.result) ?? []) }}. The version vectors show that the writes were concurrent, so Dynamo keeps them for the client to reconcile.`
        : cluster.servers[0]?.state.self.parameters.versions === 'lww' &&
            cluster.requests.length === 3 &&
            cluster.requests.every(({ outcome }) => outcome === 'ok')
          ? say`It returns ${{ result: returnedValue(request) ?? 'nothing' }}. Last writer wins keeps only the version with the highest timestamp, so a read never reveals a conflict.`
          : null,
    ),
    expects: {
      stops: ['put', 'handoff', 'get'],
      answer: 'read',
      notes: ['siblings-read'],
      copies: { 'x=1': 3, 'x=2': 3 },
    },
  },
];
