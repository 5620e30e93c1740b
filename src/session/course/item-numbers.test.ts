import { expect, it } from 'vitest';
import { readCourseAddress } from '../../course/address.ts';
import { itemBlocksOf } from '../../course/course.ts';
import { ruleBasedKinds } from '../../course/exercises/units/index.ts';
import { itemIndexOf, itemNumberAt, lessonOfRetiredItemNumber } from './item-numbers.ts';

const released = [
  'two-generals/first-visit',
  'lesson/failure-models',
  'send-to-all/first-visit',
  'exercise/retries?seed=1',
  'challenge/attack-alone',
  'challenge/executed-twice',
  'failure-detectors/first-visit',
  'swim/first-visit',
  'leader-election/first-visit',
  'leases/first-visit',
  'exercise/bully-election?seed=1',
  'challenge/expired-lease',
  'dynamo/clock-skew',
  'lesson/logical-time',
  'snapshot/first-visit',
  'exercise/vector-clocks?seed=1',
  'challenge/later-write-loses',
  'causal-broadcast/first-visit',
  'virtual-synchrony/first-visit',
  'gossip/first-visit',
  'exercise/hold-back?seed=1',
  'challenge/effect-before-cause',
  'challenge/diverging-replicas',
  'primary-backup/first-visit',
  'primary-backup/in-sync-replicas',
  'primary-backup/github-2018',
  'chain-replication/first-visit',
  'compare/leader-dies/primary-backup:acknowledge=none,chain-replication',
  'exercise/failover?seed=1',
  'challenge/lost-write',
  'lesson/consistency-models',
  'session-guarantees/first-visit',
  'cops/first-visit',
  'lesson/cap',
  'exercise/linearizable?seed=1',
  'challenge/stale-read',
  'abd/first-visit',
  'dynamo/first-visit',
  'dynamo/read-repair',
  'exercise/quorums?seed=1',
  'lesson/sharding',
  'challenge/new-then-old',
  'multi-master/first-visit',
  'dynamo/removed-item-returns',
  'crdt/first-visit',
  'calm/first-visit',
  'exercise/set-merge?seed=1',
  'challenge/deleted-key-returns',
  'two-phase-commit/first-visit',
  'three-phase-commit/first-visit',
  'paxos-commit/first-visit',
  'exercise/commit-timeout?seed=1',
  'challenge/blocked-commit',
  'lesson/quorums',
  'paxos/first-visit',
  'multi-paxos/first-visit',
  'exercise/paxos-value?seed=1',
  'lesson/flp',
  'challenge/duelling-proposers',
  'raft/first-visit',
  'raft/figure-8',
  'lesson/incidents',
  'exercise/election?seed=1',
  'exercise/log-repair?seed=1',
  'exercise/safe-to-apply?seed=1',
  'challenge/two-leaders',
  'byzantine-generals/first-visit',
  'pbft/first-visit',
  'nakamoto/first-visit',
  'exercise/oral-messages?seed=1',
  'challenge/two-traitors',
  'exercise/check/system-models',
  'leases/paused-holder',
  'exercise/check/failure-detection',
  'challenge/inconsistent-snapshot',
  'exercise/check/time',
  'causal-broadcast/fifo',
  'virtual-synchrony/total-order',
  'exercise/check/broadcast',
  'challenge/dirty-chain-read',
  'exercise/check/replication',
  'exercise/linearizable?seed=6',
  'exercise/linearizable?seed=9',
  'exercise/check/consistency',
  'exercise/quorums?seed=3',
  'challenge/sloppy-quorum',
  'exercise/check/quorums',
  'crdt/two-phase-set',
  'crdt/add-wins',
  'exercise/set-merge?seed=2',
  'exercise/check/eventual-consistency',
  'exercise/commit-timeout?seed=4',
  'challenge/split-decision',
  'exercise/check/atomic-commit',
  'exercise/paxos-value?seed=3',
  'challenge/two-values-chosen',
  'exercise/check/paxos',
  'raft/figure-7',
  'raft/figure-8-e',
  'challenge/stale-candidate',
  'challenge/overwrite-committed',
  'exercise/check/raft',
  'exercise/oral-messages?seed=5',
  'challenge/three-generals',
  'exercise/check/byzantine-faults',
  'exercise/check/final',
  'mutual-exclusion/first-visit',
  'exercise/ricart-agrawala?seed=1',
  'clock-sync/first-visit',
  'exercise/clock-offset?seed=1',
  'chord/first-visit',
  'exercise/chord-lookup?seed=1',
  'total-order-multicast/first-visit',
  'exercise/agreed-priorities?seed=1',
  'spanner/first-visit',
  'exercise/commit-wait?seed=1',
];
const links = itemBlocksOf(readCourseAddress('#/course')).map(({ link }) => link.slice(2));

it('opens the same item as the release for every number', () => {
  const linkOf = (number) =>
    links[itemIndexOf('#/course', number)] ??
    `lesson/${lessonOfRetiredItemNumber('#/course', number).id}`;
  expect(released.map((_, index) => linkOf(index + 1))).toEqual(released);
});

it('numbers the items of later releases after the others, in the order of their releases', () => {
  const isFromQuiz = (link) => ruleBasedKinds.some(({ id }) => link === `exercise/${id}?seed=1`);
  const releaseOf = (index) =>
    isFromQuiz(links[index]) ? 2 : Number(links[index].startsWith('labs/'));
  const added = [...links.keys()]
    .filter((index) => !released.includes(links[index]))
    .sort((a, b) => releaseOf(a) - releaseOf(b));
  const numbered = added.map((_, index) => itemIndexOf('#/course', released.length + index + 1));
  expect(numbered, 'List new items in INSERTIONS').toEqual(added);
});

it('gives every item its own number, even one that is added at the end', () => {
  const indexes = [...Array(200).keys()];
  expect(indexes.map((index) => itemIndexOf('#/course', itemNumberAt('#/course', index)))).toEqual(
    indexes,
  );
});

it('numbers the items of other courses in order', () => {
  expect(itemNumberAt('#/lesson/cap', 6)).toBe(7);
  expect(itemIndexOf('#/lesson/cap', 7)).toBe(6);
});
