import { type FreePlayExperiment, say } from '../../../kit/internal.ts';
import { answerFromFate, returnedValue } from '../../families/stores/fates.ts';
import type { Replica } from '../algorithm/state.ts';
import { fate, notesIn } from './endings.ts';

/** The experiments that free play offers. */
export const experiments: readonly FreePlayExperiment<Replica>[] = [
  {
    id: 'count-on-both-sides-of-a-partition',
    title: 'Count on both sides of a partition',
    question: 'Is either increment lost?',
    scene: 'n1 is cut off from the other two replicas.',
    setup: ['partition n1 c1 | n2 n3 c2'],
    turns: [
      { prompt: 'Increment on the side of n1.', action: 'c1 add likes 1 to n1' },
      { prompt: 'Increment on the other side.', action: 'c2 add likes 1 to n2' },
      { prompt: 'Heal the network.', action: 'heal' },
      { prompt: 'Read the counter.', action: 'c1 get likes to n1' },
    ],
    answer: answerFromFate(fate, 'read', ({ cluster, request }) =>
      cluster.requests.length === 3 &&
      notesIn(cluster, 'concurrent').length > 0 &&
      returnedValue(request) === '2'
        ? say`No, the read returns ${{ result: 2 }}. Each replica counts its own increments in a separate entry, so a merge keeps both, and the value is their sum.`
        : null,
    ),
    expects: { stops: ['update', 'merge'], answer: 'read', replies: ['ok', 'ok', '2'] },
  },
  {
    id: 'add-and-remove-the-same-item-concurrently',
    title: 'Add and remove an item concurrently',
    question: 'Is the item in the set afterwards?',
    scene:
      'During a partition, c1 asks n1 to remove milk from the cart while c2 asks n2 to add it again.',
    setup: [
      'c1 insert cart=milk to n1',
      { waitMillis: 500 },
      'partition n1 c1 | n2 n3 c2',
      'c1 remove cart=milk to n1, c2 insert cart=milk to n2',
    ],
    turns: [
      { prompt: 'Heal the network.', action: 'heal' },
      { prompt: 'Read the cart.', action: 'c1 get cart to n1' },
    ],
    answer: answerFromFate(fate, 'read', ({ cluster, request }) =>
      cluster.requests.length === 4 &&
      cluster.requests.every(({ outcome }) => outcome === 'ok') &&
      returnedValue(request) === 'milk'
        ? say`Yes, ${{ result: 'milk' }} is in the cart. The remove cancelled only the tag that ${{ remover: cluster.requests.find(({ operation }) => operation.kind === 'remove')?.answeredBy ?? '' }} had seen, and the concurrent add created a new one. In an OR-Set, the add wins.`
        : null,
    ),
    expects: { stops: ['update', 'merge'], answer: 'read', replies: ['ok', 'ok', 'ok', 'milk'] },
  },
];
