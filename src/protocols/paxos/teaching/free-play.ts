import {
  type ClusterView,
  type Conclusion,
  type FreePlayExperiment,
  inNodeOrder,
  type Micros,
  type NodeId,
  type Sentence,
  say,
} from '../../../kit/internal.ts';
import type { PaxosNode, Proposal } from '../algorithm/state.ts';
import { chosenProposals, isSafe, notesIn } from './endings.ts';

type Choice = Proposal & { readonly by: readonly NodeId[]; readonly atMicros: Micros };

/** Builds an answer from the first quorum that a learner saw, provided that exactly one value is chosen. */
const answerWith =
  (explain: (choice: Choice, cluster: ClusterView<PaxosNode>) => Sentence) =>
  (cluster: ClusterView<PaxosNode>): Conclusion | null => {
    const [learned] = notesIn(cluster, 'learn');
    if (learned === undefined || chosenProposals(cluster).length !== 1 || !isSafe(cluster))
      return null;
    const choice = learned.data;
    return {
      kind: 'chosen',
      value: choice.value,
      ...explain({ ...choice, by: inNodeOrder(choice.by), atMicros: learned.atMicros }, cluster),
    };
  };

/** The experiments that free play offers. */
export const experiments: readonly FreePlayExperiment<PaxosNode>[] = [
  {
    id: 'propose-two-values-at-once',
    title: 'Propose two values at once',
    question: 'Which value is chosen?',
    scene: 'c1 proposes 1 through n2, and c2 proposes 2 through n4.',
    setup: ['c1 propose 1 to n2, c2 propose 2 to n4'],
    answer: answerWith(
      ({ number, value }) =>
        say`The value ${{ value }} is chosen: a majority promised ballot ${{ ballot: number }}, which shut out lower ballots, and then accepted its value.`,
    ),
    expects: {
      stops: ['promise', 'accept'],
      answer: 'chosen',
      notes: ['learn'],
      replies: ['B', 'B'],
    },
  },
  {
    id: 'crash-a-proposer-halfway',
    title: 'Crash a proposer halfway',
    needs: ['nodes'],
    question: 'Does the next proposer get to use its own value?',
    scene: 'n2 has crashed while proposing 1. Of the others, only n4 has accepted that value.',
    setup: [
      'c1 propose 1 to n2',
      { sent: 'accept' },
      'drop accept from n2 to n1, drop accept from n2 to n3, drop accept from n2 to n5',
      { waitMillis: 16 },
      'crash n2',
    ],
    turns: [{ prompt: 'Propose another value at n4.', action: 'c2 propose 2 to n4' }],
    answer(cluster) {
      const adoption = notesIn(cluster, 'adopt-value').find(
        ({ data }) => data.value !== data.ownValue,
      );
      if (adoption === undefined || chosenProposals(cluster)[0]?.value !== adoption.data.value)
        return null;
      const {
        data: { ownValue, value },
        node,
      } = adoption;
      const sentence = say`No. ${{ node }} found ${{ value }} among the promises and had to propose it instead of ${{ ownValue: ownValue ?? '' }}, so ${{ value }} is chosen.`;
      return { kind: 'adopted', nodes: [node], value, ...sentence };
    },
    expects: { stops: ['adopt'], answer: 'adopted', notes: ['adopt-value'], replies: ['A', 'A'] },
  },
  {
    id: 'propose-on-both-sides-of-a-partition',
    title: 'Propose on both sides of a partition',
    question: 'Which side can choose a value?',
    scene: 'n1 and n2 are cut off from the other three.',
    setup: ['partition n1 n2 c1 | n3 n4 n5 c2'],
    turns: [
      { prompt: 'Propose on the side of n2.', action: 'c1 propose 1 to n2' },
      { prompt: 'Propose on the other side.', action: 'c2 propose 2 to n4' },
      { prompt: 'Heal the network.', action: 'heal' },
    ],
    answer: answerWith(({ atMicros, by, value }, { actedAtMicros, world }) =>
      // A quorum that is seen only after the heal can span both sides.
      atMicros > actedAtMicros && world.cutLinks().length === 0
        ? say`Only a side with a majority can. Here a learner found out only after the network had healed: ${{ value }} is chosen, and every later ballot finds that value.`
        : say`Only a side with a majority: ${{ voters: by }} chose ${{ value }}. Any two majorities overlap, so every later ballot finds that value.`,
    ),
    expects: {
      stops: ['retransmit', 'accept'],
      answer: 'chosen',
      notes: ['learn'],
      replies: ['unknown', 'B'],
    },
  },
];
