import {
  type ClusterView,
  type FreePlayExperiment,
  formatList,
  type OperationRecord,
  type RegionPlacement,
  say,
} from '../../../kit/internal.ts';
import { unlessRuleOff } from '../../families/agreement/narration.ts';
import { AROUND_THE_WORLD, locate, millisOf } from '../../families/stores/distances.ts';
import type { Server } from '../algorithm/state.ts';
import { notesIn } from './endings.ts';

const CLIENT_IN_TOKYO: RegionPlacement = { ...AROUND_THE_WORLD, c1: 'tokyo', c2: 'virginia' };
const TWO_REGIONS: RegionPlacement = {
  n1: 'virginia',
  n2: 'virginia',
  n3: 'virginia',
  n4: 'dublin',
  n5: 'dublin',
  c1: 'virginia',
  c2: 'dublin',
};

const savedWrites = ({ requests }: ClusterView<Server>): readonly OperationRecord[] =>
  requests.filter(({ operation, outcome }) => operation.kind === 'put' && outcome === 'ok');

const isDuring =
  ({ completedAtMicros, invokedAtMicros }: OperationRecord) =>
  ({ atMicros }: { readonly atMicros: number }): boolean =>
    atMicros >= invokedAtMicros && atMicros <= (completedAtMicros ?? 0);

/** Says which leader and followers committed a write. */
const describeQuorum = (
  cluster: ClusterView<Server>,
  placement: RegionPlacement,
  write: OperationRecord,
): string | undefined => {
  const commit = notesIn(cluster, 'commit').findLast(isDuring(write));
  const followers = commit?.data.agreed.filter((id) => id !== commit.node) ?? [];
  return commit && followers.length > 0
    ? `the leader in ${locate(placement, commit.node)} waited for followers in ${formatList([...new Set(followers.map((id) => locate(placement, id)))])}`
    : undefined;
};

const loseVirginia = (
  placement: RegionPlacement,
): Omit<FreePlayExperiment<Server>, 'title' | 'question' | 'scene'> => {
  const lost = ['n1', 'n2', 'n3'].filter((id) => placement[id] === 'virginia');
  return {
    placement,
    setup: ['c1 put x=tea to n3'],
    turns: [
      { prompt: 'Crash the servers in Virginia.', action: `crash ${lost.join(' ')}` },
      { prompt: 'Write from c2 in Dublin.', action: 'c2 put x=milk' },
    ],
    answer: unlessRuleOff<Server>((cluster) => {
      const { requests, running, servers } = cluster;
      const [first] = savedWrites(cluster);
      const last = requests.at(-1);
      const quorum = first && describeQuorum(cluster, placement, first);
      if (!quorum || !last || last === first || running.some(({ id }) => lost.includes(id)))
        return null;
      const cost = say`Before, a write took ${{ firstMillis: millisOf(first) }} ms: ${quorum}.`;
      const left = say`${{ running: running.length }} of ${{ size: servers.length }} servers`;
      if (2 * running.length <= servers.length)
        return {
          kind: 'region-lost',
          harm: 'blocked',
          ...say`The remaining ${left} are no majority, so no write can commit. ${cost}`,
        };
      return last.outcome === 'ok' && last.invokedAtMicros >= cluster.actedAtMicros
        ? {
            kind: 'region-survived',
            ...say`The remaining ${left} are a majority, so the cluster survives. ${cost}`,
          }
        : null;
    }),
  };
};

/** The questions about distances. With the seed of free play, n3 is the first leader in each. */
export const worldExperiments: readonly FreePlayExperiment<Server>[] = [
  {
    id: 'fail-over-around-the-world',
    title: 'Fail over around the world',
    question: 'Who is in the quorum, and what does a write cost after the leader crashes?',
    prediction: {
      question: 'Once another server has replaced n3, how long will c1’s writes take?',
      options: [
        'As long: a majority is still three',
        'Less time: there is one follower fewer',
        'Longer: the leader is far from c1',
      ],
      correctIndex: 2,
    },
    placement: CLIENT_IN_TOKYO,
    scene: 'c1 and the leader n3 are both in Tokyo, and c1 has just sent x=tea.',
    setup: ['c1 put x=tea'],
    turns: [
      { prompt: 'Crash the leader n3.', action: 'crash n3' },
      { prompt: 'Write from c1.', action: 'c1 put x=milk' },
      { prompt: 'Write from c1 again, now that it knows the leader.', action: 'c1 put x=cocoa' },
    ],
    answer: unlessRuleOff<Server>((cluster) => {
      const [first, ...later] = savedWrites(cluster).filter(({ client }) => client === 'c1');
      const last = later.at(-1);
      const [before, after] = [first, last].map(
        (each) => each && describeQuorum(cluster, CLIENT_IN_TOKYO, each),
      );
      if (last?.answeredBy === 'n3') return null;
      if (!first || !last || !before || !after || first.answeredBy === last.answeredBy) return null;
      const detour = cluster.notes('redirect').some(isDuring(last)) ? ', with a redirect' : '';
      return {
        kind: 'cost',
        ...say`The first write took ${{ firstMillis: millisOf(first) }} ms: ${before}. The last took ${{ lastMillis: millisOf(last) }} ms${detour}: it crossed to another region, and ${after}.`,
      };
    }),
    expects: { stops: ['commit', 'vote'], answer: 'cost', replies: ['ok', 'ok', 'ok'] },
  },
  {
    id: 'lose-one-of-two-regions',
    title: 'Lose one of two regions',
    question: 'Do 3 + 2 servers survive the loss of Virginia, and what does a write cost?',
    prediction: {
      question: 'Virginia is about to fail. Can Dublin then commit a write?',
      options: [
        'No: two of five are not a majority',
        'No: Dublin has no copy of the old log',
        'Yes: Dublin has the whole log',
      ],
      correctIndex: 0,
    },
    scene:
      'Three servers are in Virginia and two in Dublin. c1 has just sent x=tea to the leader beside it.',
    ...loseVirginia(TWO_REGIONS),
    expects: { stops: ['commit', 'campaign'], answer: 'region-lost', replies: ['ok', 'unknown'] },
  },
  {
    id: 'lose-one-of-three-regions',
    title: 'Lose one of three regions',
    question: 'Do 2 + 2 + 1 servers survive it, and what does that cost every day?',
    prediction: {
      question: 'This cluster can lose any one region. What does each write wait for?',
      options: [
        'Only the servers in Virginia',
        'A round trip to one other region',
        'Round trips to both other regions',
      ],
      correctIndex: 1,
    },
    scene:
      'Two servers are in Virginia, two in Dublin and one in California. c1 has just sent x=tea to the leader beside it.',
    ...loseVirginia({ ...TWO_REGIONS, n1: 'california' }),
    expects: { stops: ['commit', 'vote'], answer: 'region-survived', replies: ['ok', 'ok'] },
  },
];
